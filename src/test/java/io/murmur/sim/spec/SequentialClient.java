package io.murmur.sim.spec;

import io.murmur.sim.ScriptedCluster;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Sends the commands of one key one after the other, and checks G11 for each.
final class SequentialClient {
    private final Findings findings;
    private final SplittableRandom random;
    private final TestedKey key;
    private final SequentialKey specification;
    private ScriptedCluster cluster;
    private Connection connection;
    private Verb.@Nullable Group lastWrite;

    /// @param first what the key shows before the first command
    SequentialClient(ScriptedCluster cluster, Connection connection, Findings findings, TestedKey key, View first) {
        this.cluster = cluster;
        this.connection = connection;
        this.findings = findings;
        this.random = cluster.world().stream();
        this.key = key;
        this.specification = new SequentialKey(first);
    }

    TestedKey key() {
        return key;
    }

    /// Sends further commands to another region.
    void moveTo(ScriptedCluster region, Connection next) {
        cluster = region;
        connection = next;
    }

    /// Sends a command, or sometimes a transaction.
    void write(int node) {
        write(
                node,
                Stream.generate(() -> key.draw(now(), _ -> true))
                        .limit(random.nextInt(10) == 0 ? random.nextInt(2, 4) : 1)
                        .toList());
    }

    /// Sends a command that sets an expiry time.
    void expire(int node) {
        write(node, List.of(key.draw(now(), Verb::hasTime)));
    }

    private void write(int node, List<Command> commands) {
        if (key.isRetired()) {
            return;
        }
        long startMillis = now();
        Command first = commands.getFirst();
        Connection.Route route =
                commands.size() > 1 ? Connection.Route.TRANSACTION : Connection.routeOf(first, random.nextInt(5) != 0);
        int executor = connection.executorOf(node, key.key(), first, route);
        boolean isOutdated = cluster.isAlive(executor) && cluster.isOutdated(executor, key.key());
        Connection.Answer answer = connection.write(node, key, commands, route);
        String remark = isOutdated ? " (n" + executor + " is outdated)" : "";
        key.log(startMillis, "n%d %s %s -> %s at %d%s".formatted(node, route, commands, answer, now(), remark));
        if (answer.isUnknown()) {
            findings.count("G11.unknown");
            key.retire();
        } else if (answer.replies() == null) {
            findings.count("G11.refused");
        } else {
            boolean mayBeFast = route == Connection.Route.PLAIN && first.verb() == Verb.DEL;
            boolean mayMiscount = isOutdated && cluster.shape().isLossy() && mayBeFast;
            Predicate<List<String>> isAllowed = expected -> expected.equals(answer.texts())
                    || (mayMiscount && countsRemoved(expected.getFirst(), answer.toString()));
            findings.check("G11", key, specification.write(commands, startMillis, now(), isAllowed));
            if (isOutdated && lastWrite != null) {
                findings.count("G11.outdated");
                findings.count(pairOf(lastWrite, first.verb().group()));
            }
            lastWrite = commands.getLast().verb().group();
        }
    }

    /// Returns the name under which it is counted that a replica executed `next` after it had missed `missed`.
    static String pairOf(Verb.Group missed, Verb.Group next) {
        return "missed." + missed + "." + next;
    }

    /// If an acknowledgement is lost or duplicated, a `DEL` at an outdated replica may count a removed key.
    private static boolean countsRemoved(String expected, String actual) {
        return expected.equals("0") && actual.equals("1");
    }

    /// Reads the key at any node.
    void read() {
        if (key.isRetired()) {
            return;
        }
        int node = random.nextInt(cluster.size());
        long startMillis = now();
        View view = connection.read(node, key);
        if (view == null) {
            findings.count("G11.failedReads");
        } else {
            key.log(startMillis, "n" + node + " reads " + view);
            findings.check("G11", key, specification.read(startMillis, now(), view));
        }
    }

    /// Reads the key in another region, which may lack the latest commands. Returns null if the read has failed.
    @Nullable
    View readCopy(Connection other) {
        long startMillis = now();
        View view = key.isRetired() ? null : other.read(random.nextInt(cluster.size()), key);
        if (view != null) {
            key.log(startMillis, "the other region reads " + view);
            findings.check("regions", key, specification.readCopy(startMillis, now(), view));
            findings.count(specification.showsLatest(startMillis, now(), view) ? "regions.current" : "regions.behind");
        }
        return view;
    }

    /// Records that the other region has all commands so far.
    void forgetEarlierStates() {
        specification.forgetEarlierStates();
    }

    private long now() {
        return cluster.world().wallMillis();
    }
}
