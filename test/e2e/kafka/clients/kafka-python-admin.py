# The admin calls of kafka-python. Its arguments are the brokers and a name for its topic.
import sys
import kafka
from kafka import admin, errors

servers, topic = sys.argv[1].split(","), sys.argv[2]
client = admin.KafkaAdminClient(bootstrap_servers=servers)


def refusal(call):
    try:
        call()
    except errors.KafkaError as error:
        return type(error)


def resource(settings=None):
    return admin.ConfigResource(admin.ConfigResourceType.TOPIC, topic, settings)


client.create_topics([admin.NewTopic(topic, 2, 3)])
bad = admin.NewTopic(topic + "-bad", 1, 3, topic_configs={"max.message.bytes": "-1"})
assert refusal(lambda: client.create_topics([bad])) == errors.InvalidConfigurationError
client.create_partitions({topic: admin.NewPartitions(3)})
assert topic in client.list_topics()
assert len(client.describe_topics([topic])[0]["partitions"]) == 3
assert len(client.describe_cluster()["brokers"]) == 3

client.alter_configs([resource({"retention.ms": "60000"})])
[answer] = client.describe_configs([resource()])
settings = {row[0]: row[1] for row in answer.resources[0][4]}
assert (settings["retention.ms"], settings["compression.type"]) == ("60000", "producer")

consumer = kafka.KafkaConsumer(topic, bootstrap_servers=servers, group_id=topic)
while not consumer.assignment():
    consumer.poll(100)
[group] = client.describe_consumer_groups([topic])
assert (group.state, len(group.members)) == ("Stable", 1)
consumer.close()
assert topic in [row[0] for row in client.list_consumer_groups()]

pattern = admin.ResourcePattern(admin.ResourceType.TOPIC, topic)
acl = admin.ACL("User:a", "*", admin.ACLOperation.READ, admin.ACLPermissionType.ALLOW, pattern)
assert refusal(lambda: client.describe_acls(acl)) == errors.SecurityDisabledError
assert client.create_acls([acl])["failed"] == [(acl, errors.SecurityDisabledError)]

client.delete_topics([topic])
assert topic not in client.list_topics()
print("done")
