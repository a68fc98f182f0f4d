package io.murmur.load.crowd;

import io.murmur.load.codec.RespCodec;
import io.murmur.load.generator.Generator;
import io.murmur.load.generator.Round;
import io.murmur.load.generator.RoundListener;
import io.murmur.load.generator.Tally;
import io.murmur.load.meter.Gauges;
import io.murmur.load.storage.Usage;
import io.murmur.load.target.Caller;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Pause;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Connects one [Crowd] after another to the first of three nodes, while regular clients read and write on all three.
/// The regular clients are also measured alone, before and after the crowds.
final class CrowdDrill {

    private static final int TIMEOUT_MILLIS = 5_000;
    private static final int POLL_MILLIS = 250;
    private static final int POLLS_MAX = 400;
    private static final int READ_PERCENT = 50;
    private static final long LEAD_MILLIS = 1_000;
    private static final long COMING_MILLIS = 10_000;
    private static final long FILL_MILLIS_MAX = 120_000;

    private final MurmurFleet fleet;
    private final CrowdPlan plan;
    private final Consumer<String> progress;
    private final List<CrowdImpact> impacts = new ArrayList<>();

    CrowdDrill(MurmurFleet fleet, CrowdPlan plan, Consumer<String> progress) {
        this.fleet = fleet;
        this.plan = plan;
        this.progress = progress;
    }

    /// Runs the whole test.
    ///
    /// @return the results of each phase
    List<CrowdImpact> run(List<CrowdBehaviour> manners) throws IOException, InterruptedException {
        for (int node = 0; node < fleet.size(); node++) {
            fleet.start(node);
        }
        prepare();
        load(0, FILL_MILLIS_MAX, Round.Purpose.FILL);
        // Warm up at full speed. Otherwise the JIT compilers would keep one of two cores busy for minutes.
        load(0, plan.warmUpMillis(), Round.Purpose.MEASURE);
        measureAlone("alone");
        for (CrowdBehaviour manner : manners) {
            if (manner == CrowdBehaviour.SUBSCRIBED) {
                measureWithSubscribers();
            } else {
                measureWithCrowd(manner);
            }
        }
        measureAlone("alone again");
        return impacts;
    }

    private void prepare() throws IOException {
        String large = "x".repeat(CrowdBehaviour.LARGE_BYTES);
        for (int node = 0; node < fleet.size(); node++) {
            for (int poll = 0; !isWritten(fleet.address(node), large); poll++) {
                if (poll > POLLS_MAX) {
                    throw new IOException("node " + node + " does not serve: " + fleet.logTail(node));
                }
                Pause.millis(POLL_MILLIS);
            }
        }
    }

    private static boolean isWritten(InetSocketAddress address, String value) {
        try (Caller caller = new Caller(address, TIMEOUT_MILLIS)) {
            return caller.connect() && caller.call("SET", CrowdBehaviour.LARGE_KEY, value) != null;
        } catch (IOException e) {
            return false;
        }
    }

    private void measureAlone(String what) throws IOException, InterruptedException {
        long cut = metric("murmur_redis_connections_cut_total");
        note(what, load(plan.perSecond(), plan.phaseMillis(), Round.Purpose.MEASURE), 0, 0, cut);
    }

    private void measureWithCrowd(CrowdBehaviour manner) throws IOException, InterruptedException {
        long cut = metric("murmur_redis_connections_cut_total");
        try (Crowd crowd = new Crowd(fleet.address(0), manner, manner.sizeOf(plan.crowd()))) {
            Tally others = load(plan.perSecond(), plan.phaseMillis(), Round.Purpose.MEASURE);
            if (manner == CrowdBehaviour.BLOCKED && crowd.received() > 0) {
                throw new IOException("clients that should be blocked got a reply");
            }
            note(manner.label(), others, crowd.connected(), crowd.refused(), cut);
        }
    }

    /// Measures with a crowd of subscribers. Their messages are published on another node.
    private void measureWithSubscribers() throws IOException, InterruptedException {
        long cut = metric("murmur_redis_connections_cut_total");
        int few = CrowdBehaviour.SLOW.sizeOf(plan.crowd());
        long briefMillis = Math.min(plan.phaseMillis(), COMING_MILLIS);
        try (Publisher _ = new Publisher(fleet.address(1));
                Crowd quick = new Crowd(fleet.address(0), CrowdBehaviour.SUBSCRIBED, plan.crowd() - few)) {
            note("subscribing", load(plan.perSecond(), briefMillis, Round.Purpose.MEASURE), quick.connected(), 0, cut);
            try (Crowd slow = new Crowd(fleet.address(0), CrowdBehaviour.SLOW, few)) {
                Tally others = load(plan.perSecond(), plan.phaseMillis(), Round.Purpose.MEASURE);
                note(
                        CrowdBehaviour.SUBSCRIBED.label(),
                        others,
                        slow.connected() + quick.connected(),
                        slow.refused() + quick.refused(),
                        cut);
            }
            progress.accept("The subscribers have read " + quick.received() + " bytes.");
            // The subscribers disconnect while the regular clients are being measured.
            var later = CompletableFuture.delayedExecutor(LEAD_MILLIS * 3 / 2, TimeUnit.MILLISECONDS);
            var left = CompletableFuture.runAsync(quick::close, later);
            Tally others = load(plan.perSecond(), briefMillis, Round.Purpose.MEASURE);
            left.join();
            note("leaving", others, 0, 0, cut);
        }
    }

    private void note(String what, Tally others, long come, long refused, long cutBefore) throws IOException {
        long open = metric("murmur_redis_connections");
        long cut = metric("murmur_redis_connections_cut_total") - cutBefore;
        impacts.add(new CrowdImpact(what, others, come, refused, open, cut, Usage.memoryMib(fleet.pid(0), "VmRSS")));
        progress.accept(impacts.getLast().line());
    }

    private long metric(String name) throws IOException {
        return Gauges.of(fleet.httpServer(0)).sum(name);
    }

    private Tally load(double perSecond, long millis, Round.Purpose aim) throws IOException, InterruptedException {
        boolean fills = aim == Round.Purpose.FILL;
        Round round = new Round(
                IntStream.range(0, fleet.size()).mapToObj(fleet::address).toList(),
                _ -> new RespCodec(plan.space(), 0, 0),
                plan.space(),
                1,
                plan.connections(),
                1,
                fills ? 0 : READ_PERCENT,
                perSecond,
                fills ? 0 : LEAD_MILLIS,
                millis,
                aim);
        return new Generator().run(round, RoundListener.NONE).tally();
    }
}
