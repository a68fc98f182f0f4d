package io.murmur.load.delay;

import io.murmur.load.drill.Folders;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.MurmurTarget;
import io.murmur.load.target.Pause;
import io.murmur.load.target.RespClient;
import io.murmur.storage.faults.DiskFaults;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/// The command `load-tests/run delay-tracing`. It injects a delay into one stage after another, on three real nodes,
/// and checks the latency breakdown that `KV.DELAYS` reports.
///
/// It exits with 0 if every breakdown shows the delay in the right stage, and its total is within 2% of the latency
/// that the client measured.
public final class DelayCheck {

    private static final int ROUNDS = 7;
    private static final int DELAY_MILLIS = 300;
    private static final double DIFFERENCE_MAX = 0.02;
    /// The minimum fraction of a delay that must be reported in its stage. It is below 1 because the delay begins
    /// before the command arrives.
    private static final double FOUND_MIN = 0.8;
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final int SETTLE_MILLIS = 500;
    private static final String ACTIVE_KEY = "warm:0";
    private static final String RAFT_KEY = "raft:k";
    /// A pipeline that keeps a leader busy for longer than the delay.
    private static final List<List<String>> SCRIPTS =
            Collections.nCopies(32, List.of("EVAL", "for i = 1, 2000000 do end", "1", RAFT_KEY));

    /// Runs one command while one stage is delayed.
    private interface Slowed {
        ReportedTrace command(RespClient client) throws Exception;
    }

    private final MurmurTarget target;
    private final DiskFaults faults;
    private final Path data;
    private boolean allWell = true;

    private DelayCheck(MurmurTarget target, DiskFaults faults, Path data) {
        this.target = target;
        this.faults = faults;
        this.data = data;
    }

    /// Runs all cases.
    ///
    /// @param arguments the directory for the data, `target/delay-data` by default
    public static void main(String[] arguments) throws Exception {
        Path data = Path.of(arguments.length > 0 ? arguments[0] : "target/delay-data")
                .toAbsolutePath();
        Folders.renew(data);
        DiskFaults faults = new DiskFaults(data);
        MurmurFleet fleet = new MurmurFleet(
                Path.of("bin/murmur").toAbsolutePath(),
                data.resolve("murmur"),
                faults.environment(),
                "murmur.namespaces.raft.protocol = raft\n");
        boolean allWell;
        try (MurmurTarget target = new MurmurTarget(fleet)) {
            DelayCheck check = new DelayCheck(target, faults, data);
            check.run();
            allWell = check.allWell;
        }
        System.exit(allWell ? 0 : 1);
    }

    private void run() throws Exception {
        System.out.printf(
                Locale.ROOT,
                "%d rounds each, medians; delays of %d ms; times in ms%n%-34s %10s %10s %8s  %s%n",
                ROUNDS,
                DELAY_MILLIS,
                "slow place",
                "client",
                "account",
                "differ",
                "its share of the trace");
        try (RespClient client = new RespClient(address(0), TIMEOUT_MILLIS)) {
            for (int i = 0; i < 200; i++) {
                ReportedTrace.of(client, "SET", "warm:" + i, "v");
            }
            report(
                    "on the way to the other nodes",
                    "network",
                    client,
                    one -> withStopped(othersThan(0), one, ACTIVE_KEY));
            report("disks sync slowly", "processing", client, one -> withSlowSyncs(one, ACTIVE_KEY));
            report("disk busy with another's batch", "waiting", client, this::behindAnotherBatch);
            report("behind a write of its connection", "waiting", client, this::behindAnEarlierCommand);
        }
        runRaft(findLeader());
    }

