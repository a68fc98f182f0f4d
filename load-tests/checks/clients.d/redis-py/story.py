"""Tests redis-py for load-tests/run clients. Arguments: a key prefix, and the addresses of nodes."""

import sys

import redis
from redis.backoff import ExponentialBackoff
from redis.cluster import ClusterNode, RedisCluster
from redis.retry import Retry

KEYS = 300


def passed(step):
    print("passed", step, flush=True)


def connect(addresses):
    nodes = [ClusterNode(host, int(port)) for host, port in (address.split(":") for address in addresses)]
    return RedisCluster(startup_nodes=nodes, decode_responses=True, socket_timeout=5)


class Patient:
    """Retries commands while nodes fail and restart.

    The client's own retries do not pause, so they run out before the other nodes notice the failure.
    """

    def __init__(self, db, addresses):
        self.db = db
        self.addresses = addresses
        self.retry = Retry(ExponentialBackoff(cap=0.5, base=0.05), 20)

    def call(self, command, *arguments):
        return self.retry.call_with_retry(lambda: self.attempt(command, arguments), lambda error: None)

    def attempt(self, command, arguments):
        try:
            self.db = self.db or connect(self.addresses)
            return getattr(self.db, command)(*arguments)
        except (redis.exceptions.RedisClusterException, redis.ConnectionError) as error:
            # Version 4 cannot refresh its node list after losing the first node, and does not do so after a pipeline.
            # It sends EXISTS as a pipeline. The client is therefore recreated.
            self.db = None
            raise redis.ConnectionError("begins anew") from error


def main(prefix, addresses):
    db = connect(addresses)
    print("client redis-py", redis.__version__, flush=True)
    assert len(db.get_primaries()) == 3
    passed("connect")

    keys = [f"{prefix}key:{i}" for i in range(KEYS)]
    for key in keys:
        assert db.set(key, "value of " + key)
    assert [db.get(key) for key in keys] == ["value of " + key for key in keys]
    passed("keys")

    pipeline = db.pipeline()
    for key in keys:
        pipeline.get(key)
    assert pipeline.execute() == ["value of " + key for key in keys]
    passed("pipeline")

    a, b, c = [f"{{{prefix}several}}{name}" for name in "abc"]
    assert db.mset({a: "1", b: "2"})
    assert db.mget(a, b, c) == ["1", "2", None]
    assert db.delete(a, b, c) == 2
    passed("several")

    assert db.set(prefix + "brief", "v", px=200)
    assert db.expire(keys[0], 100) and 98 <= db.ttl(keys[0]) <= 100
    while db.exists(prefix + "brief"):
        pass
    passed("expiry")

    assert [db.incr(prefix + "n"), db.incrby(prefix + "n", 10), db.decr(prefix + "n")] == [1, 11, 10]
    passed("counters")

    assert db.hset(prefix + "hash", mapping={"x": "1", "y": "2"}) == 2
    assert db.hgetall(prefix + "hash") == {"x": "1", "y": "2"}
    assert db.sadd(prefix + "set", "x", "y") == 2
    assert db.smembers(prefix + "set") == {"x", "y"}
    assert db.zadd(prefix + "scores", {"x": 2, "y": 1.5}) == 2
    assert [tuple(pair) for pair in db.zrange(prefix + "scores", 0, -1, withscores=True)] == [("y", 1.5), ("x", 2)]
    passed("collections")

    assert sorted(db.scan_iter(match=prefix + "key:*", count=100)) == sorted(keys)
    passed("scan")

    try:
        db.lset(prefix + "list", 0, "x")
        raise AssertionError("LSET was accepted")
    except redis.ResponseError as refusal:
        assert "protocol = raft" in str(refusal), refusal
    assert db.get(keys[1]) == "value of " + keys[1]
    passed("refusal")

    session = prefix + "session"
    db.hset(session, mapping={"user": "ada"})
    assert db.expire(session, 1800)
    db.hset(session, mapping={"cart": "3 things"})
    assert db.hgetall(session) == {"user": "ada", "cart": "3 things"}
    assert db.ttl(session) > 1700
    assert db.delete(session) == 1
    passed("session")

    allowed = 0
    for _ in range(5):
        call = db.incr(prefix + "limit")
        if call == 1:
            db.expire(prefix + "limit", 60)
        allowed += call <= 3
    assert allowed == 3
    passed("limiter")

    for i in range(20):
        db.set(f"{prefix}cache:{i}", "v")
    assert db.delete(*db.scan_iter(match=prefix + "cache:*")) == 20
    assert not list(db.scan_iter(match=prefix + "cache:*"))
    passed("cache")

    # A node is killed and restarted during this loop.
    patient = Patient(db, addresses)
    turn = 0
    while not patient.call("exists", prefix + "end"):
        key = keys[turn % KEYS]
        assert patient.call("set", key, turn)
        assert patient.call("get", key) == str(turn)
        print("turn", flush=True)
        turn += 1
    passed("outage")


main(sys.argv[1], sys.argv[2:])
