package io.murmur.cli.status;

import io.murmur.cli.command.Texts;
import io.murmur.server.http.status.NodeStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// Describes the problems of a cluster in plain words, the worst first.
final class Warnings {

    /// Clock offsets above this share of the allowed offset lead to a warning.
    private static final double GUARD_SHARE = 0.5;

    /// Passive writes are normally fetched within milliseconds, and after a lost message within a second or so.
    private static final double BEHIND_SECONDS = 5;

    /// How many programs a sentence names.
    private static final int PROGRAMS_MAX = 3;

    private final ClusterPicture picture;
    private final List<String> found = new ArrayList<>();

    private Warnings(ClusterPicture picture) {
        this.picture = picture;
    }

    static List<String> of(ClusterPicture picture) {
        Warnings warnings = new Warnings(picture);
        warnings.look();
        return List.copyOf(warnings.found);
    }

    private void look() {
        for (ClusterPicture.Row row : picture.rows()) {
            if (row.status() == null) {
                String where =
                        row.address().isEmpty() || row.address().equals(row.name()) ? "" : " at " + row.address();
                found.add(row.name() + (row.isThere() ? " gives no status" : " does not answer") + where + ": "
                        + row.silence());
            } else if (!row.isReady()) {
                NodeStatus.Self node = row.status().node();
                found.add(row.name() + " is not ready, it is " + node.state() + ": " + node.detail());
            } else if (row.status().members().stream().anyMatch(member -> member.self() && !member.answers())) {
                found.add(row.name() + " applies writes, but neither acknowledges them nor answers reads from its own"
                        + " disk: " + row.status().node().detail());
            }
        }
        if (picture.partitionsWithLostReplica() > 0) {
            found.add(picture.partitionsWithLostReplica()
                    + " partitions lack the replica of a lost node; until it is made anew,"
                    + " fewer nodes may fail. murmur plan says what that waits for");
        }
        disagreement("the cluster they belong to", NodeStatus.Cluster::id);
        disagreement("the epoch of the partition map", cluster -> String.valueOf(cluster.placementEpoch()));

        picture.answered().forEach(this::overruled);
        picture.answered().forEach(this::partitions);
        for (NodeStatus viewer : picture.answered()) {
            picture.rows().forEach(seen -> blindness(viewer, seen));
        }
        blockedTransactions();
        picture.answered().forEach(this::kept);
        picture.answered().forEach(this::fetching);
        picture.answered().forEach(this::disk);
        picture.answered().forEach(this::clock);
        picture.answered().forEach(this::integrity);
        picture.answered().forEach(this::databases);
        picture.answered().forEach(this::certificates);
    }

    /// Every node hears of all blocked transactions, so their reports are merged and not added up.
    private void blockedTransactions() {
        Map<List<String>, NodeStatus.BlockedTransactions> merged = new LinkedHashMap<>();
        picture.answered().stream()
                .map(NodeStatus::blockedTransactions)
                .filter(Objects::nonNull)
                .flatMap(List::stream)
                .forEach(one -> merged.merge(List.of(one.coordinator(), one.namespace()), one, Warnings::worst));
        for (NodeStatus.BlockedTransactions blocked : merged.values()) {
            boolean isOne = blocked.count() == 1;
            found.add(blocked.count() + (isOne ? " transaction of " : " transactions of ") + blocked.coordinator()
                    + (isOne ? " is" : " are") + " blocked in namespace " + blocked.namespace()
                    + (isOne ? ", for " : ", the oldest for ") + Texts.span(blocked.oldestSeconds())
                    + "; start that node, or run murmur transactions --resolve " + blocked.coordinator());
        }
    }

    private static NodeStatus.BlockedTransactions worst(
            NodeStatus.BlockedTransactions one, NodeStatus.BlockedTransactions other) {
        return new NodeStatus.BlockedTransactions(
                one.coordinator(),
                one.namespace(),
                Math.max(one.count(), other.count()),
                Math.max(one.oldestSeconds(), other.oldestSeconds()));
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

    /// Reports different values of a setting. Nodes with the same value are named together.
    private void disagreement(String what, Function<NodeStatus.Cluster, String> value) {
        Map<String, List<String>> saying = new TreeMap<>();
        for (NodeStatus status : picture.answered()) {
            if (status.cluster() != null) {
                saying.computeIfAbsent(value.apply(status.cluster()), _ -> new ArrayList<>())
                        .add(status.node().name());
            }
        }
        if (saying.size() > 1) {
            List<String> sides = new ArrayList<>();
            saying.forEach((said, names) -> sides.add(and(names) + (names.size() == 1 ? " says " : " say ") + said));
            found.add("the nodes disagree about " + what + ": " + String.join(", ", sides));
        }
    }

    private void overruled(NodeStatus status) {
        NodeStatus.Cluster cluster = status.cluster();
        if (cluster != null && cluster.overruled() != null) {
            cluster.overruled().forEach(sentence -> found.add(status.node().name() + ": " + sentence));
        }
    }

    /// Partitions with too few reachable replicas. Skipped for a node that is not ready, which has a warning of its
    /// own.
    private void partitions(NodeStatus status) {
        NodeStatus.Cluster cluster = status.cluster();
        NodeStatus.Partitions partitions = status.partitions();
        if (cluster == null || partitions == null || !status.node().isReady()) {
            return;
        }
        for (NodeStatus.Namespace namespace : cluster.namespaces()) {
            String what = namespace.sloppy() ? "need other nodes in the place of replicas at " : "fail at ";
            String where = " of " + cluster.partitions() + " partitions " + what
                    + status.node().name() + " in namespace " + namespace.name() + ": it reaches fewer than ";
            int unwritable = partitions.withFewerThan(namespace.writeOwners());
            if (unwritable > 0) {
                found.add("writes to " + unwritable + where + "W=" + namespace.writeOwners() + " replicas");
            }
            int unreadable = partitions.withFewerThan(namespace.readOwners());
            if (unreadable > 0) {
                found.add("reads from " + unreadable + where + "R=" + namespace.readOwners() + " replicas");
            }
        }
    }

    /// Members that `viewer` cannot reach. Skipped for nodes that did not answer, which have a warning of their
    /// own.
    private void blindness(NodeStatus viewer, ClusterPicture.Row seen) {
        NodeStatus.Member sight = ClusterPicture.sight(viewer, seen);
        String name = viewer.node().name();
        if (seen.status() == null || (sight != null && (sight.self() || sight.reachable()))) {
            return;
        }
        found.add(
                sight == null
                        ? name + " does not know " + seen.name()
                        : name + " has not reached " + seen.name() + " for " + Texts.span(sight.forSeconds()));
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

    private void certificates(NodeStatus status) {
        NodeStatus.Certificates certificates = status.certificates();
        if (certificates != null) {
            Stream.concat(certificates.errors().stream(), certificates.warnings().stream())
                    .forEach(sentence -> found.add(status.node().name() + ": " + sentence));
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
            found.add(and(programs(databases.refused()))
                    + " selected numbered databases at " + status.node().name()
                    + ", which are off, and probably work in database 0; murmur databases says what to do");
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

    private static String and(List<String> names) {
        return names.size() == 1
                ? names.getFirst()
                : String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.getLast();
    }
}
