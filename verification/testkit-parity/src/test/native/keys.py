"""redis-py at work on a cluster: commands in many slots, a pipeline, a lock, and a queue.
Then a master dies and comes back, and a split replaces its successor.

Speaks with the test over standard input and output, one line at a time; ends with status 0 if everything works.
"""

import sys
import time

from redis.cluster import RedisCluster
from redis.exceptions import RedisClusterException, RedisError, ResponseError

WAIT_SECONDS = 30
KEYS = ["cart:%d" % number for number in range(1, 101)]


def connect(addresses):
    """Tries one server after the other. Version 4.3 of redis-py gives up if the first one is dead."""
    problem = None
    for address in addresses.split(","):
        host, port = address.rsplit(":", 1)
        try:
            return RedisCluster(host=host, port=int(port), socket_timeout=2, decode_responses=True)
        except (RedisError, RedisClusterException) as error:
            problem = error
    raise problem


class Patient:
    """Repeats a command while the cluster has no master for its slot, as an application must.

    Version 4.3 of redis-py cannot always read the topology again ("cannot pickle '_thread.lock' object"). A new client can.
    """

    def __init__(self, addresses):
        self.addresses = addresses
        self.client = connect(addresses)

    def do(self, *command):
        deadline = time.monotonic() + WAIT_SECONDS
        while True:
            try:
                return self.client.execute_command(*command)
            except (RedisError, RedisClusterException) as error:
                if time.monotonic() > deadline:
                    raise
                time.sleep(0.05)
                if isinstance(error, RedisClusterException):
                    self.reconnect()

    def reconnect(self):
        try:
            self.client = connect(self.addresses)
        except (RedisError, RedisClusterException):
            pass  # the next command fails and tries again


def basics(client):
    for key in KEYS:
        assert client.set(key, key.upper())
    assert client.mget_nonatomic(*KEYS) == [key.upper() for key in KEYS]
    with client.pipeline() as pipeline:
        for key in KEYS:
            pipeline.strlen(key)
        assert pipeline.execute() == [len(key) for key in KEYS]
    try:
        client.incr(KEYS[0])
        raise AssertionError("a text was incremented")
    except ResponseError as error:
        assert "not an integer" in str(error), error
    assert client.set("lock", "me", nx=True, px=60_000)
    assert client.set("lock", "you", nx=True, px=60_000) is None
    client.lpush("{orders}:new", "first", "second")
    assert client.lmove("{orders}:new", "{orders}:started", "RIGHT", "LEFT") == "first"
    client.xadd("events", {"type": "sold"}, id="1-1")
    assert client.xrange("events") == [("1-1", {"type": "sold"})]


def say(line):
    print(line, flush=True)
    return sys.stdin.readline().strip()


def main(addresses):
    basics(connect(addresses))
    patient = Patient(addresses)
    assert say("kill the master of cart:1") == "killed"
    for key in KEYS:
        assert patient.do("GET", key) == key.upper()
        assert patient.do("SET", key, "paid")
    assert say("start it again") == "started"
    for key in KEYS:
        assert patient.do("GET", key) == "paid"
    assert say("cut off the master of cart:1 for a while") == "healed"
    for key in KEYS:
        assert patient.do("GETSET", key, "sent") == "paid"
    print("done", flush=True)


main(sys.argv[1])
