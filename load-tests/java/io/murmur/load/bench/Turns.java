package io.murmur.load.bench;

import io.murmur.load.codec.Codec;
import io.murmur.load.codec.CommandCodec;
import io.murmur.load.codec.KeySpace;
import io.murmur.load.generator.Generator;
import io.murmur.load.generator.Round;
import io.murmur.load.generator.RoundListener;
import io.murmur.load.generator.Tally;
import io.murmur.load.meter.ClusterEffort;
import io.murmur.load.target.Target;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/// Runs load on several stores, one store at a time.
///
/// Every other round visits the stores in reverse order, so that a store does not always follow the same store.
public final class Turns {

    private static final long LEAD_MILLIS = 500;
    /// The time until an overload has reached the maximum number of requests in flight.
    private static final long FLOOD_LEAD_MILLIS = 2_000;
    private static final double FILL_SECONDS_MAX = 3_600;

    private final KeySpace space;
    private final double seconds;
    private final int threads;
    private final Consumer<String> progress;
    private final Generator generator;

    /// Measures one store at one step.
    public interface Visit<S> {
        void measure(S step, Target target, int round) throws IOException, InterruptedException;
    }

    /// @param seconds the measured time of a round
    /// @param threads the number of threads of the load generator
    public Turns(KeySpace space, double seconds, int threads, Consumer<String> progress) {
        this(space, seconds, threads, progress, new Generator());
    }

    Turns(KeySpace space, double seconds, int threads, Consumer<String> progress, Generator generator) {
        this.generator = generator;
        this.space = space;
        this.seconds = seconds;
        this.threads = threads;
        this.progress = progress;
    }

    /// Measures every store at every step, and repeats that for each round.
    public static <S> void each(int rounds, List<S> steps, List<Target> targets, Visit<S> visit)
            throws IOException, InterruptedException {
        for (int index = 0; index < rounds; index++) {
            List<Target> order = index % 2 == 0 ? targets : targets.reversed();
            for (S step : steps) {
                for (Target target : order) {
                    visit.measure(step, target, index + 1);
                }
            }
        }
    }

    /// Writes every key once, with the scenario's command if it has one.
    ///
    /// @param writes gives the number of connections, and the number of requests in flight on each
    public void fill(Target target, Scenario writes) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        Tally tally = generator
                .run(round(target, writes, FILL_SECONDS_MAX, Round.Purpose.FILL), RoundListener.NONE)
                .tally();
        double taken = (System.nanoTime() - startNanos) / 1e9;
        if (tally.done() < space.keys()) {
            throw new IOException(target.name() + " took " + tally.done() + " of " + space.keys() + " keys, refused "
                    + tally.refused() + refusalOf(tally) + ", left unanswered " + tally.unanswered());
        }
        progress.accept(String.format(
                Locale.ROOT,
                "%s: %,d keys in %.1f s (%,.0f/s)",
                target.name(),
                tally.done(),
                taken,
                tally.done() / taken));
    }

    /// Warms up a store: divides the time among several kinds of load and discards the results.
    public void warmUp(Target target, double warmUpSeconds, List<Scenario> scenarios)
            throws IOException, InterruptedException {
        for (Scenario scenario : scenarios) {
            if (warmUpSeconds > 0) {
                generator.run(
                        round(target, scenario, warmUpSeconds / scenarios.size(), Round.Purpose.MEASURE),
                        RoundListener.NONE);
            }
        }
        progress.accept(String.format(Locale.ROOT, "%s: warmed up for %.1f s", target.name(), warmUpSeconds));
    }

    /// Runs and measures one round.
    public Measurement measure(Target target, Scenario scenario, int number) throws IOException, InterruptedException {
        // Reading the counters of an overloaded server would disturb it.
        Meter meter = new Meter(target.pids(), scenario.flood() ? () -> ClusterEffort.UNKNOWN : target::effort);
        Generator.Outcome outcome = run(target, scenario, meter);
        Measurement measurement = Measurement.of(outcome.tally(), outcome.nanos(), meter);
        progress.accept(String.format(
                Locale.ROOT,
                "round %d: %-8s %-36s %,9.0f/s  p99 %7.2f ms  failed %d%s",
                number,
                target.name(),
                scenario.name(),
                measurement.perSecond(),
                measurement.p99Millis(),
                measurement.failures(),
                refusalOf(outcome.tally())));
        return measurement;
    }

    /// Runs one round that `watch` measures.
    public Generator.Outcome run(Target target, Scenario scenario, RoundListener watch)
            throws IOException, InterruptedException {
        return generator.run(
                round(target, scenario, seconds, scenario.flood() ? Round.Purpose.FLOOD : Round.Purpose.MEASURE),
                watch);
    }

    private static String refusalOf(Tally tally) {
        return tally.refusal().isEmpty() ? "" : " (first: " + tally.refusal() + ")";
    }

    private Round round(Target target, Scenario scenario, double time, Round.Purpose aim) {
        long leadMillis = scenario.flood() ? FLOOD_LEAD_MILLIS : LEAD_MILLIS;
        return new Round(
                target.addresses(),
                address -> aim == Round.Purpose.FILL && scenario.command().isEmpty()
                        ? target.fillingCodec(address, space)
                        : codecOf(scenario, target, address),
                space,
                Math.min(threads, scenario.connections()),
                scenario.connections(),
                scenario.depth(),
                scenario.readPercent(),
                scenario.perSecond(),
                aim == Round.Purpose.FILL ? 0 : leadMillis,
                (long) (time * 1000),
                aim);
    }

    private Codec codecOf(Scenario scenario, Target target, InetSocketAddress address) {
        if (!scenario.command().isEmpty()) {
            return new CommandCodec(scenario.command(), space);
        }
        return scenario.loose() ? target.looseCodec(address, space) : target.codec(address, space);
    }
}
