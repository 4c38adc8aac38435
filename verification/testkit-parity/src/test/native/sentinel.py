"""redis-py with sentinels, TLS and a user. Adds each line of its input to a set, and answers with the size of the set."""

import sys
import time

from redis.exceptions import RedisError
from redis.sentinel import Sentinel

WAIT_SECONDS = 30


def add(master, item):
    deadline = time.monotonic() + WAIT_SECONDS
    while True:
        try:
            master.sadd("cart", item)
            return master.scard("cart")
        except RedisError:
            if time.monotonic() > deadline:
                raise
            time.sleep(0.05)


def main(certificate, *ports):
    tls = {"ssl": True, "ssl_ca_certs": certificate, "socket_timeout": 10}
    sentinels = Sentinel([("127.0.0.1", int(port)) for port in ports], sentinel_kwargs=tls)
    master = sentinels.master_for("mymaster", username="shop", password="secret", **tls)
    assert master.client_info()["user"] == "shop"
    assert master.info()["used_memory"] > 0
    for line in sys.stdin:
        print(add(master, line.strip()), flush=True)
    print("done", flush=True)


main(*sys.argv[1:])
