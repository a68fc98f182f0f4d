"""The reader for load-tests/run clients caching that uses the cache of redis-py. Arguments: a port, and the keys."""

import sys
import time

import redis
from redis.cache import CacheConfig

port, *keys = sys.argv[1:]
db = redis.Redis("127.0.0.1", int(port), protocol=3, cache_config=CacheConfig(), decode_responses=True)
db.ping()

values, served_millis, reads = {}, {}, 0
print("ready", flush=True)
while any(values.get(key) != "end" for key in keys):
    for key in keys:
        millis = int(time.time() * 1000)
        try:
            value = db.get(key)
        except redis.RedisError:
            continue
        if values.get(key, value) != value:
            print("served", key, values[key], served_millis[key], flush=True)
        values[key], served_millis[key] = value, millis
        reads += 1
    time.sleep(0.001)
print("reads", reads)
