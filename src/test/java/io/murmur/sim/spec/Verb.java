package io.murmur.sim.spec;

/// The commands of the workload. In a template, `%k` is the key, `%n` the number, `%t` the time, and `%c` the count of
/// names. The second template is repeated for each name `%m`.
enum Verb {
    SET(Group.SET, "string", "SET %k %n", ""),
    SET_TEXT(Group.SET, "string", "SET %k text%n", ""),
    SET_PXAT(Group.SET_EXPIRING, "string", "SET %k %n PXAT %t", ""),
    SET_KEEPTTL(Group.SET_EXPIRING, "string", "SET %k %n KEEPTTL", ""),
    SET_NX(Group.SET, "string", "SET %k %n NX", ""),
    GETDEL(Group.DELETE, "string", "GETDEL %k", ""),
    DEL(Group.DELETE, "", "DEL %k", ""),
    PEXPIREAT(Group.EXPIRE, "", "PEXPIREAT %k %t", ""),
    PEXPIREAT_GT(Group.EXPIRE, "", "PEXPIREAT %k %t GT", ""),
    PERSIST(Group.PERSIST, "", "PERSIST %k", ""),
    INCRBY(Group.INCREMENT, "string", "INCRBY %k %n", ""),
    INCRBYFLOAT(Group.INCREMENT, "string", "INCRBYFLOAT %k %n.5", ""),
    PFADD(Group.ADD, View.HYPERLOGLOG, "PFADD %k", " %m"),
    SADD(Group.ADD, "set", "SADD %k", " %m"),
    SREM(Group.REMOVE, "set", "SREM %k", " %m"),
    HSET(Group.ADD, "hash", "HSET %k", " %m %n"),
    HDEL(Group.REMOVE, "hash", "HDEL %k", " %m"),
    HINCRBY(Group.INCREMENT, "hash", "HINCRBY %k", " %m %n"),
    HPEXPIREAT(Group.EXPIRE, "hash", "HPEXPIREAT %k %t FIELDS %c", " %m"),
    HPERSIST(Group.PERSIST, "hash", "HPERSIST %k FIELDS %c", " %m"),
    ZADD(Group.ADD, "zset", "ZADD %k", " %n %m"),
    ZADD_GT(Group.ADD, "zset", "ZADD %k GT", " %n %m"),
    ZADD_LT(Group.ADD, "zset", "ZADD %k LT", " %n %m"),
    ZREM(Group.REMOVE, "zset", "ZREM %k", " %m"),
    ZINCRBY(Group.INCREMENT, "zset", "ZINCRBY %k", " %n %m"),
    LPUSH(Group.ADD, "list", "LPUSH %k %n", ""),
    RPUSH(Group.ADD, "list", "RPUSH %k %n", ""),
    LPOP(Group.REMOVE, "list", "LPOP %k", "");

    /// The kinds of commands whose pairs are counted.
    enum Group {
        SET,
        SET_EXPIRING,
        DELETE,
        EXPIRE,
        PERSIST,
        INCREMENT,
        ADD,
        REMOVE
    }

    private final Group group;
    private final String type;
    private final String template;
    private final String templateOfName;

    Verb(Group group, String type, String template, String templateOfName) {
        this.group = group;
        this.type = type;
        this.template = template;
        this.templateOfName = templateOfName;
    }

    Group group() {
        return group;
    }

    /// Returns the [View#type] that the command works on, or an empty string if it works on all.
    String type() {
        return type;
    }

    String template() {
        return template;
    }

    String templateOfName() {
        return templateOfName;
    }

    boolean hasTime() {
        return template.contains("%t");
    }
}
