package io.murmur.load.twin;

import java.util.List;

/// What a key holds, with the commands that suit it. [RandomCommands] replaces the words that begin with `@` or `$`.
enum Kind {
    STRING(
            "GET @",
            "SET @ $value; SET @ $number; SET @ $number PXAT $time; SET @ $number PXAT $time; SET @ $number KEEPTTL;"
                    + " SET @ $value KEEPTTL; SET @ $number NX PXAT $time; SET @ $number XX GET;"
                    + " MSET @ $number @other $value; INCR @; INCR @; INCRBY @ $number; DECRBY @ $number;"
                    + " INCRBYFLOAT @ $fraction; APPEND @ 0; GETDEL @; GETEX @ PXAT $time; GETEX @ PERSIST"),
    HASH(
            "HGETALL @",
            "HSET @ $element $number; HSET @ $element $value $element $number; HSET @ $fields; HSETNX @ $element 1;"
                    + " HINCRBY @ $element $number; HINCRBY @ $element 1; HINCRBYFLOAT @ $element $fraction;"
                    + " HDEL @ $element $element; HDEL @ $elements; HPEXPIREAT @ $time FIELDS 2 $element $element;"
                    + " HPERSIST @ FIELDS 1 $element"),
    SET(
            "SMEMBERS @",
            "SADD @ $element; SADD @ $element $element; SADD @ $elements; SREM @ $element $element; SREM @ $elements;"
                    + " SMOVE @ @neighbour $element; SUNIONSTORE @other @ @neighbour"),
    SORTED_SET(
            "ZRANGE @ 0 -1 WITHSCORES",
            "ZADD @ $number $element; ZADD @ $fraction $element; ZADD @ $scores; ZADD @ GT CH $number $element;"
                    + " ZADD @ LT $number $element; ZINCRBY @ $fraction $element; ZINCRBY @ 1 $element;"
                    + " ZREM @ $element $element; ZREM @ $elements; ZREMRANGEBYSCORE @ -inf $number; ZPOPMIN @"),
    LIST(
            "LRANGE @ 0 -1",
            "RPUSH @ $element; RPUSH @ $value $element; LPUSH @ $element; LPOP @; RPOP @ 2; LTRIM @ 1 5;"
                    + " LREM @ 0 $element"),
    HYPERLOGLOG("PFCOUNT @", "PFADD @ $element; PFADD @ $value; PFADD @ $elements");

    /// The commands for keys of any kind.
    static final List<String> FOR_ALL = split("PEXPIREAT @ $time; PEXPIREAT @ $time; PEXPIREAT @ $time;"
            + " PEXPIREAT @ $time; PEXPIREAT @ $time $condition; PEXPIREAT @ 1; PERSIST @; PERSIST @; DEL @; DEL @;"
            + " DEL @ @other; RENAME @ @other; RENAME @ @neighbour; COPY @ @other REPLACE; SET @ $number; EXISTS @");

    private final String read;
    private final String writes;

    Kind(String read, String writes) {
        this.read = read;
        this.writes = writes;
    }

    /// Returns the command that reads all contents.
    String read() {
        return read;
    }

    List<String> writes() {
        return split(writes);
    }

    private static List<String> split(String commands) {
        return List.of(commands.split("; ", -1));
    }
}
