"""Makes a real node look like a domain of Amazon OpenSearch Service. Usage: domain.py HOST PORT NODE_URL REGION

It hides the addresses of nodes, refuses cluster settings, and checks the signature of each request with botocore.
It prints the status of each answer.
"""

import hashlib
import http.client
import json
import re
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl, urlsplit

from botocore.auth import SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials

HOST, PORT, NODE, REGION = sys.argv[1:]
SIGNER = SigV4Auth(Credentials("test", "test"), "es", REGION)


class Domain(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def refusal(self, body):
        claim = re.search(r"SignedHeaders=([^,]+), ?Signature=(\w+)", self.headers["Authorization"] or "")
        if not claim:
            return {"Message": "User: anonymous is not authorized to perform: es:ESHttp" + self.command.title()}
        url = urlsplit(f"http://{self.headers['Host']}{self.path}")
        headers = {name: self.headers[name] for name in claim[1].split(";")}
        headers["x-amz-content-sha256"] = hashlib.sha256(body).hexdigest()
        request = AWSRequest(self.command, url._replace(query="").geturl(), headers, body, dict(parse_qsl(url.query, True)))
        request.context["timestamp"] = self.headers["X-Amz-Date"]
        canonical = SIGNER.canonical_request(request)
        if SIGNER.signature(SIGNER.string_to_sign(request, canonical), request) != claim[2]:
            return {"message": f"The signature does not match.\n\nThe canonical string should have been\n{canonical}"}
        return None

    def answer(self, body):
        if refusal := self.refusal(body):
            return 403, refusal
        if self.command == "PUT" and self.path.startswith("/_cluster/settings"):
            return 401, {"Message": "Your request: '/_cluster/settings' payload is not allowed."}
        node = http.client.HTTPConnection(urlsplit(NODE).netloc)
        try:
            node.request(self.command, self.path, body, {"Content-Type": "application/json"})
            response = node.getresponse()
            content = json.loads(response.read() or "{}")
        except (OSError, http.client.HTTPException):
            return 504, {}
        finally:
            node.close()
        if self.path.startswith(("/_nodes", "/_cluster/state")):
            for member in content.get("nodes", {}).values():
                for key in ("http", "host", "ip", "transport_address", "attributes"):
                    member.pop(key, None)
        return response.status, content

    def do_GET(self):
        status, content = self.answer(self.rfile.read(int(self.headers["Content-Length"] or 0)))
        body = json.dumps(content).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", len(body))
        self.end_headers()
        self.wfile.write(body)

    do_PUT = do_POST = do_DELETE = do_GET

    def log_request(self, code="-", size="-"):
        print(f"answered {code}: {self.command} {self.path}", flush=True)


ThreadingHTTPServer.request_queue_size = 128
ThreadingHTTPServer((HOST, int(PORT)), Domain).serve_forever()
