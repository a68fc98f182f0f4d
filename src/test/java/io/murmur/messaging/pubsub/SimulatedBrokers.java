package io.murmur.messaging.pubsub;

import io.murmur.leaderless.operation.message.BrokerFrame;
import io.murmur.machine.NodeId;
import io.murmur.resp.ByteSink;
import io.murmur.resp.RespVersion;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/// Runs brokers on one thread in virtual time. The simulated network loses, delays and duplicates frames.
final class SimulatedBrokers implements Loop {

    private static final long WAIT_MILLIS_MAX = 60_000;

    private record Task(long millis, long number, Runnable action) {}

    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::millis).thenComparingLong(Task::number));
    private final Random random;
    private final BrokerSettings settings;
    private final List<MemoryHost> hosts = new ArrayList<>();
    private final Broker[] brokers = new Broker[3];
    private final long[] boots = new long[3];
    private int silent = -1;
    private long millis;
    private long numbers;

    SimulatedBrokers(long seed, BrokerSettings settings) {
        this.random = new Random(seed);
        this.settings = settings;
        for (int node = 0; node < brokers.length; node++) {
            int from = node;
            hosts.add(new MemoryHost((to, frame) -> send(from, (int) to.bits(), frame)));
            start(node);
        }
        notice();
    }

    Broker at(int node) {
        return brokers[node];
    }

    /// Starts a new process for a node. The node knows no other node until [#notice] is called.
    void start(int node) {
        boots[node] = random.nextLong();
        brokers[node] = new Broker(settings, boots[node], this, hosts.get(node));
    }

    /// Drops all frames to and from the given node. Pass -1 to stop dropping them.
    void silence(int node) {
        silent = node;
    }

    /// Notifies each broker which other nodes are reachable.
    void notice() {
        for (int node = 0; node < brokers.length; node++) {
            for (int other = 0; other < brokers.length; other++) {
                if (node != other) {
                    brokers[node].updatePeer(new NodeId(other), boots[other], node != silent && other != silent);
                }
            }
        }
    }

    private void send(int from, int to, BrokerFrame frame) {
        int copies = from == silent || to == silent ? 0 : (random.nextInt(10) + 7) / 8;
        for (int i = 0; i < copies; i++) {
            schedule(() -> brokers[to].receive(new NodeId(from), frame), random.nextInt(10) == 0 ? 30 : 1);
        }
    }

    @Override
    public void schedule(Runnable task, long delayMillis) {
        tasks.add(new Task(millis + delayMillis, numbers++, task));
    }

    <T> T await(CompletionStage<T> work) {
        runUntil(work.toCompletableFuture()::isDone);
        return work.toCompletableFuture().join();
    }

    /// Runs until no broker has anything to do.
    void settle() {
        runUntil(tasks::isEmpty);
    }

    private void runUntil(BooleanSupplier isDone) {
        long end = millis + WAIT_MILLIS_MAX;
        while (!isDone.getAsBoolean()) {
            Task task = tasks.remove();
            millis = task.millis();
            if (millis > end) {
                throw new AssertionError("the brokers come to no end");
            }
            task.action().run();
        }
    }

    /// Subscribes a new client to a channel, and returns it after the subscription is confirmed.
    Client subscribe(int node, Topic channel) {
        Client client = new Client(brokers[node]);
        await(client.subscriber.subscribe(List.of(channel)));
        client.subscriber.confirm(List.of(), RespVersion.RESP2);
        return client;
    }

    /// A client connection that records the bytes sent to it.
    final class Client implements Subscriber.Outlet, ByteSink {
        final Subscriber subscriber;
        boolean reads = true;
        boolean isCut;
        private final ByteArrayOutputStream received = new ByteArrayOutputStream();

        private Client(Broker broker) {
            subscriber = broker.subscriber(this);
        }

        /// Returns the payloads received. A message has seven lines, and the last line is its payload.
        List<String> payloads() {
            List<String> lines =
                    received.toString(StandardCharsets.UTF_8).lines().toList();
            return IntStream.range(0, lines.size() / 7)
                    .mapToObj(at -> lines.get(7 * at + 6))
                    .toList();
        }

        @Override
        public Loop loop() {
            return SimulatedBrokers.this;
        }

        @Override
        public void writePushes() {
            Mailbox mailbox = subscriber.mailbox();
            while (reads && mailbox.written() < mailbox.writtenAfterReady()) {
                mailbox.writeTo(this, RespVersion.RESP2, mailbox.writtenAfterReady(), 1_000);
            }
        }

        @Override
        public void disconnect(String reason) {
            isCut = true;
            subscriber.close();
        }

        @Override
        public void put(int value) {
            received.write(value);
        }

        @Override
        public void put(byte[] bytes, int offset, int length) {
            received.write(bytes, offset, length);
        }
    }
}
