package io.murmur.load.operator;

import io.murmur.load.drill.AdminClient;
import io.murmur.load.target.Caller;
import io.murmur.load.target.MurmurFleet;
import io.murmur.server.http.status.NodeStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/// The checks that the drill runs between and during its steps. A failed check throws an [IOException].
final class Inspection {

    /// The number of unchanged pages that are read again at each checkpoint.
    private static final int OLD_PAGES = 50;

    private static final int LEASE_MILLIS = 500;

    private final Cluster cluster;
    private final Ledgers ledgers;
    private final Writers writers;
    private Ledgers.Moment agreed = Ledgers.BEGINNING;
    private int checkpoints;
    private int claims;
    private int leases;

    Inspection(Cluster cluster, Ledgers ledgers, Writers writers) {
        this.cluster = cluster;
        this.ledgers = ledgers;
        this.writers = writers;
    }

    /// Returns the time of the last checkpoint. All replicas had every write that was acknowledged before it.
    Ledgers.Moment agreed() {
        return agreed;
    }

    /// Waits until the cluster is healthy. Then reads all changed pages and some unchanged ones through every node.
    void checkpoint(RandomGenerator random) throws IOException {
        cluster.awaitReady(cluster.members());
        awaitService(cluster.members());
        writers.use(List.of());
        Ledgers.Moment now = ledgers.now();
        for (Kind kind : Kind.where(Kind::isSynchronous)) {
            read(kind, pagesToRead(kind, random), cluster.members());
        }
        checkApplications();
        cluster.retryUntilSuccess(cluster.shuffled(random).getFirst(), "verify");
        for (int node : cluster.members()) {
            cluster.await(MurmurFleet.name(node) + " reports that all members are healthy", () -> gapSeenBy(node));
        }
        // Reads in these namespaces may be stale, but not after `verify` has found all replicas equal.
        for (Kind kind : Kind.where(kind -> !kind.isSynchronous())) {
            read(kind, pagesToRead(kind, random), cluster.members());
        }
        claims++;
        awaitBoundedLogs();
        cluster.trustDisks();
        agreed = now;
        checkpoints++;
        writers.use(Kind.all());
    }

    /// Reads every page through every node. Called at the end of the drill, after a checkpoint.
    void readEverything() throws IOException {
        writers.use(List.of());
        cluster.retryUntilSuccess(Cluster.FOUNDER, "verify");
        for (Kind kind : Kind.all()) {
            read(kind, ledgers.of(kind).pagesChangedAfter(0), cluster.members());
        }
    }

    /// Waits until every member serves every application.
    void checkApplications() throws IOException {
        for (Application application : ledgers.applications()) {
            for (int node : cluster.members()) {
                cluster.await(
                        MurmurFleet.name(node) + " serves " + application.name(), () -> errorOf(application, node));
            }
        }
        cluster.supervise();
    }

    /// Resolves the two-phase transactions of a permanently lost node, if they block a bank. No other application has
    /// such transactions.
    void resolveTransactionsOf(int gone) throws IOException {
        for (Application application :
                ledgers.applications().stream().filter(Bank.class::isInstance).toList()) {
            cluster.await("no transaction blocks " + application.name(), () -> {
                String error = errorOf(application, Cluster.FOUNDER);
                if (!error.isEmpty()) {
                    cluster.command(Cluster.FOUNDER, "transactions", "--resolve", MurmurFleet.name(gone));
                }
                return error;
            });
        }
    }

    private String errorOf(Application application, int node) {
        try (Caller caller = application.callerAt(cluster.questions(), node)) {
            if (!caller.connect()) {
                return "no connection";
            }
            application.check(caller);
            return "";
        } catch (IOException failed) {
            ledgers.countError(failed);
            return failed.toString();
        }
    }

    private Set<Integer> pagesToRead(Kind kind, RandomGenerator random) {
        List<Integer> all = new ArrayList<>(ledgers.of(kind).pagesChangedAfter(0));
        Collections.shuffle(all, new SplittableRandom(random.nextLong()));
        Set<Integer> pages = new TreeSet<>(all.subList(0, Math.min(OLD_PAGES, all.size())));
        pages.addAll(ledgers.of(kind).pagesChangedAfter(agreed.of(kind)));
        return pages;
    }

    private void read(Kind kind, Collection<Integer> pages, List<Integer> nodes) throws IOException {
        for (int node : nodes) {
            try (Client client = new Client(cluster.fleet(), node, kind, ledgers)) {
                for (int page : pages) {
                    cluster.await(MurmurFleet.name(node) + " reads " + kind.namespace(), () -> client.read(page));
                }
            }
            readRows(cluster.fleet(), node, kind, System.nanoTime());
        }
        cluster.supervise();
    }

    /// Checks that the [RowCollections] of a namespace reflect all writes that were acknowledged before `beganNanos`.
    void readRows(MurmurFleet fleet, int node, Kind kind, long beganNanos) throws IOException {
        try (Caller caller = fleet.caller(node, Application.TIMEOUT_MILLIS)) {
            for (RowCollections collections : ledgers.rowCollections(kind)) {
                cluster.await(MurmurFleet.name(node) + " reads " + collections.name(), () -> {
                    var _ = caller.connect();
                    collections.read(
                            caller,
                            beganNanos,
                            "through " + MurmurFleet.name(node) + " at " + OperatorDrill.timeOfDay());
                    return "";
                });
            }
        }
    }

