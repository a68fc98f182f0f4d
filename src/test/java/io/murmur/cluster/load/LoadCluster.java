package io.murmur.cluster.load;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.namespace.RefusedCommand;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Simulates the nodes a, b and c with their [LoadExchange]s. They serve 100, 200 and 400 reads per second.
public final class LoadCluster {

    public static final List<String> NAMES = List.of("a", "b", "c");

    private record Event(long millis, long order, Runnable action) {}

    private final Random random;
    private final List<Node> nodes = new ArrayList<>();
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::millis).thenComparingLong(Event::order));
    private long millis;
    private long eventCount;

    /// The share of messages that are lost. The same share is duplicated, and delayed by up to a minute.
    double faultShare;

    long sentBytes;

    /// A node. Its fields can be changed at any time.
    public final class Node {
        final String name;
        final NodeId id;
        final int perSecond;
        public String commit = "1234567";
        public long delayNanos = 800_000;
        long wallLeadMillis;
        List<RefusedCommand> refused = List.of();
        List<TunedSetting> tuned = List.of();
        boolean isCutOff;
        boolean isPaused;
        /// Whether the node runs a release that skips these messages.
        boolean isOld;

        private @Nullable LoadExchange exchange;
        private long startMillis;
        private long originNanos;

        private Node(int index) {
            name = NAMES.get(index);
            id = new NodeId(index);
            perSecond = 100 << index;
        }

        /// Starts a new process, whose counters begin at 0 and whose monotonic clock has another origin.
        public void start() {
            exchange = new LoadExchange(name);
            startMillis = millis;
            originNanos = random.nextLong() >> 8;
        }

        public void stop() {
            exchange = null;
        }

        public void watch() {
            Objects.requireNonNull(exchange).wantSamples(now());
        }

        public ClusterLoad load() {
            return Objects.requireNonNull(exchange).snapshot(now(), summary(), samples());
        }

        List<RefusedCommand> refusedAtOtherNodes() {
            return Objects.requireNonNull(exchange).refusedAtOtherNodes(now());
        }

        Map<String, List<TunedSetting>> tunedAtOtherNodes() {
            return Objects.requireNonNull(exchange).tunedAtOtherNodes(now());
        }

        boolean isUp() {
            return exchange != null;
        }

        private Now now() {
            return new Now(originNanos + millis * 1_000_000, 1_800_000_000_000L + millis + wallLeadMillis);
        }

        private NodeSummary summary() {
            return new NodeSummary("0.1.0", commit, 5, 0);
        }

        private Samples samples() {
            return new Samples(2_000, List.of(new Samples.Row("orders", false, tally(DelayScale.FINE, 2_000))));
        }

        private Tally tally(DelayScale scale, long periodMillis) {
            long count = perSecond * periodMillis / 1_000;
            return new Tally(
                    new TreeMap<>(Map.of(scale.bucketOf(delayNanos), count)),
                    0,
                    new Tally.Parts(count, count * delayNanos / 1_000, 0, 0));
        }

        private boolean reaches(Node other) {
            return isUp() && other.isUp() && !isCutOff && !other.isCutOff && !isPaused && !other.isPaused;
        }

        private void tick() {
            schedule(1_000 + random.nextInt(20), this::tick);
            LoadExchange running = exchange;
            if (running == null || isPaused || isOld) {
                return;
            }
            running.record(
                    now(),
                    nodes.size(),
                    () -> new RequestCounts(tally(DelayScale.COARSE, millis - startMillis), Tally.NONE));
            List<LoadExchange.Member> others = nodes.stream()
                    .filter(other -> !other.equals(this))
                    .map(other -> new LoadExchange.Member(other.id, other.name, reaches(other)))
                    .toList();
            running.tick(now(), others)
                    .forEach(due -> send(nodes.get((int) due.to().bits()), due.request()));
        }

        private void send(Node to, LoadMessage message) {
            LoadMessage decoded = overTheWire(message);
            // Frames are addressed to one process.
            LoadExchange target = to.exchange;
            int copies =
                    !reaches(to) || random.nextDouble() < faultShare ? 0 : random.nextDouble() < faultShare ? 2 : 1;
            for (int copy = 0; copy < copies; copy++) {
                schedule(random.nextInt(random.nextDouble() < faultShare ? 60_000 : 50), () -> {
                    if (target != null && target.equals(to.exchange) && !to.isOld && !to.isPaused) {
                        to.receive(target, this, decoded);
                    }
                });
            }
        }

        private void receive(LoadExchange running, Node from, LoadMessage message) {
            switch (message) {
                case LoadMessage.Request request -> {
                    Samples samples = request.wantsSamples() ? samples() : Samples.NONE;
                    if (!refused.isEmpty()) {
                        send(from, new LoadMessage.Refusals(request.sentMillis(), refused));
                    }
                    if (!tuned.isEmpty()) {
                        send(from, new LoadMessage.Tuning(request.sentMillis(), tuned));
                    }
                    send(from, running.answer(from.id, request, now(), summary(), samples));
                }
                case LoadMessage.Reply reply -> running.onReply(from.id, reply, now());
                case LoadMessage.Refusals refusals -> running.onRefusals(from.id, refusals);
                case LoadMessage.Tuning tuning -> running.onTuning(from.id, tuning);
                case LoadMessage.Restores _ -> throw new AssertionError("these nodes have no backups");
            }
        }
    }

    public LoadCluster(long seed) {
        random = new Random(seed);
        for (int index = 0; index < NAMES.size(); index++) {
            Node node = new Node(index);
            nodes.add(node);
            node.start();
            schedule(random.nextInt(900), node::tick);
        }
    }

    public Node node(String name) {
        return nodes.get(NAMES.indexOf(name));
    }

    List<Node> nodes() {
        return nodes;
    }

    public void run(int seconds) {
        long end = millis + seconds * 1_000L;
        while (events.element().millis() <= end) {
            Event next = events.remove();
            millis = next.millis();
            next.action().run();
        }
        millis = end;
    }

    private void schedule(long delayMillis, Runnable action) {
        events.add(new Event(millis + delayMillis, eventCount++, action));
    }

    private LoadMessage overTheWire(LoadMessage message) {
        BytesWriter out = new BytesWriter(0);
        switch (message) {
            case LoadMessage.Request request -> request.writeTo(out);
            case LoadMessage.Reply reply -> reply.writeTo(out);
            case LoadMessage.Refusals refusals -> refusals.writeTo(out);
            case LoadMessage.Tuning tuning -> tuning.writeTo(out);
            case LoadMessage.Restores restores -> restores.writeTo(out);
        }
        sentBytes += out.size();
        BytesReader in = new BytesReader(out.toByteArray());
        return switch (message) {
            case LoadMessage.Request _ -> LoadMessage.Request.readFrom(in);
            case LoadMessage.Reply _ -> LoadMessage.Reply.readFrom(in);
            case LoadMessage.Refusals _ -> LoadMessage.Refusals.readFrom(in);
            case LoadMessage.Tuning _ -> LoadMessage.Tuning.readFrom(in);
            case LoadMessage.Restores _ -> LoadMessage.Restores.readFrom(in);
        };
    }
}
