package io.murmur.load.faults;

import io.murmur.load.codec.KeySpace;
import io.murmur.load.codec.RespCodec;
import io.murmur.load.generator.Generator;
import io.murmur.load.generator.Round;
import io.murmur.load.generator.RoundListener;
import io.murmur.load.generator.Tally;
import io.murmur.load.target.Fleet;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/// Reads and writes at a fixed rate, in rounds of one second. It deletes nothing, so the number of keys is constant.
final class LightLoad implements Workload {

    private static final int CONNECTIONS = 8;
    private static final int KEYS = 5_000;
    private static final long FILL_MILLIS_MAX = 120_000;

    private final KeySpace space;
    private final double perSecond;
    private CompletableFuture<Tally> result = new CompletableFuture<>();
    private long seed;
    private volatile boolean running;

    LightLoad(int valueBytes, double perSecond) {
        this.space = new KeySpace(KEYS, valueBytes);
        this.perSecond = perSecond;
    }

    /// Writes each key once.
    void fill(Fleet nodes) throws IOException, InterruptedException {
        round(nodes, 0, 0, FILL_MILLIS_MAX, Round.Purpose.FILL);
    }

    @Override
    public void start(Fleet nodes) {
        running = true;
        result = CompletableFuture.supplyAsync(() -> work(nodes), Thread.ofPlatform()::start);
    }

    private Tally work(Fleet nodes) {
        Tally tally = new Tally();
        try {
            do {
                tally.add(round(nodes, 50, perSecond, 1_000, Round.Purpose.MEASURE));
            } while (running);
            return tally;
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException("the light load failed on a node that should have stayed up", e);
        }
    }

    private Tally round(Fleet nodes, int reads, double rate, long millis, Round.Purpose aim)
            throws IOException, InterruptedException {
        List<InetSocketAddress> addresses =
                IntStream.range(0, nodes.size()).mapToObj(nodes::address).toList();
        Round round = new Round(
                addresses, _ -> new RespCodec(space, 0, 0), space, 1, CONNECTIONS, 1, reads, rate, 0, millis, aim);
        return new Generator(++seed).run(round, RoundListener.NONE).tally();
    }

    @Override
    public void stop() {
        running = false;
        result.join();
    }

    /// Returns the results between the last start and stop.
    Tally tally() {
        return result.join();
    }
}
