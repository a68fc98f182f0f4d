package io.murmur.load.bench;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// A row of `compare --workloads`: a load, and the throughput that Murmur must reach as a multiple of its peer's.
enum Workload {
    SET(Group.PIPELINES, 0.9, 1.3),
    GET(Group.PIPELINES, 0.5, 0.8),
    INCR(Group.PIPELINES, 0.6, 1.0),
    LPUSH(Group.PIPELINES, 0.6, 1.0),
    HSET(Group.PIPELINES, 0.45, 0.8),
    ZADD(Group.PIPELINES, 0.45, 0.7),
    LOAD_HASH(Group.LOADS, 0.15, 0.4),
    LOAD_ZSET(Group.LOADS, 0.3, 0.5),
    RAFT_WRITES(Group.RAFT, 1.5, 2),
    RAFT_READS(Group.RAFT, 0.6, 0.9),
    ACTIVE_WRITES(Group.ACTIVE, 1.7, 2.5),
    ACTIVE_SET(Group.LEADERLESS, 0.65, 1),
    ACTIVE_SET_EX(Group.LEADERLESS, 0.6, 1),
    ACTIVE_ONE_CONNECTION(Group.LEADERLESS, 0.6, 1),
    ACTIVE_GET(Group.LEADERLESS, 0.85, 1.2),
    ACTIVE_INCR(Group.LEADERLESS, 0.45, 0.8),
    ACTIVE_HOT_KEY(Group.LEADERLESS, 0.3, 0.6),
    ACTIVE_HGET(Group.LEADERLESS, 0.85, 1.2),
    ACTIVE_HSET(Group.LEADERLESS, 0.45, 0.8),
    ACTIVE_PIPELINE(Group.LEADERLESS, 0.5, 0.8),
    ACTIVE_NEW_KEYS(Group.LEADERLESS, 0.25, 0.6),
    LARGE_READS(Group.LARGE, 0.9, 1.3);

    /// The suffix for the name of a store that runs the `--before` build.
    static final String BEFORE = "-before";

    static final String NAMES = "all, pipelines (set, get, incr, lpush, hset, zadd), loads (load-hash, load-zset),"
            + " raft (raft-writes, raft-reads), active (active-writes), leaderless (active-set, active-set-ex,"
            + " active-one-connection, active-get, active-incr, active-hot-key, active-hget, active-hset,"
            + " active-pipeline, active-new-keys), large (large-reads), and small for all but large";

    static final int CONNECTIONS = 200;

    /// The `raft` namespace beside which the group `LEADERLESS` runs. Its prefix is as long as that of the other keys.
    static final String RAFT_NAMESPACE = "rft";

    static final int HASH_FIELDS = 5_000;

    /// So many keys that almost no write meets an existing one.
    private static final long NEW_KEYS = 1_000_000_000_000L;

    private static final String EXPIRING_VALUE = "v".repeat(100);
    private static final int LEADERLESS_CONNECTIONS = 150;
    private static final int PIPELINE_DEPTH = 16;

    /// The rows of a group use the same kind of client.
    enum Group {
        PIPELINES,
        LOADS,
        RAFT,
        ACTIVE,
        LEADERLESS,
        LARGE
    }

    private final Group group;
    private final double required;
    private final double aim;

    Workload(Group group, double required, double aim) {
        this.group = group;
        this.required = required;
        this.aim = aim;
    }

    /// Returns the rows that a comma-separated list of rows and groups selects, in the order of the table.
    ///
    /// @throws IllegalArgumentException if a name is unknown
    static List<Workload> named(String names) {
        Set<Workload> chosen = EnumSet.noneOf(Workload.class);
        for (String name : names.split(",", -1)) {
            List<Workload> rows =
                    Arrays.stream(values()).filter(row -> row.isNamed(name)).toList();
            if (rows.isEmpty()) {
                throw new IllegalArgumentException("no workload '" + name + "': there are " + NAMES);
            }
            chosen.addAll(rows);
        }
        return List.copyOf(chosen);
    }

    private boolean isNamed(String name) {
        return List.of("all", shownName(), shown(group)).contains(name)
                || (name.equals("small") && group != Group.LARGE);
    }

