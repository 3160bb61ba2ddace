"""shoppers.py HOST[/PATH] STOP-FILE ADDRESS...: ten requests a second at each address, until the file exists or for twenty minutes.

Every other request is a POST of 100 kB to a path of its own. A slow answer delays no other request, and no request is repeated.
Prints for each: start in ms, duration in ms, address, method, path, and the status or the error.
"""
import http.client
import os
import ssl
import sys
import threading
import time

SITE, STOP, *DOORS = sys.argv[1:]
HOST = SITE.split("/")[0]
BASE = SITE.removeprefix(HOST)
TLS = ssl._create_unverified_context()
IDLE = {door: [] for door in DOORS}
ORDER = b"x" * 100_000


def connect(door):
    """Returns a kept connection, unless Traefik may be about to close it."""
    while True:
        try:
            since, connection = IDLE[door].pop()
        except IndexError:
            return http.client.HTTPSConnection(door, timeout=60, context=TLS)
        if time.time() - since < 30:
            return connection
        connection.close()


def visit(door, tick):
    began = time.time()
    method, path, body = ("POST", "%s/order/%s/%d" % (BASE, door, tick), ORDER) if tick % 2 else ("GET", BASE + "/", None)
    connection = connect(door)
    try:
        connection.request(method, path, body, headers={"Host": HOST})
        answer = connection.getresponse()
        answer.read()
        outcome = answer.status
        IDLE[door].append((time.time(), connection))
    except (OSError, http.client.HTTPException) as error:
        outcome = type(error).__name__
        connection.close()
    os.write(1, ("%d %d %s %s %s %s\n" % (began * 1000, (time.time() - began) * 1000, door, method, path, outcome)).encode())


start = time.monotonic()
for tick in range(12_000):
    if os.path.exists(STOP):
        break
    time.sleep(max(0, start + tick / 10 - time.monotonic()))
    for one in DOORS:
        threading.Thread(target=visit, args=(one, tick)).start()
