package io.murmur.capacity;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// The capacities of several nodes, with a simulated clock and a network that delays, reorders and loses messages.
/// A key belongs to the namespace that its name starts with.
final class TestNodes {

    static final int PARTITIONS = 32;
    static final long MIB = 1L << 20;
    private static final long LINK_MILLIS = 30;

    final class Node {
        final NodeId id;
        final NodeCapacities capacities;
        final IdleInquiries inquiries;
        boolean isUp = true;
        long tickDueMillis;

        Node(int index) {
            id = new NodeId(index + 1);
            long startMillis = nowMillis;
            capacities = new NodeCapacities(
                    random.nextLong(), PARTITIONS, useBytesMax, () -> nowMillis - startMillis, limits);
            inquiries = new IdleInquiries(capacities, () -> nowMillis - startMillis, random.nextLong());
        }

        void send(NodeId to, CapacityMessage message) {
            BytesWriter out = new BytesWriter(64);
            new CapacityFrame(message).writeTo(out);
            sentMessages++;
            if (random.nextDouble() >= lossRate) {
                long arrivalMillis = nowMillis + 1 + random.nextInt(delayMillisMax);
                var bytes = new BytesReader(out.toByteArray());
                network.add(new InFlight(
                        arrivalMillis,
                        to,
                        node -> node.receive(id, CapacityFrame.readFrom(bytes).content())));
            }
        }

        void sendLinked(NodeId to, LinkedReads reads) {
            BytesWriter out = new BytesWriter(64);
            reads.writeTo(out);
            assertEquals(regionOf(to) != regionOf(id), reads.hasCrossed());
            linkBytes += reads.hasCrossed() ? out.size() : 0;
            if (!losesLinkedReads && random.nextDouble() >= lossRate) {
                long arrivalMillis = nowMillis + (reads.hasCrossed() ? LINK_MILLIS : 1);
                var bytes = new BytesReader(out.toByteArray());
                network.add(new InFlight(
                        arrivalMillis, to, node -> node.capacities.receive(LinkedReads.readFrom(bytes), node::send)));
            }
        }

        void receive(NodeId from, CapacityMessage message) {
            switch (message) {
                case CapacityMessage.Sizes sizes -> capacities.receive(from, sizes);
                case CapacityMessage.Reads reads -> capacities.receive(reads);
                case CapacityMessage.Ages ages -> capacities.receive(from, ages);
                case CapacityMessage.IdleRequest request -> send(from, inquiries.answer(request));
                case CapacityMessage.IdleReply reply -> inquiries.receive(from, reply);
            }
        }

        void findIdleTime(Key key, Consumer<IdleTime> receiver) {
            inquiries.start(key, receiver, this::send);
        }
    }

    private record InFlight(long arrivalMillis, NodeId to, Consumer<Node> delivery) {}

    private final Random random;
    private final long useBytesMax;
    private final List<Node> nodes = new ArrayList<>();
    private final PriorityQueue<InFlight> network =
            new PriorityQueue<>(Comparator.comparingLong(InFlight::arrivalMillis));
    private Limits limits;

    long nowMillis;
    int delayMillisMax = 1;
    double lossRate;
    long sentMessages;

    /// The number of nodes in each linked region.
    int regionNodes = Integer.MAX_VALUE;

    boolean isCut;
    boolean losesLinkedReads;
    long linkBytes;

    TestNodes(int count, Limits limits) {
        this(count, limits, 1, 16 * MIB);
    }

    TestNodes(int count, Limits limits, long seed, long useBytesMax) {
        this.random = new Random(seed);
        this.limits = limits;
        this.useBytesMax = useBytesMax;
        IntStream.range(0, count).forEach(index -> nodes.add(new Node(index)));
    }

    /// Returns the limits of the namespaces `cache`, `jobs` and `default`, and of database 0.
    static Limits limits(SizeLimit cache, SizeLimit jobs, SizeLimit database) {
        List<SizeLimit> databases = new ArrayList<>(Collections.nCopies(Key.DATABASES, SizeLimit.NONE));
        databases.set(0, database);
        Map<Character, Integer> indexByLetter = Map.of('c', 1, 'j', 2);
        return new Limits(
                List.of(
                        new Limits.OfNamespace("default", 0, SizeLimit.NONE),
                        new Limits.OfNamespace("cache", 1, cache),
                        new Limits.OfNamespace("jobs", 2, jobs)),
                databases,
                key -> indexByLetter.getOrDefault((char) key.bytes()[key.nameOffset()], 0),
                TestNodes::partitionOf);
    }

    static Limits cacheOf(long bytesMax) {
        return limits(new SizeLimit(bytesMax, WhenFull.EVICT), SizeLimit.NONE, SizeLimit.NONE);
    }

    static int partitionOf(Key key) {
        return key.slot() % PARTITIONS;
    }

    Node node(int index) {
        return nodes.get(index);
    }

    NamespaceCapacity of(int index, String namespace) {
        return node(index).capacities.of(namespace);
    }

    void configure(Limits next) {
        limits = next;
        nodes.forEach(node -> node.capacities.configure(next));
    }

    void restart(int index) {
        nodes.set(index, new Node(index));
    }

    /// Advances the time, and runs the ticks and delivers the messages that are due.
    void run(long millis) {
        for (long end = nowMillis + millis; nowMillis < end; nowMillis++) {
            while (!network.isEmpty() && network.element().arrivalMillis() <= nowMillis) {
                InFlight message = network.remove();
                Node to = nodes.get((int) message.to().bits() - 1);
                if (to.isUp) {
                    message.delivery().accept(to);
                }
            }
            for (Node node : nodes) {
                if (node.isUp && node.tickDueMillis <= nowMillis) {
                    node.tickDueMillis = nowMillis
                            + node.capacities.tick(othersUp(node), gatewaysOf(node), node::send, node::sendLinked);
                    node.inquiries.tick();
                }
            }
        }
    }

    private int regionOf(NodeId node) {
        return (int) (node.bits() - 1) / regionNodes;
    }

    /// Returns the first node of a region that is up. Each partition starts the search at another node.
    Node gatewayOf(int region, int partition) {
        int offset = partition;
        while (!node(region * regionNodes + offset % regionNodes).isUp) {
            offset++;
        }
        return node(region * regionNodes + offset % regionNodes);
    }

    private Gateways gatewaysOf(Node self) {
        if (regionNodes >= nodes.size()) {
            return Gateways.NONE;
        }
        Map<String, Map<Integer, NodeId>> all = new TreeMap<>();
        for (int region = 0; region < nodes.size() / regionNodes; region++) {
            Map<Integer, NodeId> gateways = new TreeMap<>();
            for (int partition = 0; partition < PARTITIONS && (!isCut || region == regionOf(self.id)); partition++) {
                gateways.put(partition, gatewayOf(region, partition).id);
            }
            all.put(String.valueOf(region), gateways);
        }
        return new Gateways(self.id, Objects.requireNonNull(all.remove(String.valueOf(regionOf(self.id)))), all);
    }

    private List<NodeId> othersUp(Node self) {
        return nodes.stream()
                .filter(node -> node.isUp && !node.id.equals(self.id) && regionOf(node.id) == regionOf(self.id))
                .map(node -> node.id)
                .toList();
    }
}
