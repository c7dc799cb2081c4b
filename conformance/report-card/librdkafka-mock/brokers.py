"""Starts librdkafka's mock broker, prints its address, and runs until standard input closes."""
import sys

from confluent_kafka import Producer

owner = Producer({"test.mock.num.brokers": 1})
print(",".join(f"{each.host}:{each.port}" for each in owner.list_topics().brokers.values()), flush=True)
sys.stdin.read()
