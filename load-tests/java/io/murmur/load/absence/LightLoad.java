package io.murmur.load.absence;

import io.murmur.load.codec.KeySpace;
import io.murmur.load.codec.RespCodec;
import io.murmur.load.generator.Generator;
import io.murmur.load.generator.Round;
import io.murmur.load.generator.RoundListener;
import io.murmur.load.generator.Tally;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A light, continuous load of reads and writes on the nodes that stay up. It is an open loop that runs in rounds of
/// one second. A phase always begins at the start of a round, so that no round belongs to two phases.
final class LightLoad implements AutoCloseable {

    private static final int CONNECTIONS = 8;
    private static final int READ_PERCENT = 50;
    private static final long ROUND_MILLIS = 1_000;
    private static final long FILL_MILLIS_MAX = 120_000;
    private static final long ENTER_SECONDS_MAX = 60;

    private final List<InetSocketAddress> addresses;
    private final KeySpace space;
    private final double perSecond;
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private final Map<Phase, Tally> tallies = new EnumMap<>(Phase.class);
    private final SynchronousQueue<Phase> upcoming = new SynchronousQueue<>();
    private volatile boolean running = true;
    private @Nullable Future<?> rounds;

    LightLoad(List<InetSocketAddress> addresses, long keys, int valueBytes, double perSecond) {
        this.addresses = List.copyOf(addresses);
        this.space = new KeySpace(keys, valueBytes);
        this.perSecond = perSecond;
        for (Phase each : Phase.values()) {
            tallies.put(each, new Tally());
        }
    }

    /// Writes each key of the load once, and then starts the load.
    void start() throws IOException, InterruptedException {
        new Generator().run(round(0, 0, FILL_MILLIS_MAX, Round.Purpose.FILL), RoundListener.NONE);
        rounds = thread.submit(() -> {
            Phase phase = Phase.WARM_UP;
            for (long seed = 1; running; seed++) {
                Phase next = upcoming.poll();
                phase = next == null ? phase : next;
                Tally tally = new Generator(seed)
                        .run(round(READ_PERCENT, perSecond, ROUND_MILLIS, Round.Purpose.MEASURE), RoundListener.NONE)
                        .tally();
                of(phase).add(tally);
            }
            return true;
        });
    }

    private Round round(int readPercent, double rate, long millis, Round.Purpose aim) {
        return new Round(
                addresses,
                _ -> new RespCodec(space, 0, 0),
                space,
                1,
                CONNECTIONS,
                1,
                readPercent,
                rate,
                0,
                millis,
                aim);
    }

    /// Begins the next phase, and returns when its first round starts.
    ///
    /// @throws IOException if the load has stopped running rounds
    void enter(Phase next) throws IOException {
        try {
            if (!upcoming.offer(next, ENTER_SECONDS_MAX, TimeUnit.SECONDS)) {
                throw new IOException("the light load has stopped");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }

    /// Stops the load.
    ///
    /// @return the results of each phase
    /// @throws IOException if a connection broke, although its node should have stayed up
    Map<Phase, Tally> stop() throws IOException {
        running = false;
        try {
            if (rounds != null) {
                rounds.get();
            }
            return tallies;
        } catch (ExecutionException | InterruptedException e) {
            throw new IOException("the light load failed: " + e.getCause(), e);
        } finally {
            close();
        }
    }

    private Tally of(Phase which) {
        return Objects.requireNonNull(tallies.get(which));
    }

    @Override
    public void close() {
        running = false;
        thread.close();
    }
}
