"""A name server for a FakeService, for applications that run in other processes."""

import threading
from socketserver import BaseRequestHandler, UDPServer

import dns.message
import dns.rrset


class FakeDns(UDPServer):
    def __init__(self, service):
        super().__init__(("127.0.0.1", 0), Handler)
        self.service = service
        threading.Thread(target=self.serve_forever, args=[0.005], daemon=True).start()

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()


class Handler(BaseRequestHandler):
    def handle(self):
        data, socket = self.request
        response = dns.message.make_response(dns.message.from_wire(data))
        name = response.question[0].name
        addresses = self.server.service.resolve(name.to_text(omit_final_dot=True))
        response.answer.append(dns.rrset.from_text(name, 60, "IN", "A", *addresses))
        socket.sendto(response.to_wire(), self.client_address)
