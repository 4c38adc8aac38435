"""Sends an order and reads it. Arguments: bootstrap servers, protocol, CA file, mechanism, user, password or token."""
import sys
import time

from confluent_kafka import Consumer, Producer

servers, protocol, ca, mechanism, user, secret = sys.argv[1:]
config = {"bootstrap.servers": servers, "security.protocol": protocol}
if protocol.endswith("SSL"):
    config["ssl.ca.location"] = ca
if mechanism == "OAUTHBEARER":
    config.update({"sasl.mechanism": mechanism, "oauth_cb": lambda _: (secret, time.time() + 3600)})
elif protocol.startswith("SASL"):
    config.update({"sasl.mechanism": mechanism, "sasl.username": user, "sasl.password": secret})
producer = Producer(config)
producer.produce("orders", b"order 1")
assert producer.flush(30) == 0, "the order was not sent"
consumer = Consumer({**config, "group.id": "billing", "auto.offset.reset": "earliest", "fetch.wait.max.ms": 50})
consumer.subscribe(["orders"])
record = consumer.poll(30)
assert record is not None and record.error() is None and record.value() == b"order 1", record
consumer.close()
