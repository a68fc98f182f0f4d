package io.murmur.actor.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.murmur.actor.FrameStatistics;
import io.murmur.actor.Inbox;
import io.murmur.actor.LocalActors;
import io.murmur.actor.LocalIdentity;
import io.murmur.actor.NodeClock;
import io.murmur.actor.Outbox;
import io.murmur.actor.PeerDirectory;
import io.murmur.capacity.Capacities;
import io.murmur.cluster.features.CommonFeatures;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.leaderless.execution.TestRunners;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.leaderless.replica.LaneDecider;
import io.murmur.leaderless.replica.ReplicaLimits;
import io.murmur.leaderless.replica.message.Deadline;
import io.murmur.leaderless.replica.message.KeyCounts;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.replica.message.RunRequest;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.storage.DataDirectories;
import io.murmur.storage.DataDirectory;
import io.murmur.storage.JournalStore;
import io.murmur.storage.RowWriter;
import io.murmur.storage.StorableEvent;
import io.murmur.transport.wire.FrameLimits;
import io.murmur.transport.wire.Timing;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Readers wait while the coordinators still have earlier objects to process, and skip partitions that cannot match.
final class ReaderActorTest {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Key KEY = Key.of("k");
    private static final ReplicaReply HELD = new ReplicaReply.Held(1, StoredObject.ABSENT);

    private final ActorTestKit kit = ActorTestKit.create();
    private final TestProbe<Arrival> arrivals = kit.createTestProbe();
    private final AtomicLong nanos = new AtomicLong();

    @TempDir
    Path folder;

    @AfterEach
    void shutDown() {
        kit.shutdownTestKit();
    }

    /// A message that reached the coordinators, and whether they were still behind at that time.
    private record Arrival(Message message, boolean behind) {}

    /// Coordinators that are behind after each arrival, until a reader has checked this `checks` times.
    private final class BusyCoordinators implements LocalActors {
        private final int checks;
        private int checksLeft;

        private BusyCoordinators(int checks) {
            this.checks = checks;
            this.checksLeft = checks;
        }

        @Override
        public boolean isBehind() {
            checksLeft--;
            return checksLeft > 0;
        }

        @Override
        public boolean deliver(NodeId from, Message message, Timing timing) {
            arrivals.getRef().tell(new Arrival(message, checksLeft > 0));
            checksLeft = checks;
            return true;
        }
    }

    /// Stores an object under [#KEY].
    private record Stored(StoredObject object) implements StorableEvent {

        @Override
        public int recordTag() {
            return 1;
        }

        @Override
        public byte[] record() {
            return new byte[0];
        }

        @Override
        public void writeRows(RowWriter rows) {
            rows.putObject(0, KEY, object.encoded(), new byte[0]);
        }

        @Override
        public boolean requiresSync() {
            return true;
        }
    }

    private void store(int bytes) throws Exception {
        try (DataDirectory dataDirectory = new DataDirectories().opened(folder)) {
            store(dataDirectory, 1, bytes);
        }
    }

    private static void store(DataDirectory dataDirectory, int number, int bytes) {
        Dot dot = new Dot(dataDirectory.identity().actor(), number);
        Sibling sibling = new Sibling(dot, 1, new OperationId(1, 1), Value.of("x".repeat(bytes)));
        JournalStore.Append append = new JournalStore(dataDirectory).append("lane");
        append.add(number, new Stored(StoredObject.of(VersionVector.of(dot), List.of(sibling))));
        append.submit().join();
    }

    /// Returns the replies to two reads of [#KEY] that wait in the inbox together.
    ///
    /// @param stepMillis how far the clock advances with each reading
    private List<Arrival> readTwice(int checksBehind, int stepMillis) throws Exception {
        NodeClock clock =
                () -> new Now(nanos.getAndAdd(Duration.ofMillis(stepMillis).toNanos()), 0);
        try (DataDirectory dataDirectory = new DataDirectories().opened(folder)) {
            NodeId self = dataDirectory.identity().node();
            Inbox<ReaderActor.Command> inbox = new Inbox<>(2);
            var request = new ReplicaRequest.Read(new Routing(1, 0, 1), KEY, 0);
            inbox.offer(new ReaderActor.Command.ReadRequest(self, request, Deadline.NEVER, 0));
            inbox.offer(new ReaderActor.Command.ReadRequest(self, request, Deadline.NEVER, 0));
            var ways = ways(self, clock, checksBehind);
            var reader = kit.spawn(ReaderActor.create(supplies(dataDirectory, clock, ways), inbox));
            List<Arrival> received = arrivals.receiveSeveralMessages(2, PATIENCE);
            kit.stop(reader);
            return received;
        }
    }

