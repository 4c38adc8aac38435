"""Sends an order and reads it, over TLS and as a user. Arguments: bootstrap servers, CA file, mechanism, user, password or token."""
import sys
import time

from confluent_kafka import Consumer, Producer

servers, ca, mechanism, user, secret = sys.argv[1:]
config = {
    "bootstrap.servers": servers,
    "security.protocol": "SASL_SSL",
    "ssl.ca.location": ca,
    "sasl.mechanism": mechanism,
}
if mechanism == "OAUTHBEARER":
    config["oauth_cb"] = lambda _: (secret, time.time() + 3600)
else:
    config.update({"sasl.username": user, "sasl.password": secret})
producer = Producer(config)
producer.produce("orders", b"order 1")
assert producer.flush(30) == 0, "the order was not sent"
consumer = Consumer({**config, "group.id": "billing", "auto.offset.reset": "earliest"})
consumer.subscribe(["orders"])
record = consumer.poll(30)
assert record is not None and record.error() is None and record.value() == b"order 1", record
consumer.close()
