"""Prints its port, and serves one webhook request as a proxy that ends the tunnel in its own TLS server."""

import socket
import ssl
import sys

socket.setdefaulttimeout(300)
context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain(sys.argv[1])
with socket.create_server(("127.0.0.1", 0)) as server:
    sys.stdout.write(f"{server.getsockname()[1]}")
    sys.stdout.flush()
    connection, _ = server.accept()
    print(connection.recv(4096).decode(), flush=True)
    connection.sendall(b"HTTP/1.1 200 OK\r\nVia: test\r\n\r\n")
    tunnel = context.wrap_socket(connection, server_side=True)
    print(tunnel.recv(4096).decode(), flush=True)
    tunnel.sendall(b"HTTP/1.1 204 No Content\r\n\r\n")
    tunnel.recv(1)
