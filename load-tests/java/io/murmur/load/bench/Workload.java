package io.murmur.load.bench;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// A row of `compare --workloads`: a load, and the throughput that Murmur must reach as a multiple of its peer's.
enum Workload {
    SET(Group.PIPELINES, 0.6, 1.2),
    GET(Group.PIPELINES, 0.25, 0.6),
    INCR(Group.PIPELINES, 0.45, 1.0),
    LPUSH(Group.PIPELINES, 0.45, 1.0),
    HSET(Group.PIPELINES, 0.25, 0.6),
    ZADD(Group.PIPELINES, 0.25, 0.6),
    RAFT_WRITES(Group.RAFT, 1.2, 1.5),
    RAFT_READS(Group.RAFT, 0.55, 0.8),
    ACTIVE_WRITES(Group.ACTIVE, 1.7, 2.5);

    /// The suffix for the name of a store that runs the `--before` build.
    static final String BEFORE = "-before";

    static final String NAMES = "all, pipelines (set, get, incr, lpush, hset, zadd), raft (raft-writes, raft-reads),"
            + " active (active-writes)";

    private static final int CONNECTIONS = 200;

    private enum Group {
        PIPELINES,
        RAFT,
        ACTIVE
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
            List<Workload> rows = Arrays.stream(values())
                    .filter(row ->
                            List.of("all", row.shownName(), shown(row.group)).contains(name))
                    .toList();
            if (rows.isEmpty()) {
                throw new IllegalArgumentException("no workload '" + name + "': there are " + NAMES);
            }
            chosen.addAll(rows);
        }
        return List.copyOf(chosen);
    }

    private static String shown(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Returns the name on the command line. For a pipeline, it is also the name of the test in `redis-benchmark`.
    String shownName() {
        return shown(this);
    }

    String title() {
        return switch (this) {
            case SET, GET, INCR, LPUSH, HSET, ZADD -> "pipelined " + name();
            case RAFT_WRITES -> "raft writes, Redis with WAIT 1";
            case RAFT_READS -> "raft reads, Redis";
            case ACTIVE_WRITES -> "active writes, etcd";
        };
    }

    boolean isPipelined() {
        return group == Group.PIPELINES;
    }

    /// Returns the generator's load for a row that is not pipelined.
    Scenario scenario() {
        return new Scenario(this == RAFT_READS ? 100 : 0, false, CONNECTIONS, 0);
    }

    /// Returns the name of the Murmur cluster that runs this row.
    String store() {
        return group == Group.ACTIVE ? "active" : "raft";
    }

    String peer() {
        return group == Group.ACTIVE ? "etcd" : "redis";
    }

    boolean runsOn(String name) {
        return List.of(store(), store() + BEFORE, peer()).contains(name);
    }

    double required() {
        return required;
    }

    double aim() {
        return aim;
    }
}
