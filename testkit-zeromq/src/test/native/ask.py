"""A test for the command explore: a REQ socket asks for a price. With the argument "again", a new socket asks again after a timeout."""
import os
import sys
import threading

import zmq

context = zmq.Context()
server = context.socket(zmq.REP)
server.bind(os.environ["ZEROMQ_FEED_BIND"])


def serve():
    while True:
        server.send(server.recv() + b" costs 7")


threading.Thread(target=serve, daemon=True).start()
for attempt in range(30 if sys.argv[1] == "again" else 1):
    client = context.socket(zmq.REQ)
    client.connect(os.environ["ZEROMQ_FEED"])
    client.send(b"gold")
    if client.poll(1000 if sys.argv[1] == "again" else 3000):
        os._exit(0 if client.recv() == b"gold costs 7" else 2)
    client.close(linger=0)
print("AssertionError: the price has not come", flush=True)
os._exit(1)
