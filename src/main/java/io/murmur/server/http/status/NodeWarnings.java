package io.murmur.server.http.status;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Describes in plain words the problems that nodes report about themselves.
public final class NodeWarnings {

    /// Clock offsets above this share of the allowed offset lead to a warning.
    private static final double GUARD_SHARE = 0.5;

    /// Passive writes are normally fetched within milliseconds, and after a lost message within a second or so.
    private static final double BEHIND_SECONDS = 5;

    /// How many programs a sentence names.
    private static final int PROGRAMS_MAX = 3;

    private final List<String> found = new ArrayList<>();

    private NodeWarnings() {}

    /// The problems of some nodes, grouped by kind.
    public static List<String> of(List<NodeStatus> nodes) {
        NodeWarnings warnings = new NodeWarnings();
        nodes.forEach(warnings::kept);
        nodes.forEach(warnings::fetching);
        nodes.forEach(warnings::disk);
        nodes.forEach(warnings::clock);
        nodes.forEach(warnings::integrity);
        nodes.forEach(warnings::databases);
        nodes.forEach(warnings::certificates);
        return List.copyOf(warnings.found);
    }

    /// Says which node the transactions wait for, and what to do.
    public static String of(NodeStatus.BlockedTransactions blocked) {
        boolean isOne = blocked.count() == 1;
        return blocked.count() + (isOne ? " transaction of " : " transactions of ") + blocked.coordinator()
                + (isOne ? " is" : " are") + " blocked in namespace " + blocked.namespace()
                + (isOne ? ", for " : ", the oldest for ") + Texts.span(blocked.oldestSeconds())
                + "; start that node, or run murmur transactions --resolve " + blocked.coordinator();
    }

    private void kept(NodeStatus status) {
        if (status.keys().kept() > 0) {
            found.add(status.node().name() + " keeps " + status.keys().kept() + " keys for replicas that it could not"
                    + " reach; it brings them home when enough of those are back");
        }
    }

    private void fetching(NodeStatus status) {
        NodeStatus.Led led = status.led();
        if (led != null && led.fetching() > 0) {
            NodeStatus.Cluster cluster = status.cluster();
            boolean hasPaxos = cluster != null
                    && cluster.namespaces().stream().anyMatch(namespace -> "paxos".equals(namespace.protocol()));
            found.add(status.node().name() + " fetches rows of " + led.fetching()
                    + (led.fetching() == 1 ? " partition" : " partitions")
                    + (hasPaxos ? " from other replicas" : " from their leaders")
                    + "; until it has them, fewer nodes may fail");
        }
    }

    private void disk(NodeStatus status) {
        NodeStatus.Disk disk = status.disk();
        if (!disk.hasRoom()) {
            found.add(status.node().name() + " refuses writes: its disk has " + Texts.bytes(disk.freeBytes())
                    + " free, and keeps " + Texts.bytes(disk.reserveBytes()) + " in reserve");
        }
    }

    private void clock(NodeStatus status) {
        NodeStatus.Clock clock = status.clock();
        double lead = clock.leadSeconds();
        double guard = clock.guardSeconds();
        if (guard > 0 && Math.abs(lead) > guard * GUARD_SHARE) {
            found.add("the clock of " + status.node().name() + " runs " + Texts.seconds(Math.abs(lead))
                    + (lead > 0 ? " ahead of" : " behind") + " its peers'; from " + Texts.seconds(guard)
                    + " on it refuses writes");
        }
        Double unsure = clock.unsureSeconds();
        if (unsure != null) {
            found.add(status.node().name() + " finds clocks " + Texts.seconds(unsure)
                    + " apart and cannot tell which is right: keys that expire live that much longer");
        }
    }

    private void integrity(NodeStatus status) {
        NodeStatus.Integrity integrity = status.integrity();
        if (integrity != null && integrity.flaws() > 0) {
            found.add(status.node().name() + " has met rows that are not as they were written, " + integrity.flaws()
                    + " times since its start; murmur verify names them");
        }
        if (integrity != null && integrity.behindSeconds() > BEHIND_SECONDS) {
            found.add("other replicas have not fetched passive writes of "
                    + status.node().name() + " for " + Texts.span(integrity.behindSeconds())
                    + ": they are on its disk alone");
        }
    }

    private void databases(NodeStatus status) {
        NodeStatus.Databases databases = status.databases();
        if (databases != null && !databases.on() && !databases.refused().isEmpty()) {
            found.add(Texts.and(programs(databases.refused()))
                    + " selected numbered databases at " + status.node().name()
                    + ", which are off, and probably work in database 0; murmur databases says what to do");
        }
    }

    private void certificates(NodeStatus status) {
        NodeStatus.Certificates certificates = status.certificates();
        if (certificates != null) {
            Stream.concat(certificates.errors().stream(), certificates.warnings().stream())
                    .forEach(sentence -> found.add(status.node().name() + ": " + sentence));
        }
    }

    /// The latest programs by name and host, and how many more there are.
    private static List<String> programs(List<NodeStatus.RefusedProgram> refused) {
        List<String> names = new ArrayList<>();
        for (NodeStatus.RefusedProgram program : refused.subList(0, Math.min(refused.size(), PROGRAMS_MAX))) {
            names.add((program.client().isEmpty() ? "a program" : program.client()) + " at " + program.host());
        }
        if (refused.size() > PROGRAMS_MAX) {
            names.add(refused.size() - PROGRAMS_MAX + " more");
        }
        return names;
    }
}
