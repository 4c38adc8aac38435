"""Sends an order with a client certificate. Arguments: bootstrap servers, CA file, certificate file, key file."""
import sys

from confluent_kafka import Producer

servers, ca, certificate, key = sys.argv[1:]
producer = Producer({
    "bootstrap.servers": servers,
    "security.protocol": "SSL",
    "ssl.ca.location": ca,
    "ssl.certificate.location": certificate,
    "ssl.key.location": key,
})
producer.produce("orders", b"python")
assert producer.flush(30) == 0, "the order was not sent"
