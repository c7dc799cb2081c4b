"""Runs one librdkafka consumer per thread. See conformance/src/lag/members.ts for the commands."""

import json
import sys
import threading

from confluent_kafka import Consumer, TopicPartition


def consume(consumer, spec, stopped):
    """Returns when the member stops or crashes."""
    consumer.subscribe(spec["topic"].split(","))
    while not stopped.is_set():
        record = consumer.poll(1)
        if record is None or record.error():
            continue

        position = TopicPartition(record.topic(), record.partition(), record.offset())
        fails = "onBad" in spec and record.value() == b"bad"
        if stopped.wait(spec["badMs" if fails else "handlerMs"] / 1000):
            return
        if fails and spec["onBad"] == "crash":
            return

        if fails:
            consumer.seek(position)
        elif "commitPlus" in spec:
            position.offset += spec["commitPlus"]
            consumer.commit(offsets=[position])


def run(spec, stopped):
    while not stopped.is_set():
        consumer = Consumer(spec["config"])
        consume(consumer, spec, stopped)
        consumer.close()
        stopped.wait(spec["restartMs"] / 1000)


members = {}
print("ready", flush=True)
for line in sys.stdin:
    command = json.loads(line)
    if "stop" in command:
        members.pop(command["id"]).set()
    else:
        members[command["id"]] = threading.Event()
        threading.Thread(target=run, args=(command, members[command["id"]]), daemon=True).start()
