"""An idempotent librdkafka producer that has up to five batches in flight for each partition.

Reads its connection settings, and then one record per line, as JSON. Prints the value of each
acknowledged record. Retries without a time limit, and exits with code 1 if a record fails.
librdkafka logs each batch and its outcome to standard error.
"""

import json
import sys
import threading

from confluent_kafka import Producer

producer = Producer(
    json.loads(sys.stdin.readline())
    | {
        "enable.idempotence": True,
        # librdkafka sends no further batch while five records of a partition are in flight.
        "batch.num.messages": 1,
        "linger.ms": 0,
        "message.timeout.ms": 0,
        # A batch that is appended but not replicated times out, and is retried.
        "request.timeout.ms": 1000,
        "reconnect.backoff.max.ms": 500,
        "debug": "msg",
    }
)


def report(error, record):
    if error is not None:
        raise SystemExit(f"A record for {record.topic()}-{record.partition()} failed: {error}")
    print(record.value().decode(), flush=True)


def produce_input():
    for line in sys.stdin:
        producer.produce(**json.loads(line), on_delivery=report)


reader = threading.Thread(target=produce_input, daemon=True)
reader.start()
while reader.is_alive() or len(producer) > 0:
    producer.poll(0.05)
