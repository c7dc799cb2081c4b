"""Drives confluent-kafka's ShareConsumer with the stdin commands of share-clients.suite.ts."""

import sys
import time

from confluent_kafka import AcknowledgeType, ShareConsumer

consumers = {}
polled = {}


def run(name, command, *args):
    consumer = consumers.get(name)
    if command == "open":
        config = dict(arg.split("=") for arg in args)
        consumers[name] = ShareConsumer(config)
        consumers[name].subscribe([config["group.id"]])
    elif command == "poll":
        deadline = time.monotonic() + 40
        polled[name] = []
        while not polled[name] and time.monotonic() < deadline:
            polled[name] = list(consumer.poll(1))
        return [f"{each.value().decode()}/{each.delivery_count()}" for each in polled[name]]
    elif command == "commit":
        for record, arg in zip(polled[name], args):
            consumer.acknowledge(record, AcknowledgeType[arg])
        return [error.args[0].name() for error in consumer.commit_sync().values() if error]
    elif command == "close":
        consumer.close()
    return []


for line in sys.stdin:
    try:
        print(" ".join(run(*line.split())) or "ok", flush=True)
    except Exception as error:
        print(repr(error), flush=True)
