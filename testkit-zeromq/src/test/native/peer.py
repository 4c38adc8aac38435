"""One socket of pyzmq. ForeignSocket.java describes the arguments, the input and the output."""
import os
import sys

import zmq

OPTIONS = {
    "heartbeat": lambda value: (zmq.HEARTBEAT_IVL, int(value)),
    "identity": lambda value: (zmq.IDENTITY, value.encode()),
    "handover": lambda value: (zmq.ROUTER_HANDOVER, int(value)),
    "subscribe": lambda value: (zmq.SUBSCRIBE, value.encode()),
    "verbose": lambda value: (zmq.XPUB_VERBOSE, int(value)),
    "curve-server": lambda value: (zmq.CURVE_SERVER, int(value)),
    "secret-key": lambda value: (zmq.CURVE_SECRETKEY, value.encode()),
    "public-key": lambda value: (zmq.CURVE_PUBLICKEY, value.encode()),
    "server-key": lambda value: (zmq.CURVE_SERVERKEY, value.encode()),
}

kind, verb, endpoint, *options = sys.argv[1:]
socket = zmq.Context().socket(getattr(zmq, kind))
for name, value in (option.split("=", 1) for option in options):
    socket.setsockopt(*OPTIONS[name](value))
getattr(socket, verb)(endpoint)
print("ready", flush=True)

poller = zmq.Poller()
poller.register(0, zmq.POLLIN)
poller.register(socket, zmq.POLLIN)
unfinished = b""
while True:
    ready = dict(poller.poll())
    if socket in ready:
        print(b" ".join(socket.recv_multipart()).decode(), flush=True)
    if 0 in ready:
        read = os.read(0, 65536)
        if not read:
            os._exit(0)
        *lines, unfinished = (unfinished + read).split(b"\n")
        for line in lines:
            socket.send_multipart(line.split(b" "))
