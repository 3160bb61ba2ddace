"""redis-py with its default settings. sidebyside/failoverlibraries.py describes the arguments and the lines."""

import sys

import redis

master, *addresses = sys.argv[1:]
servers = [(host, int(port)) for host, port in (address.split(":") for address in addresses)]
client = redis.Redis(*servers[0]) if master == "-" else redis.Sentinel(servers).master_for(master)

for line in sys.stdin:
    try:
        client.rpush(*line.split())
        print("ok", flush=True)
    except redis.RedisError as error:
        print(type(error).__name__, error, flush=True)