    private Outbox.Routes ways(NodeId self, NodeClock clock, int checksBehind) {
        return ways(self, clock, new BusyCoordinators(checksBehind));
    }

    static Outbox.Routes ways(NodeId self, NodeClock clock, LocalActors coordinators) {
        return new Outbox.Routes(
                new LocalIdentity(new Peer(self, 1, 1), clock),
                coordinators,
                new PeerDirectory(),
                (_, _) -> {},
                new FrameStatistics());
    }

    static ReplicaDependencies supplies(DataDirectory dataDirectory, NodeClock clock, Outbox.Routes ways) {
        NodeId self = dataDirectory.identity().actor().node();
        ClusterState cluster = TestCluster.of(self, TestCluster.map(1, List.of(self)), _ -> true);
        return new ReplicaDependencies(
                dataDirectory.identity().actor(),
                dataDirectory,
                new LaneDecider(
                        new Namespaces(TestNamespace.active("default", 1, 1), List.of()),
                        ReplicaLimits.DEFAULT,
                        Safeguards.ALL),
                () -> TestRunners.create(Safeguards.ALL),
                CommonFeatures.ALL,
                () -> cluster,
                ReplicaLimits.DEFAULT,
                new ReplicaGate(() -> true, () -> true, () -> false),
                new ReplicaStatistics(1),
                Capacities.UNLIMITED,
                _ -> {},
                clock,
                ways,
                FrameLimits.DEFAULT,
                new ReplicaDependencies.Stops(_ -> {}, _ -> {}));
    }

    @Test
    void waitsOnceForSmallObjectsWhileCoordinatorsAreBehind() throws Exception {
        assertEquals(List.of(new Arrival(HELD, false), new Arrival(HELD, true)), readTwice(10, 0));
    }

    @Test
    void waitsAgainAfterALargeObject() throws Exception {
        store(5 << 20);
        assertEquals(
                List.of(false, false),
                readTwice(10, 0).stream().map(Arrival::behind).toList());
    }

    /// The key changes after the first reply. Only the last request has arrived after the first read.
    @Test
    void sharesALargeObjectOnlyWithRequestsThatArrivedBeforeItWasRead() throws Exception {
        NodeClock clock = () -> new Now(10, 0);
        try (DataDirectory dataDirectory = new DataDirectories().opened(folder)) {
            store(dataDirectory, 1, 100_000);
            NodeId self = dataDirectory.identity().node();
            Inbox<ReaderActor.Command> inbox = new Inbox<>(3);
            var request = new ReplicaRequest.Read(new Routing(1, 0, 1), KEY, Integer.MAX_VALUE);
            for (long arrivedNanos = 8; arrivedNanos <= 10; arrivedNanos++) {
                inbox.offer(new ReaderActor.Command.ReadRequest(self, request, Deadline.NEVER, arrivedNanos));
            }
            TestProbe<Integer> lengths = kit.createTestProbe();
            AtomicInteger writes = new AtomicInteger(1);
            LocalActors coordinators = (_, reply, _) -> {
                store(dataDirectory, writes.incrementAndGet(), 200_000);
                lengths.getRef().tell(((ReplicaReply.Held) reply).object().valueBytes());
                return true;
            };
            var reader = kit.spawn(
                    ReaderActor.create(supplies(dataDirectory, clock, ways(self, clock, coordinators)), inbox));

            assertEquals(List.of(100_000, 100_000, 200_000), lengths.receiveSeveralMessages(3, PATIENCE));
            kit.stop(reader);
        }
    }

    @Test
    void readsAfterALimitedWaitForBusyCoordinators() throws Exception {
        assertEquals(new Arrival(HELD, true), readTwice(1_000, 100).getFirst());
    }

