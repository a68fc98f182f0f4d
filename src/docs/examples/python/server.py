"""Keeps sessions at Murmur, with a client that knows one server at a time: pip install redis"""

import os
import sys
import time

import redis

NODES = [node.rsplit(":", 1) for node in os.environ["NODES"].split(",")]


def connect(host, port):
    return redis.Redis(
        host=host,
        port=int(port),
        username="app",
        password=os.environ["PASSWORD"],
        ssl=True,
        ssl_ca_certs=os.environ["AUTHORITY"],
        socket_connect_timeout=1,
        socket_timeout=6,  # A node answers within 5 s, if only with an error.
        decode_responses=True,
    )


def patiently(command):
    """Repeats a command that may take effect twice, at another node if need be, for up to 30 s."""
    global db
    end = time.monotonic() + 30
    pause = 0.05
    while True:
        try:
            return command(db)
        except (redis.ConnectionError, redis.TimeoutError) as lost:
            error = lost  # The command may have been executed.
            NODES.append(NODES.pop(0))
            db = connect(*NODES[0])
        except redis.ResponseError as refused:
            error = refused
            passing = isinstance(error, (redis.exceptions.TryAgainError, redis.exceptions.ClusterDownError))
            if not passing and not str(error).startswith(("OVERLOADED", "UNKNOWN")):
                raise
        if time.monotonic() > end:
            raise error
        time.sleep(pause)
        pause = min(2 * pause, 1)


db = connect(*NODES[0])
patiently(lambda db: db.ping())
print("connected", flush=True)
count = int(sys.argv[1]) if len(sys.argv) > 1 else 100
for i in range(count):
    patiently(lambda db: db.set(f"session:{i}", f"user {i}", ex=1800))
    assert patiently(lambda db: db.get(f"session:{i}")) == f"user {i}"
print(count, "sessions kept")
