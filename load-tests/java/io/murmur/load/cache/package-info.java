/// Tests caches with a size limit. [CacheChurn] overflows one beside a job queue while nodes fail and join.
/// [CacheBenchmark] compares the hit rate with that of Redis, and the write rate with that of an unlimited namespace.
@NullMarked
package io.murmur.load.cache;

import org.jspecify.annotations.NullMarked;
