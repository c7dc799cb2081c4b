"""librdkafka's mock broker, which runs until the standard input ends. It prints its address."""
import sys

from confluent_kafka import Producer

owner = Producer({"test.mock.num.brokers": 1})
print(",".join(f"{each.host}:{each.port}" for each in owner.list_topics().brokers.values()), flush=True)
sys.stdin.read()
