package io.murmur.load.backup;

import io.murmur.load.drill.Findings;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Ports;
import io.murmur.load.target.RespClient;
import io.murmur.tool.Pause;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.IntToDoubleFunction;

/// Measures moves of keys from `raft` to `active` and back, and compares them with their goals.
record MoveCost(Programs programs, Findings findings) {

    private static final List<String> TARGETS = List.of("active", "raft");
    private static final int WRITES_PER_SECOND = 1_000;
    private static final int WARM_UP_SECONDS = 40;

    /// Long enough to include the checkpoints and compactions that also happen during a move.
    private static final int BASELINE_SECONDS = 60;

    /// Clients go on for this long after a move, because their queue may still grow while the new protocol warms up.
    private static final int AFTERWARDS_SECONDS = 10;

    private static final int TIMEOUT_MILLIS = 120_000;

    private record Beside(Programs.Result result, SteadyWriters.Latencies clients) {}

    /// The times of a backup just before a move, and of its restore into a second cluster while the clients go on.
    private record Alternative(double backupSeconds, double restoreSeconds) {
        static final Alternative NONE = new Alternative(0, 0);
    }

    private record Move(Alternative alternative, SteadyWriters.Latencies before, Beside during) {}

    /// @param factor how many times as many keys the second cluster has, or 1 for no second cluster
    void measure(int keys, int factor) throws IOException, InterruptedException, ExecutionException {
        List<Move> moves = moveAndBack(keys, true);
        List<Double> times = new ArrayList<>();
        for (int i = 0; i < TARGETS.size(); i++) {
            double seconds = moves.get(i).alternative().backupSeconds() + restoreAlone(TARGETS.get(i));
            times.add(moves.get(i).during().result().seconds() / seconds);
        }
        List<Move> larger = factor == 1 ? List.of() : moveAndBack(keys * factor, false);
        findings.say("| | to active | to raft | required |");
        row("longest wait of a client, in seconds", 3, i -> longestWaitOf(moves.get(i)));
        if (!larger.isEmpty()) {
            row(
                    "the same with " + factor + " times the keys, as a ratio",
                    1.5,
                    i -> longestWaitOf(larger.get(i)) / longestWaitOf(moves.get(i)));
        }
        row("time against a backup and its restore", 1.2, i -> {
            Alternative alternative = moves.get(i).alternative();
            return moves.get(i).during().result().seconds()
                    / (alternative.backupSeconds() + alternative.restoreSeconds());
        });
        row("the same if the restore has the machine to itself", 1.2, times::get);
        row(
                "99th percentile against before",
                5,
                i -> moves.get(i).during().clients().p99Millis()
                        / moves.get(i).before().p99Millis());
        List<Move> largest = larger.isEmpty() ? moves : larger;
        row(
                "memory of a node against its setting",
                1,
                i -> (double) largest.get(i).during().result().nodeMebibytes() / Programs.NODE_MEBIBYTES);
    }

    private static double longestWaitOf(Move move) {
        return move.during().clients().maxMillis() / 1_000;
    }

    private void row(String name, double required, IntToDoubleFunction figure) {
        double toActive = figure.applyAsDouble(0);
        double toRaft = figure.applyAsDouble(1);
        findings.say(String.format(Locale.ROOT, "| %s | %.2f | %.2f | %.1f |", name, toActive, toRaft, required));
        if (Math.max(toActive, toRaft) > required) {
            findings.fault("this goal is missed: " + name);
        }
    }

    private List<Move> moveAndBack(int keys, boolean backsUp)
            throws IOException, InterruptedException, ExecutionException {
        List<Move> moves = new ArrayList<>();
        try (MurmurFleet fleet = programs.start("source-" + keys, "raft")) {
            programs.report(keys + " keys with redis-cli --pipe", programs.pipe(fleet, keys, 1, false));
            var writers = new SteadyWriters(fleet, keys, WRITES_PER_SECOND);
            for (String target : TARGETS) {
                if (!moves.isEmpty()) {
                    programs.report("deletion of the source", programs.murmur(fleet, "plan", "watch"));
                }
                writeFor(writers, WARM_UP_SECONDS);
                moves.add(move(fleet, writers, target, backsUp ? copy(fleet, writers, target) : Alternative.NONE));
                findings.say(writers.verify() + " written keys have their last values");
            }
            // The rows of the source would still be counted one by one, which takes long with many keys.
            if (backsUp) {
                programs.report("deletion of the source", programs.murmur(fleet, "plan", "watch"));
                try (RespClient client = new RespClient(Ports.loopback(programs.plainPortOf(fleet)), TIMEOUT_MILLIS)) {
                    client.expect(keys, "DBSIZE");
                }
            }
        }
        return moves;
    }

    private Alternative copy(MurmurFleet fleet, SteadyWriters writers, String target)
            throws IOException, InterruptedException, ExecutionException {
        Beside backup = beside(writers, "backup", 0, () -> programs.murmur(fleet, "backup", "--to", backupFor(target)));
        try (MurmurFleet second = programs.start("second-" + target, target)) {
            Beside restore = beside(writers, "restore into " + target, 0, () -> restore(second, target));
            return new Alternative(backup.result().seconds(), restore.result().seconds());
        }
    }

    private Move move(MurmurFleet fleet, SteadyWriters writers, String target, Alternative alternative)
            throws IOException, InterruptedException, ExecutionException {
        programs.murmur(fleet, "plan", "namespace", "default", "protocol=" + target);
        SteadyWriters.Latencies before = writeFor(writers, BASELINE_SECONDS);
        findings.say("clients before the move to " + target + ": " + before);
        Beside during = beside(
                writers,
                "move to " + target,
                AFTERWARDS_SECONDS,
                () -> programs.murmur(fleet, "plan", "commit", "--move-keys", "--no-watch"));
        during.result()
                .output()
                .lines()
                .filter(line -> line.matches("(Switched|Clients|Copied|The pause|The copy).*"))
                .forEach(findings::say);
        return new Move(alternative, before, during);
    }

    private static SteadyWriters.Latencies writeFor(SteadyWriters writers, int seconds)
            throws IOException, InterruptedException {
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        return writers.write(() -> System.nanoTime() - endNanos >= 0);
    }

    private Beside beside(SteadyWriters writers, String name, int secondsAfterwards, Callable<Programs.Result> program)
            throws IOException, InterruptedException, ExecutionException {
        FutureTask<Programs.Result> task = new FutureTask<>(() -> {
            Programs.Result result = program.call();
            Pause.millis(TimeUnit.SECONDS.toMillis(secondsAfterwards));
            return result;
        });
        Thread.ofPlatform().daemon().start(task);
        SteadyWriters.Latencies clients = writers.write(task::isDone);
        findings.say("clients during the " + name + ": " + clients);
        return new Beside(programs.report(name, task.get()), clients);
    }

    private String backupFor(String target) {
        return programs.data().resolve("backup-for-" + target).toString();
    }

    private Programs.Result restore(MurmurFleet fleet, String target) throws IOException, InterruptedException {
        return programs.murmur(fleet, "restore", "--from", backupFor(target));
    }

    private double restoreAlone(String target) throws IOException, InterruptedException {
        try (MurmurFleet fleet = programs.start("restored-" + target, target)) {
            return programs.report("restore into " + target + ", alone", restore(fleet, target))
                    .seconds();
        }
    }
}
