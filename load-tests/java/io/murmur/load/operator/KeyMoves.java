package io.murmur.load.operator;

import io.murmur.cluster.bootstrap.durable.SettingsText;
import io.murmur.cluster.namespace.KeyMove;
import io.murmur.load.target.MurmurFleet;
import io.murmur.server.http.status.PlanDocument;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.random.RandomGenerator;

/// Moves a namespace with its keys to another protocol and back, as `src/docs/operate/moving-keys.md` describes. The
/// clients keep working, and their ledgers allow no loss.
final class KeyMoves {

    private static final int WRITES = 5;
    private static final int INCIDENT_DELAY_MILLIS_MAX = 1_000;

    /// `restore-moment` leaves change feeds behind, and switches them on again when it needs them.
    private static final String[] COMMIT = {"plan", "commit", "--move-keys", "--drop", "feed"};

    /// The lines of the mover that the journal repeats.
    private static final String REPORTED = "(Copied|Switched|The copy begins|The pause|Clients|murmur:).*";

    private static final String ACTIVE = "protocol=active conditions=best-effort";
    private static final String PASSIVE = "protocol=passive conditions=best-effort";
    private static final String TOGETHER = "protocol=raft together=on";
    private static final String SPREAD = "protocol=raft together=off";
    private static final String PAXOS = "protocol=paxos changes=off";

    /// @param away settings under which all commands of the namespace's clients work
    private record Trip(Kind kind, String away, String home) {}

    private static final List<Trip> TRIPS = List.of(
            new Trip(Kind.ACTIVE, TOGETHER, ACTIVE),
            new Trip(Kind.ACTIVE, SPREAD, ACTIVE),
            new Trip(Kind.PASSIVE, TOGETHER, PASSIVE),
            new Trip(Kind.PAXOS, SPREAD, PAXOS),
            new Trip(Kind.TOGETHER, SPREAD, TOGETHER),
            new Trip(Kind.SPREAD, PAXOS, SPREAD));

    /// What happens while the keys are copied.
    private enum Incident {
        NONE,
        KILL_MOVER,
        KILL_NODE,
        ABORT
    }

    private final Cluster cluster;
    private final Inspection inspection;
    private final Plans plans;
    private final List<Trip> trips = new ArrayList<>();
    private final List<Incident> incidents = new ArrayList<>();

    KeyMoves(Cluster cluster, Inspection inspection, Plans plans) {
        this.cluster = cluster;
        this.inspection = inspection;
        this.plans = plans;
    }

    void moveAwayAndBack(RandomGenerator random) throws IOException {
        Trip trip = draw(trips, TRIPS, random);
        for (String settings : List.of(trip.away(), trip.home())) {
            Incident incident = draw(incidents, List.of(Incident.values()), random);
            List<Integer> nodes = cluster.shuffled(random);
            if (!move(trip.kind(), settings, incident, nodes, random.nextInt(INCIDENT_DELAY_MILLIS_MAX))) {
                var _ = move(trip.kind(), settings, Incident.NONE, nodes, 0);
            }
            inspection.checkApplications();
        }
    }

    /// Draws like [Schedule], so that a few steps cover all cases.
    private static <T> T draw(List<T> deck, List<T> all, RandomGenerator random) {
        if (deck.isEmpty()) {
            deck.addAll(all);
            Collections.shuffle(deck, random);
        }
        return deck.removeLast();
    }

    /// @param nodes the mover runs at the first of them, and an incident hits the last
    /// @return false if the move was aborted before its switch
    private boolean move(Kind kind, String settings, Incident incident, List<Integer> nodes, int delayMillis)
            throws IOException {
        int node = nodes.getFirst();
        String before = storageOf(kind, node);
        cluster.retryUntilSuccess(node, ("plan namespace " + kind.namespace() + " " + settings).split(" ", -1));
        Path log = cluster.fleet().logFile(node).resolveSibling("mover.log");
        Process mover = startMover(node, log);
        try {
            Process first = mover;
            cluster.await("the copy begins", () -> isCopying(node) || !first.isAlive() ? "" : outputIn(log));
            cluster.pass(delayMillis);
            switch (incident) {
                case NONE -> {}
                case KILL_MOVER -> {
                    cluster.say("kill -9 the mover");
                    var _ = mover.destroyForcibly().onExit().join();
                    mover = resume(node, log);
                }
                case KILL_NODE -> {
                    cluster.kill(nodes.getLast());
                    cluster.start(nodes.getLast());
                }
                // This comes too late if the mover has switched.
                case ABORT -> {
                    var _ = cluster.command(nodes.getLast(), "plan", "abort");
                }
            }
            Process last = mover;
            cluster.await("the mover ends", () -> last.isAlive() ? outputIn(log) : "");
        } finally {
            var _ = mover.destroyForcibly();
        }
        String output = Files.readString(log);
        cluster.say("the mover has ended with exit code " + mover.exitValue());
        output.lines().filter(line -> line.matches(REPORTED)).forEach(line -> cluster.say("  " + line));
        boolean hasSwitched = mover.exitValue() == 0;
        if (hasSwitched) {
            plans.watch(node, Cluster.REPLICAS);
        } else if (incident == Incident.ABORT) {
            cluster.await("the aborted plan ends", () -> plan(node).running() == null ? "" : "it still runs");
        } else {
            throw new IOException("murmur " + String.join(" ", COMMIT) + " has failed: " + output);
        }
        cluster.awaitReady(cluster.members());
        String expected = hasSwitched ? storageOf(settings) : before;
        for (int member : cluster.members()) {
            cluster.await(MurmurFleet.name(member) + " keeps " + kind.namespace() + " in " + expected, () -> {
                String found = storageOf(kind, member);
                return found.equals(expected) ? "" : "it uses " + found;
            });
        }
        inspection.awaitWrites(List.of(kind), WRITES);
        return hasSwitched;
    }

    private static String outputIn(Path log) throws IOException {
        return "its output is: " + Files.readString(log);
    }

    private Process startMover(int node, Path log) throws IOException {
        cluster.say("murmur " + String.join(" ", COMMIT) + " at " + MurmurFleet.name(node));
        return cluster.questions().begin(node, log, COMMIT);
    }

    /// Runs the killed mover again, or only watches the plan if the mover had switched.
    private Process resume(int node, Path log) throws IOException {
        // Clients must be served without a mover, even if it was killed in the pause.
        inspection.awaitWrites(Kind.all(), WRITES);
        PlanDocument.Move move = plan(node).move();
        return move != null && move.isRunning()
                ? startMover(node, log)
                : cluster.questions().begin(node, log, "plan", "watch");
    }

    private PlanDocument plan(int node) throws IOException {
        return cluster.questions().plan(node);
    }

    private boolean isCopying(int node) throws IOException {
        PlanDocument.Move move = plan(node).move();
        return move != null && (move.isIn(KeyMove.Phase.COPYING) || move.isIn(KeyMove.Phase.PAUSED));
    }

    private String storageOf(Kind kind, int node) throws IOException {
        Map<String, String> values = Objects.requireNonNull(
                SettingsText.parse(Objects.requireNonNull(plan(node).settings()))
                        .get(kind.namespace()));
        return storageOf("protocol=" + values.get("protocol") + " together=" + values.get("together"));
    }

    /// Returns those of the settings that decide how keys are stored.
    private static String storageOf(String settings) {
        return settings.equals(SPREAD) ? SPREAD : settings.substring(0, settings.indexOf(' '));
    }
}
