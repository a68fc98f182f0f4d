"""redis-py's Lock in a paxos namespace: three clients compete for one lock."""

import concurrent.futures
import time

import redis
from evidence import URL, expect, note, run
from redis.exceptions import LockNotOwnedError

clients = [redis.Redis.from_url(URL) for _ in range(3)]
threads = concurrent.futures.ThreadPoolExecutor(len(clients))


def is_refused(action):
    try:
        action()
    except LockNotOwnedError:
        return True
    return False


def check(round_name):
    name = "locks:python-" + round_name
    first, second, _ = (client.lock(name, timeout=600, thread_local=False) for client in clients)
    expect("acquire", [True, False], [first.acquire(blocking=False), second.acquire(blocking=False)])
    expect("a blocking acquire that times out", False, second.acquire(blocking_timeout=0.3))
    expect("locked and owned", [True, True, False], [second.locked(), first.owned(), second.owned()])
    first.extend(600)
    expect("the lease after extend", True, 1100 < clients[1].ttl(name) <= 1200)
    first.reacquire()
    expect("the lease after reacquire", True, 500 < clients[1].ttl(name) <= 600)

    waiter = threads.submit(second.acquire, blocking_timeout=60)
    time.sleep(0.3)
    expect("a waiter before the release", False, waiter.done())
    first.release()
    expect("the waiter after the release", True, waiter.result())

    second.extend(0.5, replace_ttl=True)
    expect("a blocking acquire until the expiry", True, first.acquire(blocking_timeout=60))
    stale = [lambda: second.extend(1), second.reacquire, second.release]
    expect("refusals of the previous holder", [True] * 3, [is_refused(action) for action in stale])
    first.release()
    expect("the lock after its release", False, second.locked())


def hold(number, turn):
    with clients[number].lock("locks:python", timeout=10, sleep=0.01):
        note("enter python")
        time.sleep(0.005)
        note("leave python")
        note("done", f"{number}-{turn}")


def take_turn(turn):
    holders = [threads.submit(hold, number, turn) for number in range(len(clients))]
    concurrent.futures.wait(holders)
    for holder in holders:
        holder.result()


def main():
    note("version redis-py", redis.__version__)
    run(check, take_turn, redis.RedisError)
