"""redis-py in Sentinel mode: every acknowledged write must be readable, whichever node is the master."""

import os
import time

import redis
from evidence import expect, note, run
from redis.backoff import NoBackoff
from redis.retry import Retry
from redis.sentinel import Sentinel

# Without this, newer versions retry a dead sentinel for seconds before they ask the next one.
ask_once = {"socket_timeout": 1, "retry": Retry(NoBackoff(), 0)}
sentinel = Sentinel([("127.0.0.1", int(port)) for port in os.environ["SENTINELS"].split(",")], sentinel_kwargs=ask_once)
# No retries here either: these would connect to the same address again. The next command asks a sentinel.
db = sentinel.master_for("mymaster", socket_timeout=6, retry=Retry(NoBackoff(), 0))
acknowledged = set()
last = None


def check(round_name):
    expect("the role", b"master", sentinel.master_for("mymaster").role()[0])
    for node in (db, sentinel.slave_for("mymaster")):
        expect("lost writes", set(), acknowledged - {int(turn) for turn in node.smembers("redis-py")})


def take_turn(turn):
    global last
    db.sadd("redis-py", turn)
    acknowledged.add(turn)
    expect("the write", True, bool(db.sismember("redis-py", turn)))
    note("done", turn)
    now = time.monotonic()
    note("gap", round(1000 * (now - (last or now))))
    last = now


def main():
    note("version redis-py", redis.__version__)
    run(check, take_turn, redis.RedisError)
