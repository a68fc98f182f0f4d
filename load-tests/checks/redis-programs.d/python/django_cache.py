"""Django's cache and sessions: with its own backend for Redis, or with django-redis before version 4."""

import collections

import django
import redis
from django.conf import settings
from django.contrib.sessions.backends.cache import SessionStore
from django.core.cache import cache, caches
from evidence import URL, expect, note, run, wait_for

BACKEND = "django.core.cache.backends.redis.RedisCache" if django.VERSION > (4,) else "django_redis.cache.RedisCache"
saved = collections.deque(maxlen=10)


def new_session(user, seconds):
    session = SessionStore()
    session["user"] = user
    session.set_expiry(seconds)
    session.create()
    return session


def check(_round):
    expect("add", [True, False], [cache.add("first", 1), cache.add("first", 2)])
    expect("counting", [6, 5], [cache.incr("first", 5), cache.decr("first")])
    expect("get_or_set", ["a", "a"], [cache.get_or_set("page", "a"), cache.get_or_set("page", "b")])
    cache.set_many({"a": [1], "b": {"x": 2}}, 60)
    cache.delete_many(["a", "page"])
    expect("get_many", {"b": {"x": 2}}, cache.get_many(["a", "b", "page"]))
    expect("touch", [True, False], [cache.touch("b", 1), cache.touch("a", 1)])
    brief = new_session("bob", 1)
    wait_for("the expiry", lambda: "b" not in cache and not brief.exists(brief.session_key))

    session = new_session("ann", 600)
    old_key = session.session_key
    session.cycle_key()
    key = session.session_key
    cache.clear()
    expect("what clear leaves", None, cache.get("first"))
    expect("the session after a login", [None, "ann"], [SessionStore(each).get("user") for each in (old_key, key)])
    session.flush()
    expect("the session after a logout", False, session.exists(key))


def take_turn(turn):
    saved.append((new_session(turn, 3600).cache_key, turn))
    # SessionStore treats an error as a missing session, so the sessions are read from their cache.
    found = caches["sessions"].get_many([key for key, _ in saved])
    expect("acknowledged sessions", dict(saved), {key: session["user"] for key, session in found.items()})
    note("done", turn)


def main():
    settings.configure(
        SECRET_KEY="only for this test",
        SESSION_CACHE_ALIAS="sessions",
        # Clearing a cache empties its database.
        CACHES={"default": {"BACKEND": BACKEND, "LOCATION": URL + "/1"}, "sessions": {"BACKEND": BACKEND, "LOCATION": URL}},
    )
    note("version Django", django.__version__)
    run(check, take_turn, redis.RedisError)
