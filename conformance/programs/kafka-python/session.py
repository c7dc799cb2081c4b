"""Runs one step of the kafka-python suite: session.py BOOTSTRAP STEP. Raises if the step fails."""

import sys
import time

from kafka import KafkaAdminClient, KafkaConsumer, KafkaProducer, TopicPartition
from kafka.admin import NewTopic

bootstrap, step = sys.argv[1:]
TOPIC = "parcels"
GROUP = "carriers"
PARTITIONS = [TopicPartition(TOPIC, index) for index in range(3)]
RECORDS = 300
FIRST_TIMESTAMP = 1_700_000_000_000


def consumer(**settings):
    # Iteration stops after consumer_timeout_ms without a record, which fails the step.
    return KafkaConsumer(
        bootstrap_servers=bootstrap,
        auto_offset_reset="earliest",
        enable_auto_commit=False,
        consumer_timeout_ms=20_000,
        **settings,
    )


def same(found, expected):
    assert found == expected, f"found {found}, expected {expected}"


def read_all(reader):
    read = []
    for record in reader:
        read.append(int(record.value))
        if len(read) == RECORDS:
            break
    same(sorted(read), list(range(RECORDS)))


def produce():
    admin = KafkaAdminClient(bootstrap_servers=bootstrap)
    admin.create_topics([NewTopic(TOPIC, num_partitions=3, replication_factor=1)])
    admin.close()
    producer = KafkaProducer(bootstrap_servers=bootstrap, acks="all", compression_type="gzip")
    sent = [
        producer.send(TOPIC, b"%d" % i, partition=i % 3, timestamp_ms=FIRST_TIMESTAMP + i)
        for i in range(RECORDS)
    ]
    same(sent[-1].get(timeout=20).offset, RECORDS // 3 - 1)
    producer.close()


def assign():
    reader = consumer()
    reader.assign(PARTITIONS)
    read_all(reader)
    reader.close()


def offsets():
    reader = consumer()
    same(reader.beginning_offsets(PARTITIONS), dict.fromkeys(PARTITIONS, 0))
    same(reader.end_offsets(PARTITIONS), dict.fromkeys(PARTITIONS, RECORDS // 3))
    found = reader.offsets_for_times(dict.fromkeys(PARTITIONS, FIRST_TIMESTAMP + 30))
    same([found[partition].offset for partition in PARTITIONS], [10, 10, 10])
    reader.close()


def group():
    reader = consumer(group_id=GROUP)
    reader.subscribe([TOPIC])
    read_all(reader)
    reader.commit()
    reader.close()
    following = consumer(group_id=GROUP)
    same([following.committed(partition) for partition in PARTITIONS], [RECORDS // 3] * 3)
    following.close()


def clean_up():
    admin = KafkaAdminClient(bootstrap_servers=bootstrap)
    admin.delete_groups([GROUP])
    admin.delete_topics([TOPIC])
    # In a cluster, each broker applies the deletion asynchronously.
    end = time.monotonic() + 20
    while TOPIC in admin.list_topics():
        assert time.monotonic() < end, f"{TOPIC} is still listed"
    admin.close()


{"produce": produce, "assign": assign, "offsets": offsets, "group": group, "clean-up": clean_up}[
    step
]()
