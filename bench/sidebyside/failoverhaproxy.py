"""The best haproxy.cfg that we could write for a Redis primary without Outrider."""

import contextlib
import os

from . import fleet, network
from .redisproxies import PORT, Proxy

FILE = r"""
global
  stats socket {socket} mode 600 level admin expose-fd listeners

defaults
  mode tcp
  timeout connect 250ms
  timeout check 300ms
  timeout client 1h
  timeout server 1h
  # One failed check of a server ends no session, and a reload puts no server into rotation before its first check.
  default-server inter 200ms fastinter 100ms fall 2 rise 1 init-state down

# A server gets sessions while it says that it is the primary, has the replica that it needs to take writes, and a majority of the Sentinels names it.
listen redis
  bind 127.0.0.1:{port}
  option tcp-check
  tcp-check connect
  tcp-check send "INFO replication\r\n"
  tcp-check expect rstring (?s)role:master.*min_slaves_good_slaves:[1-9] min-recv 200
  tcp-check send-lf "ECHO votes=%[srv_name,nbsrv]\r\n"
  tcp-check expect rstring votes=[{majority}-9]
  # Without a primary, a new connection is tried again for 10 s at a port where nothing listens.
  retries 40
  option redispatch 1
  option abortonclose
  server wait 127.0.0.1:1 backup init-state fully-up
"""
# A refused connection takes the server out at once. Otherwise all clients that had reconnected by then would be cut again.
SERVER = "  server {server} {server} check on-marked-down shutdown-sessions observe layer4 error-limit 1 on-error mark-down\n"
VOTES = r"""
backend {server}
  option tcp-check
  tcp-check connect
  tcp-check send "SENTINEL GET-MASTER-ADDR-BY-NAME {master}\r\n"
  tcp-check expect string "\n{server.address}\r" min-recv 25
"""


class HandWritten(Proxy):
    def __init__(self, stack: contextlib.ExitStack, directory: str, lan: network.Lan, host: str, redis: fleet.Fleet) -> None:
        super().__init__(stack, directory, redis)
        text = FILE.format(socket=self.runtime.path, port=PORT, majority=redis.majority)
        text += "".join(SERVER.format(server=server) for server in redis.redis)
        for server in redis.redis:
            text += VOTES.format(server=server, master=fleet.MASTER)
            text += "".join(f"  server {sentinel} {sentinel} check fall 1\n" for sentinel in redis.sentinels)
        os.makedirs(directory)
        self.file.write_text(text)
        self._start(stack, lan, host)
