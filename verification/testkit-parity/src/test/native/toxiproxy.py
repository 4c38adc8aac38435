"""Python's own urllib drives our Toxiproxy server, whose proxy stands in front of an echo server of this program.

Ends with status 0, after the line "done", where all held.
"""

import json
import socket
import socketserver
import sys
import threading
import time
import urllib.error
import urllib.request

WAIT_SECONDS = 30

# Whatever proxy the environment names is not for the loopback address.
opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))


class Echo(socketserver.BaseRequestHandler):
    def handle(self):
        self.request.sendall(self.request.recv(100))


def ask(expected_status, method, path, body=None):
    data = None if body is None else json.dumps(body).encode()
    try:
        response = opener.open(urllib.request.Request(sys.argv[1] + path, data, method=method))
    except urllib.error.HTTPError as refusal:
        response = refusal
    with response:
        text = response.read()
        assert response.status == expected_status, (method, path, response.status, text)
        return json.loads(text) if text else None


def echo(proxy, least_seconds=0):
    """Sends a word through the proxy, and it comes back, but not before that time."""
    host, port = proxy["listen"].split(":")
    begin = time.monotonic()
    with socket.create_connection((host, int(port))) as connection:
        connection.sendall(b"hello")
        assert connection.recv(100) == b"hello"
    seconds = time.monotonic() - begin
    assert seconds >= least_seconds, "the word took %s s, and not %s" % (seconds, least_seconds)


def refused(error, proxy):
    try:
        echo(proxy)
    except error:
        return
    raise AssertionError("the proxy answers, and there is no %s" % error.__name__)


def main():
    socket.setdefaulttimeout(WAIT_SECONDS)
    server = socketserver.ThreadingTCPServer(("127.0.0.1", 0), Echo)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    upstream = "127.0.0.1:%d" % server.server_address[1]

    refusal = ask(400, "POST", "/proxies", {"name": "echo"})
    assert refusal == {"error": "missing required field: upstream", "status": 400}, refusal
    proxy = ask(201, "POST", "/proxies", {"name": "echo", "listen": "127.0.0.1:0", "upstream": upstream})
    echo(proxy)

    ask(200, "POST", "/proxies/echo/toxics", {"name": "slow", "type": "latency", "attributes": {"latency": 100}})
    echo(proxy, 0.1)
    ask(200, "PATCH", "/proxies/echo/toxics/slow", {"attributes": {"latency": 300}})
    echo(proxy, 0.3)
    ask(204, "DELETE", "/proxies/echo/toxics/slow")
    assert ask(200, "GET", "/proxies/echo/toxics") == []

    ask(200, "POST", "/proxies/echo/toxics", {"type": "reset_peer"})
    refused(ConnectionResetError, proxy)
    ask(200, "PATCH", "/proxies/echo", {"enabled": False})
    refused(ConnectionRefusedError, proxy)
    ask(204, "POST", "/reset")
    echo(proxy)

    populated = ask(201, "POST", "/populate", [{"name": "other", "listen": "127.0.0.1:0", "upstream": upstream}])
    echo(populated["proxies"][0])
    assert list(ask(200, "GET", "/proxies")) == ["echo", "other"]
    ask(204, "DELETE", "/proxies/echo")
    refused(ConnectionRefusedError, proxy)
    ask(404, "GET", "/proxies/echo")
    print("done", flush=True)


main()
