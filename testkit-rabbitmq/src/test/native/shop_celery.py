"""A shop with Celery on a quorum queue. Only Celery and kombu repeat a message or connect again.

The argument lists the nodes. Each line of standard input is an order. Prints "confirmed ORDER" and "shipped ORDER".
"""

import os
import sys
import threading

from celery import Celery
from kombu import Queue

RETRIES = {"max_retries": 100, "interval_start": 0, "interval_step": 0.1, "interval_max": 0.2}

app = Celery("shop", broker=[f"amqp://{address}" for address in sys.argv[1].split(",")])
app.conf.update(
    broker_transport_options={"confirm_publish": True},
    task_acks_late=True,
    task_default_queue="orders",
    task_publish_retry_policy=RETRIES,
    task_queues=[Queue("orders", queue_arguments={"x-queue-type": "quorum"})],
    # The queue for remote control is a classic queue with a fixed name. While its node is down, a worker cannot declare it, and does no work.
    worker_enable_remote_control=False,
)


def say(line):
    os.write(1, f"{line}\n".encode())


@app.task(name="ship")
def ship(order):
    say(f"shipped {order}")


def publish():
    for order in map(str.strip, sys.stdin):
        ship.delay(order)
        say(f"confirmed {order}")
    os._exit(0)


threading.Thread(target=publish).start()
# The queue for gossip is a classic queue too. While its node is down, each event of the worker gets a nack, and the worker repeats it for ever.
app.worker_main(["--quiet", "worker", "--pool", "solo", "--without-gossip", "--loglevel", "warning"])
