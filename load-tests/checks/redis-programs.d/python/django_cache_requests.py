"""Django's cache and sessions, for the drill in leaderless namespaces."""

import django
from django.conf import settings
from django.contrib.sessions.backends import cache as in_cache
from django.core.cache import cache, caches
from django.core.management import call_command
from django_cache import BACKEND
from evidence import URL, expect, note, serve, wait_for

HOUR = 3600


def set_and_get(key):
    cache.set(key, {"name": "ann"})
    expect("get", [{"name": "ann"}, True], [cache.get(key), cache.has_key(key)])
    expect("delete", [True, None], [bool(cache.delete(key)), cache.get(key)])


def set_many(key):
    for seconds in (None, 1):
        entries = {f"{key}-{number}": [seconds] for number in range(3)}
        cache.set_many(entries, seconds)
        expect("get_many", entries, cache.get_many([*entries, key]))
    wait_for("the expiry", lambda: not cache.get_many(entries))


def delete_many(key):
    cache.set(key + "-1", 1)
    cache.set(key + "-2", 2)
    cache.delete_many([key, key + "-1"])
    expect("what is left", {key + "-2": 2}, cache.get_many([key + "-1", key + "-2"]))


def count(key, step):
    cache.set(key, 10)
    expect("counting", [10 + step] * 2, [cache.incr(key, step) if step > 0 else cache.decr(key, -step), cache.get(key)])


def touch(key):
    cache.set(key, 1)
    expect("touch", [True, True, False], [cache.touch(key, None), cache.touch(key, 1), cache.touch(key + "-1", 1)])
    wait_for("the expiry", lambda: key not in cache)


def clear(key):
    cache.set(key, 1)
    cache.clear()
    expect("what clear leaves", None, cache.get(key))


def use_session(store, user):
    session = store()
    session["user"] = user
    session.save()
    old_key = session.session_key
    session.cycle_key()
    session["cart"] = "tea"
    session.save()
    key = session.session_key
    expect("the session after a login", [None, "tea"], [store(each).get("cart") for each in (old_key, key)])
    expect("the cached session", user, caches["sessions"].get(session.cache_key)["user"])
    session.flush()
    expect("the session after a logout", False, session.exists(key))


def use_cached_db(user):
    from django.contrib.sessions.backends import cached_db

    use_session(cached_db.SessionStore, user)


CALLS = {
    "set": set_and_get,
    "add": lambda key: expect("add", [True, False, 1], [cache.add(key, 1), cache.add(key, 2), cache.get(key)]),
    "get_or_set": lambda key: expect("get_or_set", ["a", "a"], [cache.get_or_set(key, each) for each in "ab"]),
    "set_many": set_many,
    "delete_many": delete_many,
    "incr": lambda key: count(key, 5),
    "decr": lambda key: count(key, -5),
    "touch": touch,
    "clear": clear,
    "backends.cache": lambda user: use_session(in_cache.SessionStore, user),
    "backends.cached_db": use_cached_db,
}


class Cache:
    def create(self, value, *keys):
        if len(keys) == 1:
            self.update(value, *keys)
        else:
            caches["entries"].set_many(dict.fromkeys(keys, value), HOUR)
        return list(keys)

    def update(self, value, key):
        caches["entries"].set(key, value, HOUR)

    def read(self, *keys):
        found = caches["entries"].get_many(keys)
        return [found.get(key) for key in keys]

    def delete(self, *keys):
        caches["entries"].delete_many(keys)

    def clear(self):
        caches["entries"].clear()


class Sessions:
    def create(self, value, *keys):
        return [self.save(in_cache.SessionStore(), value) for _ in keys]

    def update(self, value, key):
        expect("the session's key", key, self.save(in_cache.SessionStore(key), value))

    def save(self, session, value):
        session["value"] = value
        session.save()
        return session.session_key

    def read(self, *keys):
        # SessionStore treats an error as a missing session, so the sessions are read from their cache.
        return [caches["sessions"].get(in_cache.SessionStore(key).cache_key, {}).get("value") for key in keys]

    def delete(self, *keys):
        for key in keys:
            in_cache.SessionStore(key).flush()


class Counters:
    def count(self, key):
        caches["sessions"].add(key, 0, HOUR)
        return caches["sessions"].incr(key)

    def total(self, key):
        return caches["sessions"].get(key)


def main():
    # Clearing a cache empties its database. The other programs use database 0.
    databases = {"sessions": 0, "default": 1, "entries": 2}
    settings.configure(
        SECRET_KEY="only for this test",
        SESSION_CACHE_ALIAS="sessions",
        CACHES={name: {"BACKEND": BACKEND, "LOCATION": f"{URL}/{number}"} for name, number in databases.items()},
        INSTALLED_APPS=["django.contrib.sessions"],
        DATABASES={"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": ":memory:"}},
    )
    django.setup()
    call_command("migrate", verbosity=0)
    note("version Django", django.__version__)
    title = "Django" if django.VERSION > (4,) else "Django with django-redis"
    serve(title, CALLS, {"cache": Cache(), "sessions": Sessions(), "counters": Counters()})
