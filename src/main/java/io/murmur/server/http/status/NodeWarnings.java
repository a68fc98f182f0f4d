package io.murmur.server.http.status;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Turns the problems in the status documents of nodes into warnings for the operator. `murmur status` and the
/// dashboard show them.
public final class NodeWarnings {

    /// The fraction of the allowed clock offset above which a warning is given.
    private static final double CLOCK_WARNING_FRACTION = 0.5;

    /// The delay of `passive` writes above which a warning is given. Other replicas normally fetch a write within
    /// milliseconds, or within about a second if a message is lost.
    private static final double LAG_WARNING_SECONDS = 5;

    /// The maximum number of programs that one warning names.
    private static final int PROGRAMS_MAX = 3;

    private final List<String> messages = new ArrayList<>();

    private NodeWarnings() {}

    /// Returns the warnings for these nodes, grouped by kind of problem.
    public static List<String> of(List<NodeStatus> nodes) {
        NodeWarnings warnings = new NodeWarnings();
        nodes.forEach(warnings::checkHandoff);
        nodes.forEach(warnings::checkFetching);
        nodes.forEach(warnings::disk);
        nodes.forEach(warnings::tombstones);
        nodes.forEach(warnings::clock);
        nodes.forEach(warnings::integrity);
        nodes.forEach(warnings::databases);
        nodes.forEach(warnings::certificates);
        LinkStatus.combine(nodes).forEach(link -> warnings.messages.addAll(link.warnings()));
        return List.copyOf(warnings.messages);
    }

    /// Returns a warning that says which node the transactions are waiting for, and what to do.
    public static String of(NodeStatus.BlockedTransactions blocked) {
        boolean isSingular = blocked.count() == 1;
        return blocked.count() + (isSingular ? " transaction of " : " transactions of ") + blocked.coordinator()
                + (isSingular ? " is" : " are") + " blocked in namespace " + blocked.namespace()
                + (isSingular ? ", for " : ", the oldest for ") + Texts.duration(blocked.oldestSeconds())
                + "; start that node, or run murmur transactions --resolve " + blocked.coordinator();
    }

    /// Returns the warning that the last repair has left, if there is one.
    public static List<String> ofLastRepair(@Nullable SelfRepair selfRepair) {
        SelfRepair.Last last = selfRepair == null ? null : selfRepair.last();
        return Stream.ofNullable(last == null ? null : last.warning()).toList();
    }

    /// Returns a warning if the continuous backup has stopped or fallen behind.
    public static List<String> ofBackups(@Nullable Backups backups) {
        return backups == null ? List.of() : backups.warnings();
    }

    /// Returns a reminder for each directory that these nodes have set aside.
    public static List<String> ofSetAside(List<NodeStatus> nodes) {
        List<String> reminders = new ArrayList<>();
        for (NodeStatus status : nodes) {
            List<NodeStatus.SetAsideData> directories = Objects.requireNonNullElse(status.setAside(), List.of());
            directories.forEach(old -> reminders.add(status.node().name() + " keeps " + Texts.bytes(old.bytes())
                    + " from before it was declared lost; delete " + old.path() + " when you no longer need it. "
                    + FormedCluster.Lost.NEWER_DATA_ADVICE));
        }
        return reminders;
    }

    private void checkHandoff(NodeStatus status) {
        if (status.keys().kept() > 0) {
            messages.add(status.node().name() + " keeps " + status.keys().kept()
                    + " keys for replicas that it could not reach; it hands them off when enough of those"
                    + " replicas are reachable again");
        }
    }

    private void checkFetching(NodeStatus status) {
        // `led` is the JSON name of the section on `raft` and `paxos` partitions.
        NodeStatus.ConsensusPartitions consensus = status.led();
        if (consensus != null && consensus.fetching() > 0) {
            NodeStatus.Cluster cluster = status.cluster();
            boolean hasPaxos = cluster != null
                    && cluster.namespaces().stream().anyMatch(namespace -> "paxos".equals(namespace.protocol()));
            messages.add(status.node().name() + " fetches rows of " + consensus.fetching()
                    + (consensus.fetching() == 1 ? " partition" : " partitions")
                    + (hasPaxos ? " from other replicas" : " from their leaders")
                    + "; until it has them, the cluster tolerates fewer node failures");
        }
    }

    private void disk(NodeStatus status) {
        NodeStatus.Disk disk = status.disk();
        if (!disk.hasRoom()) {
            messages.add(status.node().name() + " refuses writes: its disk has " + Texts.bytes(disk.freeBytes())
                    + " free, and keeps " + Texts.bytes(disk.reserveBytes()) + " in reserve");
        }
    }

    private void tombstones(NodeStatus status) {
        Sizes sizes = status.sizes();
        SizeWarning warning =
                sizes == null ? null : SizeWarning.ofTombstones(status.node().name(), sizes);
        if (warning != null) {
            messages.add(warning.text());
        }
    }

    private void clock(NodeStatus status) {
        NodeStatus.Clock clock = status.clock();
        double leadSeconds = clock.leadSeconds();
        double guardSeconds = clock.guardSeconds();
        // The guard is the clock offset at which the node refuses writes.
        if (guardSeconds > 0 && Math.abs(leadSeconds) > guardSeconds * CLOCK_WARNING_FRACTION) {
            messages.add("the clock of " + status.node().name() + " runs " + Texts.seconds(Math.abs(leadSeconds))
                    + (leadSeconds > 0 ? " ahead of" : " behind") + " its peers'; it refuses writes at a difference of "
                    + Texts.seconds(guardSeconds));
        }
        Double unsureSeconds = clock.unsureSeconds();
        if (unsureSeconds != null) {
            messages.add(status.node().name() + " finds clocks " + Texts.seconds(unsureSeconds)
                    + " apart and cannot tell which is right: keys that expire live that much longer");
        }
    }

    private void integrity(NodeStatus status) {
        NodeStatus.Integrity integrity = status.integrity();
        if (integrity != null && integrity.flaws() > 0) {
            messages.add(status.node().name() + " has read corrupt rows " + integrity.flaws()
                    + " times since it started; murmur verify lists them");
        }
        ofPassiveLag(status).ifPresent(messages::add);
    }

    /// Returns a warning if other replicas lag behind the `passive` writes of a node.
    public static Optional<String> ofPassiveLag(NodeStatus status) {
        return Optional.ofNullable(status.integrity())
                .filter(integrity -> integrity.behindSeconds() > LAG_WARNING_SECONDS)
                .map(integrity -> "other replicas have not fetched passive writes of "
                        + status.node().name() + " for " + Texts.duration(integrity.behindSeconds())
                        + ": they are only on its disk");
    }

    private void databases(NodeStatus status) {
        NodeStatus.Databases databases = status.databases();
        if (databases != null && !databases.on() && !databases.refused().isEmpty()) {
            messages.add(Texts.joinWithAnd(describePrograms(databases.refused()))
                    + " selected numbered databases at " + status.node().name()
                    + ", which are not enabled, and probably use database 0; murmur databases says what to do");
        }
    }

    private void certificates(NodeStatus status) {
        NodeStatus.Certificates certificates = status.certificates();
        if (certificates != null) {
            Stream.concat(certificates.errors().stream(), certificates.warnings().stream())
                    .forEach(message -> messages.add(status.node().name() + ": " + message));
        }
    }

    /// Describes the most recent programs by name and host, followed by the number of further programs.
    private static List<String> describePrograms(List<NodeStatus.RefusedProgram> refused) {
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
