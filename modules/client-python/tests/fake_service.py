"""Two HTTP servers with the faults of faults.csv behind one name."""

import json
import socket
import struct
import threading
import time
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest

LIMIT = 60
PRIMARY, STANDBY, DEAD = "127.0.56.1", "127.0.56.2", "127.0.56.3"
PARTIAL = {
    "partial": {"_shards": {"failed": 1}},
    "timed-out": {"timed_out": True},
    "failed-item": {"responses": [{}, {"error": {"type": "fault"}, "status": 503}]},
}
BLOCKED = {
    "status": 403,
    "error": {
        "type": "cluster_block_exception",
        "reason": "index [products] blocked by: [FORBIDDEN/8/index write (api)];",
    },
}

every_client = pytest.mark.parametrize(
    "connect", ["blocking", "async", "opensearch-blocking", "opensearch-async"], indirect=True
)


def wait_until(condition):
    end = time.monotonic() + LIMIT
    while not condition():
        assert time.monotonic() < end, "the condition did not become true"
        time.sleep(0.01)


class FaultServer(ThreadingHTTPServer):
    request_queue_size = 100

    def __init__(self, address, port):
        super().__init__((address, port), Handler)
        self.connections = set()
        self.release = threading.Event()
        self.is_holding = False
        self.tls = self.authorization = None
        self.alias = "404"
        self.alias_checks = self.probes = 0
        self.play("200")
        threading.Thread(target=self.serve_forever, args=[0.005], daemon=True).start()

    def server_bind(self):
        """Without the reverse DNS lookup of HTTPServer."""
        self.socket.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, self.server_address[1] != 0)
        self.socket.bind(self.server_address)
        self.server_address = self.socket.getsockname()

    def play(self, fault, probe="200"):
        self.steps = fault.split()
        self.probe = probe
        self.requests = []

    def next_step(self, path, headers, client, body):
        is_alias, is_probe = path.startswith("/evenkeel-readable-shop/_count?"), path == "/evenkeel-canary/_count"
        self.alias_checks += is_alias
        self.probes += is_probe
        if not (is_alias or is_probe):
            self.headers, self.client, self.body = headers, client, body
            self.requests.append(path)
        if self.authorization not in (None, headers["authorization"]):
            return "401"
        if self.steps == ["frozen"]:
            return "frozen"
        if is_alias or is_probe:
            return self.alias if is_alias else self.probe
        return self.steps[min(len(self.requests), len(self.steps)) - 1]

    def close(self):
        self.release.set()
        self.shutdown()
        self.server_close()

    def process_request_thread(self, request, client):
        self.connections.add(client)
        with suppress(OSError), self.tls.wrap_socket(request, server_side=True) if self.tls else request as connection:
            Handler(connection, client, self)
        self.connections.remove(client)


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_GET(self):
        server = self.server
        body = self.rfile.read(int(self.headers.get("content-length", 0)))
        match step := server.next_step(self.path, self.headers, self.client_address, body):
            case "hang" | "frozen":
                pass
            case "reset":
                self.connection.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
                self.close_connection = True
            case "trickle":
                self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Length: 99999\r\n\r\n")
                while not server.release.wait(0.05):
                    self.wfile.write(b" ")
            case "held":
                server.is_holding = True
                server.release.wait()
                self.answer("200")
            case "200-close":
                self.answer("200")
                self.close_connection = True
            case "blocked" | "half" if "/_bulk" in self.path:
                first = {"status": 201} if step == "half" else BLOCKED
                self.answer("200", errors=True, items=[{"index": first}, {"delete": BLOCKED}])
            case "blocked":
                self.answer("403", error=BLOCKED["error"])
            case "expired":
                self.answer("200", count=1)
            case _ if step in PARTIAL:
                self.answer("200", **PARTIAL[step])
            case _:
                self.answer(*step.split("+"))

    do_POST = do_PUT = do_DELETE = do_GET

    def answer(self, status, retry_after=None, **fields):
        answer = {"_shards": {"failed": 0}, "from": self.server.server_address[0], **fields, "hits": {"hits": []}}
        if status == "500":
            answer["error"] = {"type": "fault", "reason": "fault", "root_cause": [{"reason": "fault"}]}
        answer = {"/_alias": {}, "/_bulk": answer | {"items": []}}.get(self.path.partition("?")[0], answer)
        body = json.dumps(
            answer | ({"responses": [answer]} if "_msearch" in self.path else {}) | fields, separators=(",", ":")
        )
        self.send_response_only(int(status))
        self.send_header("X-Elastic-Product", "Elasticsearch")
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", len(body))
        if retry_after:
            self.send_header("Retry-After", retry_after)
        self.end_headers()
        self.wfile.write(body.encode())


class FakeService:
    def __init__(self, host):
        self.host = host
        self.primary = FaultServer(PRIMARY, 0)
        self.port = self.primary.server_address[1]
        self.standby = FaultServer(STANDBY, self.port)
        self.addresses = [PRIMARY]
        self.lookups = 0
        self.hosts = {"primary.test": [PRIMARY], "standby.test": [STANDBY]}
        self.clusters = {name: f"http://{name}.test:{self.port}" for name in ("primary", "standby")}

    def resolve(self, host):
        if host in self.hosts:
            return self.hosts[host]
        self.lookups += 1
        return self.addresses

    def resolve_to(self, *addresses):
        """Returns when the client has handled the new answer."""
        self.addresses = addresses
        before = self.lookups
        wait_until(lambda: self.lookups >= before + 2)

    def close(self):
        self.primary.close()
        self.standby.close()
