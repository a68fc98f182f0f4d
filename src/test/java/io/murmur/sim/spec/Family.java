package io.murmur.sim.spec;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The commands that one key gets. A verb is listed as often as it should be drawn.
enum Family {
    STRING("SET SET_TEXT SET_PXAT SET_PXAT SET_KEEPTTL SET_NX GETDEL DEL PEXPIREAT PEXPIREAT PERSIST"),
    COUNTER("INCRBY INCRBY INCRBY INCRBY DEL GETDEL PEXPIREAT PEXPIREAT PEXPIREAT PERSIST"),
    QUOTA("INCRBY INCRBY INCRBY INCRBY SET SET_PXAT SET_PXAT SET_KEEPTTL DEL PEXPIREAT PEXPIREAT PERSIST"),
    SET("SADD SADD SADD SADD SREM SREM DEL PEXPIREAT PEXPIREAT PEXPIREAT PERSIST"),
    HASH("HSET HSET HSET HINCRBY HINCRBY HDEL HDEL DEL PEXPIREAT PEXPIREAT PEXPIREAT PERSIST"),
    FIELDS("HSET HSET HSET HSET HPEXPIREAT HPEXPIREAT HPEXPIREAT HDEL DEL PEXPIREAT PERSIST"),
    SCORES("ZADD ZADD ZINCRBY ZINCRBY ZREM DEL PEXPIREAT PEXPIREAT PERSIST"),
    RECORDS("ZADD ZADD_GT ZADD_GT ZADD_GT ZADD_LT ZREM PEXPIREAT"),
    LIST("LPUSH RPUSH RPUSH LPOP LPOP DEL PEXPIREAT PEXPIREAT PERSIST"),
    HYPERLOGLOG("PFADD PFADD PFADD DEL PEXPIREAT PEXPIREAT PERSIST"),
    TYPES("SET SET_PXAT INCRBY SADD SADD SADD SREM SREM SREM HSET HDEL RPUSH LPOP DEL PEXPIREAT PERSIST"),

    HIDDEN("SET SET SADD SADD SADD SREM SREM SREM SREM DEL PEXPIREAT"),

    /// Its concurrent commands are not specified.
    COUNTED_FIELDS("HSET HSET HINCRBY HINCRBY HINCRBY HPEXPIREAT HPEXPIREAT HPERSIST HDEL PEXPIREAT PEXPIREAT_GT"),

    /// Its concurrent commands are not specified.
    ANY(Stream.of(Verb.values()).map(Verb::name).collect(Collectors.joining(" ")));

    private final String verbs;

    Family(String verbs) {
        this.verbs = verbs;
    }

    static Family draw(SplittableRandom random) {
        return List.of(values()).get(random.nextInt(values().length));
    }

    List<Verb> verbs() {
        return Stream.of(verbs.split(" ", -1)).map(Verb::valueOf).toList();
    }

    /// Returns whether [ConcurrentKey] covers these commands.
    boolean isSpecifiedConcurrently() {
        return this != COUNTED_FIELDS && this != ANY;
    }
}
