"""Consumers of librdkafka in one group, which report what happens to them as lines of JSON.

Arguments: the brokers, the topic, and for each consumer its further settings as JSON. The group has
the topic's name. The consumers close when the input ends.
"""
import json
import sys
import threading

from confluent_kafka import Consumer

brokers, topic, *settings = sys.argv[1:]
stopping = threading.Event()
output = threading.Lock()


def consume(member, more):
    def report(event, value):
        with output:
            print(json.dumps({"member": member, "event": event, "value": value}), flush=True)

    def reporter(event):
        return lambda _, partitions: report(event, sorted(one.partition for one in partitions))

    consumer = Consumer({
        "bootstrap.servers": brokers,
        "group.id": topic,
        "auto.offset.reset": "earliest",
        "heartbeat.interval.ms": 500,
        "auto.commit.interval.ms": 100,
        "fetch.wait.max.ms": 100,
        "log_level": 0,
        **more,
    })
    consumer.subscribe(
        [topic], on_assign=reporter("assigned"), on_revoke=reporter("revoked"), on_lost=reporter("lost")
    )
    while not stopping.is_set():
        record = consumer.poll(0.1)
        if record is not None and record.error() is not None:
            report("error", record.error().str())
        elif record is not None:
            report("read", record.value().decode())
    consumer.close()


for member, more in enumerate(settings):
    threading.Thread(target=consume, args=(member, json.loads(more))).start()
sys.stdin.read()
stopping.set()
