package io.murmur.load.bench;

import io.murmur.load.codec.CheckedValues;
import io.murmur.load.codec.KeySpace;
import io.murmur.load.generator.Generator;
import io.murmur.load.generator.Round;
import io.murmur.load.generator.RoundListener;
import io.murmur.load.target.Target;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;

/// Loads, reads and writes more keys than a store's caches hold, at its leader or primary. Every read checks that the
/// value is intact and belongs to its key.
public final class CheckedKeys {

    private static final long LEAD_MILLIS = 500;

    private final KeySpace space;
    private final int connections;
    private final SplittableRandom seeds;

    /// @param connections the number of connections, each with one request in flight
    public CheckedKeys(long keys, int connections) {
        this(keys, CheckedValues.VALUE_BYTES, connections);
    }

    public CheckedKeys(long keys, int valueBytes, int connections) {
        this.connections = connections;
        space = new KeySpace(keys, valueBytes);
        seeds = new SplittableRandom(keys);
    }

    /// Writes the keys, starting at `from`.
    ///
    /// @return a report line with the rate and the number of retries
    public String load(Target target, long from, Consumer<String> progress) throws IOException {
        return new Loader(target, space).load(from, progress);
    }

    /// Runs one round.
    ///
    /// @param choice maps a uniformly random key to the key that is sent
    public Generator.Outcome run(
            Target target, LongUnaryOperator choice, int readPercent, double seconds, RoundListener watch)
            throws IOException, InterruptedException {
        Round round = new Round(
                List.of(target.primary()),
                _ -> new CheckedValues(space, choice),
                space,
                1,
                connections,
                1,
                readPercent,
                0,
                LEAD_MILLIS,
                Math.max(1, (long) (seconds * 1_000)),
                Round.Purpose.MEASURE);
        // With the same seed, a round would find the keys of the previous one in the caches.
        return new Generator(seeds.nextLong()).run(round, watch);
    }
}