    /// The stored index row cannot be decoded, so the reply shows whether the partition was read.
    @Test
    void listsAPartitionOnlyForADatabaseThatHasKeysInIt() throws Exception {
        store(1);

        assertInstanceOf(ReplicaReply.RowsListed.class, list(0, new KeyCounts(List.of(0L, 9L))));
        assertInstanceOf(ReplicaReply.RowsListed.class, list(1, KeyCounts.of(9)));
        assertInstanceOf(ReplicaReply.Refused.class, list(0, KeyCounts.of(9)));
    }

    private Message list(int database, KeyCounts keys) throws Exception {
        try (DataDirectory dataDirectory = new DataDirectories().opened(folder)) {
            NodeId self = dataDirectory.identity().node();
            ReplicaDependencies supplies = supplies(dataDirectory, NodeClock.SYSTEM, ways(self, NodeClock.SYSTEM, 0));
            supplies.statistics().livingKeys(0, keys);
            Inbox<ReaderActor.Command> inbox = new Inbox<>(1);
            var request = new ReplicaRequest.ListRows(new Routing(1, 0, 1), 0, 10, 0, database);
            inbox.offer(new ReaderActor.Command.ReadRequest(self, request, Deadline.NEVER, 0));
            var reader = kit.spawn(ReaderActor.create(supplies, inbox));
            Message reply = arrivals.receiveMessage(PATIENCE).message();
            kit.stop(reader);
            return reply;
        }
    }

    @Test
    void answersReadsAndComparisonsOfAMissingKeyWithinTheirRun() throws Exception {
        try (DataDirectory dataDirectory = new DataDirectories().opened(folder)) {
            store(dataDirectory, 1, 100);
            Key missing = Key.of("missing");
            long absent = ObjectDigest.ABSENT.content();
            var reads = new RunRequest.CachedReads(
                    List.of(new ReplicaRequest.Read(new Routing(1, 0, 1), missing, Integer.MAX_VALUE)));
            var comparisons = new RunRequest.Comparisons(List.of(
                    new ReplicaRequest.Compare(new Routing(1, 0, 1), missing, 1_000, absent),
                    new ReplicaRequest.Compare(new Routing(2, 0, 1), KEY, 1_000, absent)));

            assertEquals(List.of(HELD), repliesWithin(reads, dataDirectory));
            assertEquals(List.of(new ReplicaReply.Stored(1)), repliesWithin(comparisons, dataDirectory));
        }
    }

    private static List<ReplicaReply> repliesWithin(RunRequest.Queries run, DataDirectory dataDirectory) {
        NodeId self = dataDirectory.identity().node();
        var supplies = supplies(dataDirectory, NodeClock.SYSTEM, ways(self, NodeClock.SYSTEM, (_, _, _) -> true));
        var objects = new ObjectLoader(dataDirectory.objects(), supplies.statistics(), _ -> {});
        var reader =
                new RunReader(objects, new ElementReader(supplies, objects, false), supplies.statistics(), _ -> true);
        return reader.read(new ReaderActor.Command.Run(self, run, Deadline.NEVER, 0), new Now(0, 0), _ -> {});
    }

    @ParameterizedTest
    @CsvSource({"100, 0", "100000, 1"})
    void cacheReaderServesSmallObjectsAndPassesOthersOn(int bytes, int passedOn) throws Exception {
        try (DataDirectory dataDirectory = new DataDirectories().opened(folder)) {
            store(dataDirectory, 1, bytes);
            NodeId self = dataDirectory.identity().node();
            Inbox<ReaderActor.Command> inbox = new Inbox<>(2);
            Inbox<ReaderActor.Command> disk = new Inbox<>(1);
            var read = new ReaderActor.Command.ReadRequest(
                    self, new ReplicaRequest.Read(new Routing(1, 0, 1), KEY, Integer.MAX_VALUE), Deadline.NEVER, 0);
            inbox.offer(read);
            inbox.offer(read);
            var reader = kit.spawn(ReaderActor.createForCache(
                    supplies(dataDirectory, NodeClock.SYSTEM, ways(self, NodeClock.SYSTEM, 0)), inbox, List.of(disk)));
            Message reply = arrivals.receiveMessage(PATIENCE).message();
            kit.stop(reader);
            assertEquals(passedOn, disk.size());
            if (passedOn == 0) {
                assertEquals(bytes, ((ReplicaReply.Held) reply).object().valueBytes());
            } else {
                assertEquals(new ReplicaReply.Refused(1, Refusal.OVERLOADED), reply);
            }
        }
    }
}
