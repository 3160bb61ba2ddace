"""visitors.py HOST STOP-FILE ADDRESS:PORT...: ten GETs a second at each address, until the file exists or for twenty minutes.

A slow answer delays no other request, and no request is repeated. Prints for each: start in ms, address, status or error, body.
"""
import concurrent.futures
import http.client
import os
import ssl
import sys
import time

HOST, STOP, *DOORS = sys.argv[1:]
TLS = ssl._create_unverified_context()
IDLE = {door: [] for door in DOORS}


def visit(door):
    began = time.time()
    try:
        connection = IDLE[door].pop()
    except IndexError:
        connection = http.client.HTTPSConnection(door, timeout=5, context=TLS)
    try:
        connection.request("GET", "/", headers={"Host": HOST})
        answer = connection.getresponse()
        outcome = "%d %s" % (answer.status, " ".join(answer.read().decode().split()))
        IDLE[door].append(connection)
    except (OSError, http.client.HTTPException) as error:
        outcome = type(error).__name__
        connection.close()
    os.write(1, ("%d %s %s\n" % (began * 1000, door, outcome)).encode())


with concurrent.futures.ThreadPoolExecutor(60 * len(DOORS)) as pool:
    start = time.monotonic()
    for tick in range(12_000):
        if os.path.exists(STOP):
            break
        time.sleep(max(0, start + tick / 10 - time.monotonic()))
        for one in DOORS:
            pool.submit(visit, one)
