"""A shop with pika. It has a connection for each direction, and connects to the next node when it loses one.

The argument lists the nodes. Each line of standard input is an order. Prints "confirmed ORDER" and "shipped ORDER".
"""

import itertools
import os
import sys
import threading

import pika

NODES = [pika.URLParameters(f"amqp://{address}") for address in sys.argv[1].split(",")]


def say(line):
    os.write(1, f"{line}\n".encode())


def connect(nodes):
    """pika itself tries the other nodes if the first node refuses."""
    return pika.BlockingConnection([next(nodes) for _ in range(len(NODES) + 1)]).channel()


def ship(channel, delivery, _, body):
    say(f"shipped {body.decode()}")
    channel.basic_ack(delivery.delivery_tag)


def consume():
    nodes = itertools.cycle(NODES)
    while True:
        try:
            channel = connect(nodes)
            channel.basic_qos(prefetch_count=5)
            channel.basic_consume("orders", ship)
            channel.start_consuming()
        except pika.exceptions.AMQPConnectionError as lost:
            say(f"the consumer connects again: {lost!r}")


def publish():
    nodes = itertools.cycle(NODES)
    channel = None
    for order in map(str.strip, sys.stdin):
        while True:
            try:
                if channel is None:
                    channel = connect(nodes)
                    channel.confirm_delivery()
                channel.basic_publish("", "orders", order, pika.BasicProperties(delivery_mode=2), mandatory=True)
                break
            except pika.exceptions.AMQPConnectionError as lost:
                say(f"the publisher connects again: {lost!r}")
                channel = None
        say(f"confirmed {order}")


threading.Thread(target=consume, daemon=True).start()
publish()