    /// Reads the latest writes through a node that may refuse to serve, but must not return wrong data.
    void readIfServed(int node) throws IOException {
        Kind.where(Kind::isSynchronous).parallelStream().forEach(kind -> readUntilRefused(node, kind));
        cluster.supervise();
    }

    private void readUntilRefused(int node, Kind kind) {
        try (Client client = new Client(cluster.fleet(), node, kind, ledgers)) {
            for (int page : ledgers.of(kind).pagesChangedAfter(agreed.of(kind))) {
                if (!client.read(page).isEmpty()) {
                    return;
                }
            }
        }
    }

    private String gapSeenBy(int node) throws IOException {
        NodeStatus status = cluster.questions().status(node);
        if (status.led() != null && status.led().fetching() > 0) {
            return "it fetches " + status.led().fetching() + " partitions";
        }
        return status.members().stream()
                .filter(member -> !member.reachable() || !member.answers())
                .map(member -> member.name() + " does not answer")
                .collect(Collectors.joining(", "));
    }

    /// Waits until each of these nodes acknowledges a write in every namespace.
    void awaitService(List<Integer> nodes) throws IOException {
        for (int node : nodes) {
            for (Kind kind : Kind.all()) {
                try (Client client = new Client(cluster.fleet(), node, kind, ledgers)) {
                    cluster.await(MurmurFleet.name(node) + " serves " + kind.namespace(), client::increment);
                }
            }
        }
    }

    /// Checks that these nodes serve, as a command has just reported. Allows a few retries, as any client would
    /// make.
    void requireService(String command, List<Integer> nodes) throws IOException {
        List<String> wrong = new ArrayList<>();
        for (int node : nodes) {
            for (Kind kind : Kind.all()) {
                String error = errorOfThreeWrites(node, kind);
                if (!error.isEmpty()) {
                    wrong.add(MurmurFleet.name(node) + " does not serve " + kind.namespace() + ": " + error);
                }
            }
        }
        require(command, wrong);
    }

    private String errorOfThreeWrites(int node, Kind kind) throws IOException {
        try (Client client = new Client(cluster.fleet(), node, kind, ledgers)) {
            String error = client.increment();
            for (int retry = 0; retry < 2 && !error.isEmpty(); retry++) {
                cluster.pass(1_000);
                error = client.increment();
            }
            return error;
        }
    }

    /// Waits until the writers have had `count` more writes acknowledged in each of these namespaces.
    void awaitWrites(List<Kind> kinds, int count) throws IOException {
        List<Long> before =
                kinds.stream().map(kind -> ledgers.of(kind).acknowledged()).toList();
        for (int index = 0; index < kinds.size(); index++) {
            Ledger ledger = ledgers.of(kinds.get(index));
            long goal = before.get(index) + count;
            cluster.await(
                    "clients write to " + kinds.get(index).namespace(),
                    () -> ledger.acknowledged() >= goal ? "" : goal - ledger.acknowledged() + " writes are missing");
        }
    }

    /// Waits until a key with a short time to live has expired in every namespace.
    void awaitExpiry(int node) throws IOException {
        AdminClient questions = cluster.questions();
        for (Kind kind : Kind.all()) {
            String key = kind.key("lease-" + leases++);
            cluster.await(key + " is set", () -> {
                String answer = questions.ask(node, "SET", key, "held", "PX", Integer.toString(LEASE_MILLIS));
                return answer.equals("OK") ? "" : answer;
            });
            cluster.await(key + " expires after " + LEASE_MILLIS + " ms", () -> {
                String left = questions.ask(node, "PTTL", key);
                return left.equals("-2") ? "" : "PTTL is " + left;
            });
            if (!kind.hasLog()) {
                awaitExpiryOfField(node, kind.key("lease-" + leases++));
            }
        }
    }

    private void awaitExpiryOfField(int node, String key) throws IOException {
        AdminClient questions = cluster.questions();
        cluster.await("the field of " + key + " is set", () -> {
            String answer =
                    questions.ask(node, "HSETEX", key, "PX", Integer.toString(LEASE_MILLIS), "FIELDS", "1", "f", "v");
            return answer.equals("1") ? "" : answer;
        });
        cluster.await(key + " ends with its only field", () -> {
            String answer = questions.ask(node, "EXISTS", key);
            return answer.equals("0") ? "" : "EXISTS replies " + answer;
        });
    }

    /// Waits until the logs of all members are within their limit. Sends no command, because that could wake an
    /// idle Raft group.
    void awaitBoundedLogs() throws IOException {
        for (int node : cluster.members()) {
            cluster.await(
                    "the logs stay bounded",
                    () -> String.join("; ", Claims.ofLogs(cluster.fleet().dataDirectory(node))));
        }
    }

    /// Counts a check of a command that exited with 0, and throws if the check found problems.
    ///
    /// @param wrong the findings that contradict the command
    void require(String command, List<String> wrong) throws IOException {
        claims++;
        if (!wrong.isEmpty()) {
            throw new IOException("murmur " + command + " ended with exit code 0, but " + String.join("; ", wrong));
        }
    }

    /// Returns a report line that says how much was checked.
    String summary() {
        return checkpoints + " checkpoints; " + cluster.commands() + " commands, the success of " + claims
                + " of them compared with the cluster";
    }
}
