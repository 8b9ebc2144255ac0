# The admin calls of confluent-kafka. Its arguments are the brokers and a name for its topic.
import sys
import confluent_kafka as confluent
from confluent_kafka import admin

servers, topic = sys.argv[1:]
client = admin.AdminClient({"bootstrap.servers": servers})


def one(futures):
    [future] = futures.values()
    return future.result(60)


def refusal(call):
    try:
        call()
    except confluent.KafkaException as error:
        return error.args[0].name()


def settings():
    return one(client.describe_configs([admin.ConfigResource("topic", topic)]))


one(client.create_topics([admin.NewTopic(topic, 2, 3, config={"retention.ms": "60000"})]))
one(client.create_partitions([admin.NewPartitions(topic, 3)]))
listed = client.list_topics(timeout=60)
assert len(listed.topics[topic].partitions) == 3
assert settings()["retention.ms"].value == "60000"
assert settings()["segment.bytes"].is_default
bad = admin.ConfigResource("topic", topic, {"compression.type": "bogus"})
assert refusal(lambda: one(client.alter_configs([bad]))) == "INVALID_CONFIG"
broker = one(client.describe_configs([admin.ConfigResource("broker", str(listed.controller_id))]))
assert broker["broker.id"].value == str(listed.controller_id)

consumer = confluent.Consumer({"bootstrap.servers": servers, "group.id": topic})
consumer.commit(offsets=[confluent.TopicPartition(topic, 1, 0)], asynchronous=False)
consumer.close()
assert topic in [group.id for group in client.list_groups(timeout=60)]

# Debian's release has none of the following calls.
if confluent.libversion()[1] >= 0x020E0000:
    cluster = client.describe_cluster(include_authorized_operations=True).result(60)
    assert (cluster.cluster_id, len(cluster.nodes)) == (listed.cluster_id, 3)
    assert admin.AclOperation.DESCRIBE in cluster.authorized_operations
    names = confluent.TopicCollection([topic])
    described = one(client.describe_topics(names, include_authorized_operations=True))
    assert described.topic_id.get_least_significant_bits() != 0
    assert admin.AclOperation.WRITE in described.authorized_operations

    added = admin.AlterConfigOpType.APPEND
    edit = admin.ConfigEntry("cleanup.policy", "compact", incremental_operation=added)
    edited = admin.ConfigResource("topic", topic, incremental_configs=[edit])
    one(client.incremental_alter_configs([edited]))
    assert settings()["cleanup.policy"].value == "delete,compact"

    first = confluent.TopicPartition(topic, 0, 0)
    assert one(client.list_offsets({first: admin.OffsetSpec.latest()})).offset == 0
    assert one(client.delete_records([first])).low_watermark == 0
    assert topic in [group.group_id for group in client.list_consumer_groups().result(60).valid]
    group = one(client.describe_consumer_groups([topic], include_authorized_operations=True))
    assert admin.AclOperation.READ in group.authorized_operations
    one(client.delete_consumer_groups([topic]))

    anything = admin.ResourceType.ANY, None, admin.ResourcePatternType.ANY, None, None
    acls = admin.AclBindingFilter(*anything, admin.AclOperation.ANY, admin.AclPermissionType.ANY)
    # librdkafka drops the error of this answer.
    assert client.describe_acls(acls).result(60) == []
    assert refusal(lambda: one(client.delete_acls([acls]))) == "SECURITY_DISABLED"
    assert client.describe_user_scram_credentials().result(60) == {}

one(client.delete_topics([topic]))
assert topic not in client.list_topics(timeout=60).topics
print("done")
