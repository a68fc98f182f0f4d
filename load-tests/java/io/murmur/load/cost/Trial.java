package io.murmur.load.cost;

import io.murmur.load.target.Pause;
import io.murmur.load.target.Quiet;
import io.murmur.load.target.Readiness;
import io.murmur.load.target.RespClient;
import io.murmur.load.target.Target;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// One run of an [Item] at one size: its connection to the leader, and the steps that it has measured.
final class Trial implements AutoCloseable {

    private static final int TIMEOUT_MILLIS = 120_000;
    private static final long IDLE_WINDOW_MILLIS = 500;
    private static final int IDLE_WINDOWS = 3;
    private static final int WARM_UP_PAIRS = 2_000;
    private static final double BUSY_CORES = 0.15;
    private static final double QUIET_SECONDS_MAX = 30;
    private static final int CLEAR_SECONDS = 120;

    /// Sends commands and checks their replies.
    interface Work {
        void run() throws IOException;
    }

    /// Sends the command with a given number and checks its reply.
    interface Repeated {
        void run(int number) throws IOException;
    }

    private final Target target;
    private final InetSocketAddress leader;
    private final Spent idle;
    private final int size;
    private final RespClient client;
    private final List<Step> steps = new ArrayList<>();

    /// @param idle the result of [#idle]
    Trial(Target target, Spent idle, int size) throws IOException {
        this.target = target;
        this.idle = idle;
        this.size = size;
        leader = target.primary();
        client = connect();
    }

    /// Sends the commands of the [SecondClient] until the nodes have JIT-compiled their code. Otherwise the cost of
    /// these commands would decrease during the run.
    static void warmUpSecondClient(Target target) throws IOException {
        try (RespClient client = new RespClient(target.primary(), TIMEOUT_MILLIS)) {
            for (int number = 0; number < WARM_UP_PAIRS; number++) {
                client.expect("OK", "SET", "warm-up", Integer.toString(number));
                client.expect(number, "GET", "warm-up");
            }
        }
    }

    /// Measures the nodes' resource use while only the second client runs. Takes the median, to exclude a garbage
    /// collection.
    static Spent idle(Target target) throws IOException, InterruptedException {
        Quiet.await(target.pids(), QUIET_SECONDS_MAX);
        SecondClient second = new SecondClient(target.primary(), TIMEOUT_MILLIS, false);
        List<Spent> windows = new ArrayList<>();
        for (int window = 0; window < IDLE_WINDOWS; window++) {
            Spent before = Spent.read(target.pids());
            Pause.millis(IDLE_WINDOW_MILLIS);
            windows.add(Spent.read(target.pids()).since(before));
        }
        second.stop();
        windows.sort(Comparator.comparingDouble(Spent::cpuSeconds));
        return windows.get(IDLE_WINDOWS / 2);
    }

    /// Deletes all keys. FLUSHALL may time out on many keys, and then continues when it is retried.
    static void clear(Target target) throws IOException {
        try (RespClient cleaner = new RespClient(target.primary(), TIMEOUT_MILLIS)) {
            Readiness.await("FLUSHALL", CLEAR_SECONDS, List.of(), () -> "OK".equals(cleaner.call("FLUSHALL")));
        }
    }

    int size() {
        return size;
    }

    RespClient client() {
        return client;
    }

    /// Opens another connection, which the caller closes.
    RespClient connect() throws IOException {
        return new RespClient(leader, TIMEOUT_MILLIS);
    }

    List<Step> steps() {
        return steps;
    }

    /// Waits until the nodes have finished their background work.
    ///
    /// @return false if they are still busy
    boolean awaitIdle() throws IOException {
        return Quiet.await(
                () -> (long) (Spent.read(target.pids()).cpuSeconds() * 1e6),
                idle.cpuSeconds() / idle.seconds() + BUSY_CORES,
                QUIET_SECONDS_MAX);
    }

    /// Measures work that grows with the size.
    void measure(String name, Work work) throws IOException, InterruptedException {
        measure(name, true, work);
    }

    /// Measures repetitions of a command whose work does not depend on the size.
    void repeat(String name, int times, Repeated command) throws IOException, InterruptedException {
        measure(times + " x " + name, false, () -> {
            for (int number = 0; number < times; number++) {
                command.run(number);
            }
        });
    }

    private void measure(String name, boolean growsWithSize, Work work) throws IOException, InterruptedException {
        SecondClient second = new SecondClient(leader, TIMEOUT_MILLIS, name.equals("FLUSHALL"));
        Spent spent;
        boolean isComplete;
        SecondClient.Seen seen;
        try {
            Spent before = Spent.read(target.pids());
            long startNanos = System.nanoTime();
            work.run();
            double seconds = (System.nanoTime() - startNanos) / 1e9;
            isComplete = awaitIdle();
            Spent all = Spent.read(target.pids()).since(before).above(idle);
            spent = new Spent(seconds, all.cpuSeconds(), all.diskBytes());
        } finally {
            seen = second.stop();
        }
        steps.add(new Step(name, growsWithSize, size, spent, isComplete, seen));
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}
