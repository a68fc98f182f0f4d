package io.murmur.load.operator;

import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The kinds of namespace in the drill's cluster. To test a new protocol, add a constant.
enum Kind {
    ACTIVE("protocol = active, conditions = best-effort", true, false),
    PASSIVE("protocol = passive, conditions = best-effort", false, false),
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

    /// Returns the name of the namespace.
    String namespace() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// Returns a key in the namespace.
    String key(String name) {
        return namespace() + ":" + name;
    }

    /// Returns whether a majority has a write when it is acknowledged. If so, every later read returns the write,
    /// and the write survives the loss of one disk.
    boolean isSynchronous() {
        return isSynchronous;
    }

    /// Returns whether writes go through the log that a node's Raft and Paxos groups share.
    boolean hasLog() {
        return hasLog;
    }

    static List<Kind> all() {
        return List.of(values());
    }

    static List<Kind> where(Predicate<Kind> condition) {
        return all().stream().filter(condition).toList();
    }

    /// Returns the configuration lines that declare all these namespaces.
    static String configuration() {
        return all().stream()
                .map(kind -> "murmur.namespaces." + kind.namespace() + " { " + kind.settings + " }\n")
                .collect(Collectors.joining());
    }
}
