"""Partitions keys with librdkafka, on its mock cluster, whose topics have four partitions.

Reads one hexadecimal key per line, and prints each key's partition in the same order.
Usage: partitions.py <partitioner>
"""
import sys

from confluent_kafka import Producer

keys = [bytes.fromhex(line.strip()) for line in sys.stdin]
partitions = [-1] * len(keys)


def placed(index):
    def delivered(error, message):
        if error is not None:
            raise RuntimeError(error)
        partitions[index] = message.partition()

    return delivered


producer = Producer({"test.mock.num.brokers": 1, "partitioner": sys.argv[1], "linger.ms": 50})
for index, key in enumerate(keys):
    while True:
        try:
            producer.produce("t", key=key, value=b"", on_delivery=placed(index))
            break
        except BufferError:
            producer.poll(0.1)
    producer.poll(0)
producer.flush()
print("\n".join(str(partition) for partition in partitions))