    private int findLeader() throws IOException {
        try (RespClient client = new RespClient(address(0), TIMEOUT_MILLIS)) {
            for (int i = 0; i < 2_000; i++) {
                ReportedTrace.of(client, "SET", RAFT_KEY, "v");
            }
            String name = ReportedTrace.of(client, "SET", RAFT_KEY, "v").nodeOf("majority");
            return IntStream.range(0, target.pids().size())
                    .filter(node -> MurmurFleet.name(node).equals(name))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private void runRaft(int leader) throws Exception {
        List<Long> leaderAlone = List.of(target.pids().get(leader));
        try (RespClient near = new RespClient(address(leader), TIMEOUT_MILLIS);
                RespClient far = new RespClient(address(leader == 0 ? 1 : 0), TIMEOUT_MILLIS)) {
            report(
                    "raft: on the way to the followers",
                    "majority",
                    near,
                    one -> withStopped(othersThan(leader), one, RAFT_KEY));
            report("raft: on the way to the leader", "link", far, one -> withStopped(leaderAlone, one, RAFT_KEY));
            report("raft: disks sync slowly", "majority", near, one -> withSlowSyncs(one, RAFT_KEY));
            report("raft: leader syncs another's batch", "replica-queue", far, one -> behindSyncOf(leader, near, one));
            for (RespClient client : List.of(near, far)) {
                String place = "raft: long queue, " + (client.equals(near) ? "leader's node" : "other node");
                report(place, "replica-queue", client, one -> ReportedTrace.after(SCRIPTS, one, "SET", RAFT_KEY, "v"));
            }
        }
    }

    private List<Long> othersThan(int node) {
        List<Long> others = new ArrayList<>(target.pids());
        others.remove(node);
        return others;
    }

    /// Traces a read that arrives while the leader syncs another client's write.
    private ReportedTrace behindSyncOf(int leader, RespClient writer, RespClient reader) throws Exception {
        Thread waker = holdSyncs(data.resolve("murmur").resolve(MurmurFleet.name(leader)));
        writer.send("SET", RAFT_KEY, "v");
        Pause.millis(DELAY_MILLIS / 10);
        ReportedTrace trace = ReportedTrace.of(reader, "GET", RAFT_KEY);
        waker.join();
        var _ = writer.receive();
        return trace;
    }

    private InetSocketAddress address(int node) {
        return target.addresses().get(node);
    }

    private void report(String place, String part, RespClient client, Slowed slowed) throws Exception {
        List<ReportedTrace> all = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            Pause.millis(SETTLE_MILLIS);
            all.add(slowed.command(client));
        }
        all.sort(Comparator.comparingDouble(ReportedTrace::difference));
        ReportedTrace median = all.get(ROUNDS / 2);
        double found =
                all.stream().mapToDouble(trace -> shareOf(part, trace)).sorted().toArray()[ROUNDS / 2];
        boolean isWell = median.difference() <= DIFFERENCE_MAX && found >= FOUND_MIN;
        allWell &= isWell;
        System.out.printf(
                Locale.ROOT,
                "%-34s %10.1f %10.1f %7.2f%%  %s %.0f%%%s%n",
                place,
                median.measured() / 1e3,
                median.total() / 1e3,
                100 * median.difference(),
                part,
                100 * found,
                isWell ? "" : "  WRONG");
    }

    /// Returns the time of a stage, relative to the command's latency or to the delay, whichever is longer.
    private static double shareOf(String part, ReportedTrace trace) {
        return (double) trace.timeOf(part) / Math.max(trace.measured(), TimeUnit.MILLISECONDS.toMicros(DELAY_MILLIS));
    }

    /// Traces a command while the other nodes are paused. Requests to them wait in their socket buffers.
    private ReportedTrace withStopped(List<Long> others, RespClient client, String key) throws Exception {
        signal("-STOP", others);
        Thread waker = Thread.ofVirtual().start(() -> {
            Pause.millis(DELAY_MILLIS);
            signal("-CONT", others);
        });
        ReportedTrace trace = ReportedTrace.of(client, "SET", key, "v");
        waker.join();
        return trace;
    }

    /// Traces a command whose own batch has a slow sync.
    private ReportedTrace withSlowSyncs(RespClient client, String key) throws Exception {
        Thread waker = holdSyncs();
        ReportedTrace trace = ReportedTrace.of(client, "SET", key, "v");
        waker.join();
        return trace;
    }

    /// Traces a command that arrives while another client's write is being synced.
    private ReportedTrace behindAnotherBatch(RespClient client) throws Exception {
        Thread waker = holdSyncs();
        try (RespClient second = new RespClient(address(0), TIMEOUT_MILLIS)) {
            second.send("SET", "other", "v");
            Pause.millis(DELAY_MILLIS / 10);
            ReportedTrace trace = ReportedTrace.of(client, "SET", ACTIVE_KEY, "v");
            waker.join();
            var _ = second.receive();
            return trace;
        }
    }

    private ReportedTrace behindAnEarlierCommand(RespClient client) throws Exception {
        Thread waker = holdSyncs();
        client.send("SET", ACTIVE_KEY, "first");
        Pause.millis(DELAY_MILLIS / 10);
        ReportedTrace trace = ReportedTrace.behind(1, client, "SET", ACTIVE_KEY, "v");
        waker.join();
        return trace;
    }

    /// Blocks the syncs of all nodes until the delay is over.
    private Thread holdSyncs() throws IOException {
        return holdSyncs(data.resolve("murmur"));
    }

    private Thread holdSyncs(Path folder) throws IOException {
        faults.set("path=" + folder + " sync_hang=1");
        return Thread.ofVirtual().start(() -> {
            Pause.millis(DELAY_MILLIS);
            try {
                faults.clear();
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    private static void signal(String signal, List<Long> pids) {
        try {
            List<String> command = new ArrayList<>(List.of("kill", signal));
            pids.forEach(pid -> command.add(Long.toString(pid)));
            int exit = new ProcessBuilder(command).inheritIO().start().waitFor();
            if (exit != 0) {
                throw new IllegalStateException(command + " ended with " + exit);
            }
        } catch (IOException e) {
            throw new IllegalStateException(e);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