    private static String shown(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Returns the name on the command line.
    String shownName() {
        return shown(this);
    }

    String title() {
        return switch (this) {
            case SET, GET, INCR, LPUSH, HSET, ZADD -> "pipelined " + name();
            case LOAD_HASH -> "loading a large hash";
            case LOAD_ZSET -> "loading a large sorted set";
            case LARGE_READS -> "uniform reads of many keys, Kvrocks";
            case RAFT_WRITES -> "raft writes, Redis with WAIT 1";
            case RAFT_READS -> "raft reads, Redis";
            case ACTIVE_SET -> "active SET, raft";
            case ACTIVE_SET_EX -> "active SET with EX, raft";
            case ACTIVE_ONE_CONNECTION -> "active SET on one connection, raft";
            case ACTIVE_INCR -> "active INCR of many keys, raft";
            case ACTIVE_NEW_KEYS -> "active pipelined SET of new keys, raft";
            case ACTIVE_GET -> "active GET, raft";
            case ACTIVE_PIPELINE -> "active pipelined SET, raft";
            case ACTIVE_HOT_KEY -> "active pipelined INCR of one key, raft";
            case ACTIVE_HGET -> "active HGET of 5,000 fields, raft";
            case ACTIVE_HSET -> "active HSET of 5,000 fields, raft";
            case ACTIVE_WRITES -> "active writes, etcd";
        };
    }

    Group group() {
        return group;
    }

    /// Returns the generator's load for a row of the groups `RAFT` and `ACTIVE`.
    Scenario scenario() {
        return new Scenario(this == RAFT_READS ? 100 : 0, false, CONNECTIONS, 0);
    }

    /// Returns the generator's load for a row of the group `LEADERLESS`, on keys with this prefix.
    Scenario scenario(String prefix) {
        String command = Map.of(
                        ACTIVE_HOT_KEY,
                        "INCR %snumber",
                        ACTIVE_SET_EX,
                        "SET %ssession# " + EXPIRING_VALUE + " EX 3600",
                        ACTIVE_INCR,
                        "INCR %scount#",
                        ACTIVE_HGET,
                        "HGET %shash f#",
                        ACTIVE_HSET,
                        "HSET %shash f# v#")
                .getOrDefault(this, "")
                .replace("%s", prefix);
        int depth = this == ACTIVE_PIPELINE || this == ACTIVE_HOT_KEY || this == ACTIVE_NEW_KEYS ? PIPELINE_DEPTH : 1;
        int connections = this == ACTIVE_ONE_CONNECTION ? 1 : LEADERLESS_CONNECTIONS;
        return new Scenario(this == ACTIVE_GET ? 100 : 0, false, connections, depth, 0, false, command);
    }

    /// Returns the pipelines that write the keys of a row of the group `LEADERLESS`.
    Scenario filling(String prefix) {
        return new Scenario(
                0,
                false,
                LEADERLESS_CONNECTIONS,
                PIPELINE_DEPTH,
                0,
                false,
                scenario(prefix).command());
    }

    /// Returns whether a row of the group `LEADERLESS` chooses among `--keys` keys.
    boolean usesAllKeys() {
        return !EnumSet.of(ACTIVE_HOT_KEY, ACTIVE_HGET, ACTIVE_HSET, ACTIVE_NEW_KEYS)
                .contains(this);
    }

    /// Returns among how many keys or fields a row of the group `LEADERLESS` chooses.
    ///
    /// @param keys the value of `--keys`
    long names(long keys) {
        return this == ACTIVE_HGET || this == ACTIVE_HSET ? HASH_FIELDS : this == ACTIVE_NEW_KEYS ? NEW_KEYS : keys;
    }

    /// Returns the name of the Murmur cluster that runs this row.
    String store() {
        return switch (group) {
            case PIPELINES, LOADS, RAFT -> "raft";
            case ACTIVE -> "active";
            case LEADERLESS -> "leaderless";
            case LARGE -> "large";
        };
    }

    String peer() {
        return switch (group) {
            case PIPELINES, LOADS, RAFT -> "redis";
            case ACTIVE -> "etcd";
            case LEADERLESS -> "raft-namespace";
            case LARGE -> "kvrocks";
        };
    }

    double required() {
        return required;
    }

    double aim() {
        return aim;
    }
}
