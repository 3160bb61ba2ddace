"""delay.py ONE OTHER MILLISECONDS: passes every frame between two interfaces on, that much later. For kernels without netem."""

import collections
import select
import socket
import sys
import time

SOL_PACKET, PACKET_VNET_HDR, ETH_P_ALL = 263, 15, 3


def attached(interface: str) -> socket.socket:
    link = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(ETH_P_ALL))
    # With this header a frame keeps what the kernel has left undone: its checksum, and its division into segments.
    link.setsockopt(SOL_PACKET, PACKET_VNET_HDR, 1)
    link.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1 << 22)
    link.bind((interface, 0))
    return link


one, other, delay = attached(sys.argv[1]), attached(sys.argv[2]), int(sys.argv[3]) / 1000
queue = collections.deque()
print("ready", flush=True)
while True:
    for link in select.select([one, other], [], [], max(0, queue[0][0] - time.monotonic()) if queue else None)[0]:
        frame, (interface, _, kind, *_) = link.recvfrom(1 << 17)
        if kind != socket.PACKET_OUTGOING and interface in sys.argv[1:3]:
            queue.append((time.monotonic() + delay, other if link is one else one, frame))
    while queue and queue[0][0] <= time.monotonic():
        _, to, frame = queue.popleft()
        to.send(frame)
