"""Runs the trials of src/security/reauthentication.ts with confluent-kafka.

Reads one trial per line, and prints its outcome.
"""

import sys
import time

from confluent_kafka import Consumer, Producer


def trial(name, address, mechanism, user, secret, ca, identity, count):
    errors = []
    config = {"bootstrap.servers": address, "ssl.ca.location": ca, "error_cb": errors.append}
    if mechanism == "SSL":
        config |= {"security.protocol": "SSL", "ssl.key.location": identity, "ssl.certificate.location": identity}
    else:
        config |= {"security.protocol": "SASL_SSL", "sasl.mechanism": mechanism}
        config |= {"sasl.username": user, "sasl.password": secret}
    if mechanism == "OAUTHBEARER":
        config["oauth_cb"] = lambda _: (secret, time.time() + 3600)

    producer = Producer(config)
    for sent in range(int(count)):
        time.sleep(0.1 if sent else 0)
        producer.produce(name, b"plain", on_delivery=lambda error, _: error and errors.append(error))
        while producer.flush(0.05) and not errors:
            pass
        if errors:
            return errors[0]

    producer = Producer(config | {"transactional.id": name})
    producer.list_topics(name)
    producer.init_transactions()
    producer.begin_transaction()
    producer.produce(name, b"last")
    producer.commit_transaction()

    consumer = Consumer(config | {"group.id": name, "auto.offset.reset": "earliest"})
    consumer.subscribe([name])
    last = consumer.consume(int(count) + 1)[-1]
    consumer.close()
    return "ok" if last.value() == b"last" else last.error()


for line in sys.stdin:
    try:
        print(trial(*line.rstrip("\n").split("\t")))
    except Exception as error:
        print(error)
