"""Makes a real node look like a domain of Amazon OpenSearch Service.

Usage: domain.py HOST PORT NODE_URL REGION KEY=ACTION,ACTION...

It checks the signature of each request with botocore, and allows each access key only its IAM actions. It also hides
the addresses of nodes, refuses cluster settings, and limits the body of a request as the smaller instance types do.
It prints the status of each response, which is "denied" if the domain has refused the credentials.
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

HOST, PORT, NODE, REGION = sys.argv[1:5]
POLICIES = {key: actions.split(",") for key, actions in (policy.split("=") for policy in sys.argv[5:])}
MAX_BODY = 10_000_000
SIGNER = SigV4Auth(Credentials("test", "test"), "es", REGION)


class Domain(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def refusal(self, body):
        action = "es:ESHttp" + self.command.title()
        claim = re.search(r"Credential=(\w+)/.*SignedHeaders=([^,]+), ?Signature=(\w+)", self.headers["Authorization"] or "")
        self.user = claim[1] if claim else "anonymous"
        if action not in POLICIES.get(self.user, []):
            return {"Message": f"User: {self.user} is not authorized to perform: {action}"}
        url = urlsplit(f"http://{self.headers['Host']}{self.path}")
        headers = {name: self.headers[name] for name in claim[2].split(";")}
        headers["x-amz-content-sha256"] = hashlib.sha256(body).hexdigest()
        request = AWSRequest(self.command, url._replace(query="").geturl(), headers, body, dict(parse_qsl(url.query, True)))
        request.context["timestamp"] = self.headers["X-Amz-Date"]
        canonical = SIGNER.canonical_request(request)
        if SIGNER.signature(SIGNER.string_to_sign(request, canonical), request) != claim[3]:
            return {"message": f"The signature does not match.\n\nThe canonical string should have been\n{canonical}"}
        return None

    def forward(self, body):
        if len(body) > MAX_BODY:
            return 413, {"Message": f"Request size exceeded {MAX_BODY} bytes"}
        if self.command == "PUT" and self.path.startswith("/_cluster/settings"):
            return 401, {"Message": "Your request: '/_cluster/settings' payload is not allowed."}
        node = http.client.HTTPConnection(urlsplit(NODE).netloc)
        try:
            encoding = {name: value for name, value in self.headers.items() if name.lower() == "content-encoding"}
            node.request(self.command, self.path, body, {"Content-Type": "application/json", **encoding})
            response = node.getresponse()
            content = response.read()
        except (OSError, http.client.HTTPException):
            return 504, {}
        finally:
            node.close()
        if self.path.startswith(("/_nodes", "/_cluster/state")):
            content = json.loads(content or "{}")
            for member in content.get("nodes", {}).values():
                for key in ("http", "host", "ip", "transport_address", "attributes"):
                    member.pop(key, None)
        return response.status, content

    def do_GET(self):
        request = self.rfile.read(int(self.headers["Content-Length"] or 0))
        refusal = self.refusal(request)
        status, content = (403, refusal) if refusal else self.forward(request)
        print(f"{self.user} {'denied' if refusal or status == 401 else status}: {self.command} {self.path}", flush=True)
        body = content if isinstance(content, bytes) else json.dumps(content).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", len(body))
        self.end_headers()
        self.wfile.write(body)

    do_PUT = do_POST = do_DELETE = do_GET

    def log_request(self, code="-", size="-"):
        pass


ThreadingHTTPServer.request_queue_size = 128
ThreadingHTTPServer((HOST, int(PORT)), Domain).serve_forever()
