package io.murmur.load.regions;

import io.murmur.lab.Figures;
import io.murmur.lab.Leaders;
import io.murmur.lab.Network;
import io.murmur.lab.Prediction;
import io.murmur.lab.Testbed;
import io.murmur.lab.probe.History;
import io.murmur.lab.probe.Protocol;
import io.murmur.lab.probe.Recorded;
import io.murmur.tool.Parallel;
import io.murmur.tool.Pause;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Kills the node at the best site while clients at all sites are busy, and restarts it. Then it can add jitter to the
/// links, and count how often leaders move. One instance runs once.
final class FailoverDrill {

    private static final long WARM_UP_MILLIS = 10_000;
    private static final long CALM_MILLIS = 5_000;
    private static final long GAP_MILLIS = 1_000;
    private static final long POLL_MILLIS = 100;
    private static final long JITTER_POLL_MILLIS = 1_000;
    private static final long RETURN_TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(2);
    private static final double JITTER_PERCENT = 20;
    private static final double NANOS_PER_SECOND = 1e9;
    private static final List<GroupKind> KINDS = List.of(GroupKind.values());

    /// A row of the table of waits.
    ///
    /// @param victim what the period means for the clients of the killed node
    private record Phase(String title, Period period, Victim victim) {}

    private enum Victim {
        UP,
        DOWN,
        JUST_READY
    }

    private final Testbed testbed;
    private final Network network;
    private final int best;
    private final List<SiteClient> clients = new ArrayList<>();
    private final List<Phase> phases = new ArrayList<>();
    private final List<String> findings = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private volatile boolean isStopped;

    /// @param testbed a cluster that has been started
    FailoverDrill(Testbed testbed, int clientsPerSite) {
        this.testbed = testbed;
        this.network = testbed.network();
        this.best = new Prediction(network).bestLeaders().getFirst();
        for (GroupKind kind : KINDS) {
            for (int number = 0; number < clientsPerSite * network.size(); number++) {
                clients.add(new SiteClient(testbed, kind, number % network.size(), number));
            }
        }
    }

    void run(long downMillis, long jitterMillis) throws IOException, InterruptedException {
        ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
        try {
            List<Future<SiteClient>> running = clients.stream()
                    .map(client -> executor.submit(() -> {
                        client.run(() -> isStopped);
                        return client;
                    }))
                    .toList();
            warmUp();
            killAndRestart(downMillis);
            if (jitterMillis > 0) {
                watchUnderJitter(jitterMillis);
            }
            isStopped = true;
            var _ = Parallel.map(running, future -> {
                SiteClient client = Parallel.resultOf(future);
                client.readBack();
                return client;
            });
        } finally {
            executor.shutdownNow();
        }
        testbed.requireRunning();
        KINDS.forEach(this::checkHistory);
    }

    private void warmUp() throws IOException, InterruptedException {
        System.err.println("warming up");
        Pause.millis(WARM_UP_MILLIS);
        List<Protocol> namespaces = KINDS.stream().map(GroupKind::namespace).toList();
        if (!Leaders.awaitSettled(testbed, namespaces)) {
            throw new IOException("the leaders have not moved to " + siteName(best));
        }
        long fromNanos = System.nanoTime();
        Pause.millis(CALM_MILLIS);
        phases.add(new Phase("before", new Period(fromNanos, System.nanoTime()), Victim.UP));
        // Let the commands of this phase end, so that the kill interrupts none of them.
        Pause.millis(GAP_MILLIS);
    }

    private void killAndRestart(long downMillis) throws IOException, InterruptedException {
        System.err.println("killing the node in " + siteName(best));
        long killNanos = System.nanoTime();
        testbed.cluster().kill(best);
        Pause.millis(downMillis);
        for (GroupKind kind : KINDS) {
            String leaders = leadersSeenBy((best + 1) % network.size(), kind).stream()
                    .distinct()
                    .map(this::siteName)
                    .collect(Collectors.joining(", "));
            findings.add(kind.title() + ": led from " + leaders + " while " + siteName(best) + " was down.");
        }
        System.err.println("restarting it");
        long restartNanos = System.nanoTime();
        testbed.cluster().start(best);
        awaitBestReady();
        long readyNanos = System.nanoTime();
        findings.add("The node was ready " + seconds(readyNanos - restartNanos) + " after its restart.");
        Map<GroupKind, Long> backNanos = awaitLeadersBack();
        for (GroupKind kind : KINDS) {
            Long nanos = backNanos.get(kind);
            if (nanos == null) {
                violations.add(kind.title() + ": the leaders were not back two minutes after the node was ready.");
            } else {
                findings.add(kind.title() + ": all leaders were back " + seconds(nanos - restartNanos)
                        + " after the restart, and " + seconds(nanos - readyNanos) + " after the node was ready.");
            }
        }
        Pause.millis(CALM_MILLIS);
        phases.add(new Phase("killed", new Period(killNanos, restartNanos), Victim.DOWN));
        phases.add(new Phase("starting", new Period(restartNanos, readyNanos), Victim.DOWN));
        phases.add(new Phase("back", new Period(readyNanos, System.nanoTime()), Victim.JUST_READY));
    }

