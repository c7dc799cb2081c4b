"""Runs a sequence of transactions for one transactional id, with confluent-kafka.

    session.py SERVERS TOPIC GROUP TRANSACTIONAL_ID TIMEOUT_MS STEP...

Each step is a transaction with the given number of records in one batch: commit:2, abort:2,
offsets:2 (also commits that many group offsets) or open:2 (exits and leaves the transaction open).
"""

import os
import sys

from confluent_kafka import Consumer, Producer, TopicPartition

servers, topic, group, transactional_id, timeout, *steps = sys.argv[1:]
CALL_SECONDS = 30

producer = Producer(
    {
        "bootstrap.servers": servers,
        "transactional.id": transactional_id,
        "transaction.timeout.ms": int(timeout),
    }
)
consumer = Consumer({"bootstrap.servers": servers, "group.id": group})
producer.init_transactions(CALL_SECONDS)
for step in steps:
    end, count = step.split(":")
    producer.begin_transaction()
    for number in range(int(count)):
        producer.produce(topic, partition=0, key=transactional_id, value=f"{end} {number}")
    producer.flush(CALL_SECONDS)
    if end == "open":
        # Exit without cleanup, so that the transaction stays open.
        os._exit(0)
    if end == "offsets":
        offsets = [TopicPartition(topic, 0, 10 + number) for number in range(int(count))]
        metadata = consumer.consumer_group_metadata()
        for offset in offsets:
            producer.send_offsets_to_transaction([offset], metadata, CALL_SECONDS)
    if end == "abort":
        producer.abort_transaction(CALL_SECONDS)
    else:
        producer.commit_transaction(CALL_SECONDS)
os._exit(0)
