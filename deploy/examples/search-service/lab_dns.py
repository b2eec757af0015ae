"""Only for the lab and Compose, whose name server the system does not know. Leave this out of your application."""

import os
import socket

import dns.message
import dns.query


def resolver_option():
    if "SEARCH_DNS" not in os.environ:
        return {}
    server, port = os.environ["SEARCH_DNS"].split(":")

    def resolve(host):
        response = dns.query.udp(dns.message.make_query(host, "A"), server, port=int(port), timeout=1)
        # The lab answers with addresses, Compose with the name of a container.
        return [socket.gethostbyname(str(record).rstrip(".")) for record in response.answer[-1]]

    return {"resolver": resolve}