    private void awaitBestReady() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + RETURN_TIMEOUT_NANOS;
        while (!testbed.inspector().isReady(best)) {
            testbed.requireRunning();
            if (System.nanoTime() - deadline > 0) {
                throw new IOException("the node in " + siteName(best) + " has not become ready within two minutes");
            }
            Pause.millis(POLL_MILLIS);
        }
    }

    /// Returns, for each kind whose leaders have returned, when all nodes first agreed on that.
    private Map<GroupKind, Long> awaitLeadersBack() throws IOException, InterruptedException {
        Map<GroupKind, Long> backNanos = new EnumMap<>(GroupKind.class);
        long deadline = System.nanoTime() + RETURN_TIMEOUT_NANOS;
        while (backNanos.size() < KINDS.size() && System.nanoTime() - deadline < 0) {
            for (GroupKind kind : KINDS) {
                if (!backNanos.containsKey(kind) && isLedByBest(kind)) {
                    backNanos.put(kind, System.nanoTime());
                }
            }
            Pause.millis(POLL_MILLIS);
        }
        return backNanos;
    }

    private boolean isLedByBest(GroupKind kind) throws IOException {
        for (int node = 0; node < network.size(); node++) {
            if (!leadersSeenBy(node, kind).stream().allMatch(leader -> leader == best)) {
                return false;
            }
        }
        return true;
    }

    private List<Integer> leadersSeenBy(int node, GroupKind kind) throws IOException {
        return testbed.inspector().leaders(node, kind.namespace().displayName());
    }

    /// Counts every Raft election that is won, and every change of a proposer that any node shows when it is polled.
    private void watchUnderJitter(long millis) throws IOException, InterruptedException {
        System.err.println("adding jitter");
        long fromNanos = System.nanoTime();
        long electionsBefore = electionsWon();
        long epochBefore = testbed.inspector().plan(best).epoch();
        List<Integer> proposers = proposersSeenByAll();
        long proposerMoves = 0;
        network.withJitter(0, JITTER_PERCENT).applyTo(testbed.cluster().proxy());
        while (System.nanoTime() - fromNanos < TimeUnit.MILLISECONDS.toNanos(millis)) {
            Pause.millis(JITTER_POLL_MILLIS);
            List<Integer> previous = proposers;
            List<Integer> current = proposersSeenByAll();
            proposerMoves += IntStream.range(0, current.size())
                    .filter(index -> !current.get(index).equals(previous.get(index)))
                    .count();
            proposers = current;
        }
        long elections = electionsWon() - electionsBefore;
        long epochs = testbed.inspector().plan(best).epoch() - epochBefore;
        long untilNanos = System.nanoTime();
        phases.add(new Phase("jitter", new Period(fromNanos, untilNanos), Victim.UP));
        (elections + proposerMoves == 0 ? findings : violations)
                .add("In " + seconds(untilNanos - fromNanos) + " with a jitter of a fifth of the round trip: "
                        + elections + " moves of Raft leaders, " + proposerMoves + " moves of Paxos proposers, "
                        + epochs + " new epochs.");
    }

    private long electionsWon() throws IOException, InterruptedException {
        double sum = 0;
        for (int node = 0; node < network.size(); node++) {
            sum += testbed.inspector().metric(node, "murmur_raft_leader_changes_total");
        }
        return Math.round(sum);
    }

    private List<Integer> proposersSeenByAll() throws IOException {
        List<Integer> proposers = new ArrayList<>();
        for (int node = 0; node < network.size(); node++) {
            proposers.addAll(leadersSeenBy(node, GroupKind.PAXOS));
        }
        return proposers;
    }

    private void checkHistory(GroupKind kind) {
        List<Recorded> attempts = clients.stream()
                .filter(client -> client.kind() == kind)
                .flatMap(client -> client.attempts().stream())
                .toList();
        History history = new History(attempts);
        long acknowledged = attempts.stream()
                .filter(attempt -> attempt.isWrite() && attempt.isAcknowledged())
                .count();
        long missed = history.staleReads();
        long refusedButRead = history.refusedButRead();
        (missed + refusedButRead == 0 ? findings : violations)
                .add(kind.title() + ": " + acknowledged + " writes were acknowledged, " + missed
                        + " reads missed one, and " + refusedButRead + " refused writes took effect.");
    }

    private String siteName(int site) {
        return network.locations().get(site);
    }

    private static String seconds(long nanos) {
        return Figures.formatBrief(nanos / NANOS_PER_SECOND) + " s";
    }

    boolean isPassed() {
        return violations.isEmpty();
    }

    /// Returns the report in Markdown.
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add(LatencyTable.markdownRow(
                Stream.concat(Stream.of("median / longest wait in ms", "period"), network.locations().stream())
                        .toList()));
        lines.add("|---|---|" + "--:|".repeat(network.size()));
        for (GroupKind kind : KINDS) {
            for (Phase phase : phases) {
                Stream<String> cells = IntStream.range(0, network.size()).mapToObj(site -> cellOf(kind, phase, site));
                lines.add(LatencyTable.markdownRow(Stream.concat(Stream.of(kind.title(), phase.title()), cells)
                        .toList()));
            }
        }
        lines.add("");
        findings.forEach(finding -> lines.add("- " + finding));
        violations.forEach(violation -> lines.add("- **FAILED:** " + violation));
        return lines;
    }

    private String cellOf(GroupKind kind, Phase phase, int site) {
        Victim state = site == best ? phase.victim() : Victim.UP;
        List<SiteClient.Wait> waits = clients.stream()
                .filter(client -> client.kind() == kind && client.site() == site)
                .flatMap(client -> client.waits().stream())
                .toList();
        return state == Victim.DOWN ? "down" : phase.period().describe(waits, state == Victim.JUST_READY);
    }
}
