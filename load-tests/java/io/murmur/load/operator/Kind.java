package io.murmur.load.operator;

import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The kinds of namespace in the cluster of the drill. A new protocol is one more row.
enum Kind {
    ACTIVE("protocol = active", true, false),
    PASSIVE("protocol = passive", false, false),
    TOGETHER("protocol = raft", true, true),
    SPREAD("protocol = raft, together = off", true, true),
    PAXOS("protocol = paxos", true, true);

    private final String settings;
    private final boolean isSynchronous;
    private final boolean hasLog;

    Kind(String settings, boolean isSynchronous, boolean hasLog) {
        this.settings = settings;
        this.isSynchronous = isSynchronous;
        this.hasLog = hasLog;
    }

    /// The name of its namespace.
    String namespace() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// A key in its namespace.
    String key(String name) {
        return namespace() + ":" + name;
    }

    /// Whether a majority has a write when it is acknowledged. Then every later read shows the write, and it survives
    /// the loss of one disk.
    boolean isSynchronous() {
        return isSynchronous;
    }

    /// Whether its writes go through the log that the Raft and Paxos groups of a node share.
    boolean hasLog() {
        return hasLog;
    }

    static List<Kind> all() {
        return List.of(values());
    }

    static List<Kind> where(Predicate<Kind> condition) {
        return all().stream().filter(condition).toList();
    }

    /// The lines of a node's file that declare all these namespaces.
    static String configuration() {
        return all().stream()
                .map(kind -> "murmur.namespaces." + kind.namespace() + " { " + kind.settings + " }\n")
                .collect(Collectors.joining());
    }
}
