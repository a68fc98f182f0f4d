package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.encoding.KeyType;
import io.murmur.encoding.rdb.Content;
import io.murmur.leaderless.execution.ContentWrite;
import io.murmur.leaderless.execution.KeyContent;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.rows.LocalCollection;
import io.murmur.leaderless.rows.Spool;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.resp.Request;
import io.murmur.sim.LinkedCollections.Commands;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Interrupts a link while the commands on one large collection cross it from east to west.
class SpoolSimulationTest {

    private static final List<String> GROUPS = List.of("a", "b", "c", "d");

    /// What east does to a key that has the groups a and b.
    enum Change {
        ADDITION(Commands.HASH),
        MEMBERS(Commands.SET),
        SCORES(Commands.SORTED_SET),
        REMOVAL(Commands.HASH),
        REPLACEMENT(Commands.HASH),
        COUNTERS(Commands.HASH),
        BACKLOG(Commands.HASH);

        private final Commands type;

        Change(Commands type) {
            this.type = type;
        }

        /// Each inner list is one command or transaction.
        List<List<Request>> commands() {
            return switch (this) {
                case ADDITION, MEMBERS, SCORES -> List.of(addAll(type));
                case REMOVAL -> List.of(List.of(type.remove("a"), type.add("c", 2), type.remove("b")));
                case REPLACEMENT ->
                    List.of(Stream.concat(Stream.of(type.delete()), addAll(type).stream())
                            .toList());
                case COUNTERS ->
                    List.of(GROUPS.stream()
                            .flatMap(group -> LinkedCollections.namesOf(group).stream())
                            .map(name -> Request.of("HINCRBY", type.key().toString(), name, "5"))
                            .toList());
                case BACKLOG ->
                    Stream.of(type.add("c", 2), type.add("a", 3), type.remove("b"), type.add("d", 4), type.add("c", 5))
                            .map(List::of)
                            .toList();
            };
        }

        private static List<Request> addAll(Commands type) {
            return GROUPS.stream().map(group -> type.add(group, 2)).toList();
        }
    }

    /// Two linked regions. East has made a change during a cut, which has just been healed.
    private static final class Regions {
        private final World world;
        private final SimRegion east;
        private final SimRegion west;
        private final LinkedCollections clients;
        private final List<String> violations = new ArrayList<>();
        private final Commands type;

        /// The contents of the key before the change, and after each of its commands.
        private final List<Map<String, String>> states = new ArrayList<>();

        Regions(long seed, Change change, boolean isPassive, Safeguards safeguards) {
            world = new World(seed);
            type = change.type;
            clients = new LinkedCollections(world, violations, new Verdicts());
            List<SimRegion> all = new ArrayList<>();
            var shape = new ScriptedCluster.Shape(isPassive, ConflictRule.SIBLINGS, true, false, false);
            east = new SimRegion(world, all, shape, 1, false, safeguards);
            west = new SimRegion(world, all, shape, 1, false, safeguards);
            all.forEach(LinkedCollections::useSmallPages);
            pass(ScriptedCluster.DETECTION_MILLIS);
            east.link(west);
            west.link(east);
            await(() -> east.isSettled() && west.isSettled());
            pass(1_000);

            write(east, List.of(type.add("a", 1), type.add("b", 1)));
            states.add(read(east, 0));
            awaitEverywhere(states.getFirst());
            cut();
            for (List<Request> commands : change.commands()) {
                write(east, commands);
                states.add(read(east, 0));
            }
            heal();
        }

        void pass(long millis) {
            world.runUntil(world.nanos() + millis * World.MILLI);
        }

        void await(BooleanSupplier condition) {
            world.runUntil(world.nanos() + 20_000 * World.MILLI, condition);
            assertTrue(condition.getAsBoolean(), "the condition was not reached");
        }

        void cut() {
            east.cutTo(west);
            west.cutTo(east);
        }

        void heal() {
            east.heal();
            west.heal();
        }

        /// Runs until the gateway of west has spooled further pages, or has begun to merge.
        void awaitPages(int pages) {
            int end = spooledPages(gateway()) + pages;
            await(() -> spooledPages(gateway()) >= end || hasChanged(gateway()));
        }

        /// Returns whether a node of west has begun to merge the change.
        boolean hasChanged(int node) {
            Key key = type.key();
            return west.cluster()
                    .storedAt(node, key)
                    .context()
                    .dominates(east.cluster().storedAt(0, key).context());
        }

        void write(SimRegion region, List<Request> commands) {
            var outcome = new AtomicReference<Outcome>();
            clients.write(region, 0, type.key(), commands, outcome::set);
            await(() -> outcome.get() != null);
            assertInstanceOf(Outcome.Executed.class, outcome.get());
        }

        @Nullable
        Map<String, String> tryRead(SimRegion region, int node) {
            List<@Nullable Map<String, String>> replies = new ArrayList<>();
            clients.read(region, node, type.key(), replies::add);
            await(() -> !replies.isEmpty());
            return replies.getFirst();
        }

        Map<String, String> read(SimRegion region, int node) {
            Map<String, String> groups = tryRead(region, node);
            assertNotNull(groups, () -> region.name() + " cannot read at node " + node);
            assertEquals(List.of(), violations);
            return groups;
        }

        void awaitEverywhere(Map<String, String> groups) {
            for (int node = 0; node < west.cluster().size(); node++) {
                for (int attempt = 0; attempt < 200 && !groups.equals(tryRead(west, node)); attempt++) {
                    pass(50);
                }
                assertEquals(groups, read(west, node));
            }
        }

        /// Checks that each running node of west shows a state that east has had.
        void assertWhole() {
            IntStream.range(0, west.cluster().size())
                    .filter(west.cluster()::isAlive)
                    .mapToObj(node -> read(west, node))
                    .forEach(groups -> assertTrue(states.contains(groups), () -> groups + " is none of " + states));
        }

        /// Checks that each running node of west shows the whole change.
        void assertChanged() {
            IntStream.range(0, west.cluster().size())
                    .filter(west.cluster()::isAlive)
                    .forEach(node -> assertEquals(states.getLast(), read(west, node)));
        }

        /// Loses messages from the gateway of west to its other nodes.
        void lose(BiPredicate<Integer, Message> rule) {
            int gateway = gateway();
            west.cluster().network().lose((to, message) -> to != gateway && rule.test(to, message));
        }

        int spooledPages(int node) {
            var store = new SimRowStore(west.cluster().nodes().get(node).disk(), _ -> StoredObject.ABSENT);
            return new LocalCollection(store, 0, type.key())
                    .spools().all().stream().mapToInt(Spool::stored).sum();
        }

        boolean hasSpools() {
            return IntStream.range(0, west.cluster().size()).anyMatch(node -> spooledPages(node) > 0);
        }

        int gateway() {
            return west.cluster().firstReplicaOf(type.key());
        }
    }

    /// The link carries one page at a time, so the transfer also has to continue where it was cut.
    @ParameterizedTest
    @EnumSource
    void showsWholeCommandsDuringEveryCut(Change change) {
        for (boolean isPassive : List.of(false, true)) {
            var regions = new Regions(change.name().hashCode(), change, isPassive, Safeguards.ALL);
            int cuts = 0;
            while (!regions.read(regions.west, cuts % 3).equals(regions.states.getLast())) {
                assertTrue(++cuts < 20, "the transfer makes no progress");
                regions.heal();
                regions.awaitPages(1);
                regions.cut();
                regions.pass(700);
                regions.assertWhole();
            }

            assertTrue(cuts > 1, "the change has needed too few pages");
            regions.awaitEverywhere(regions.states.getLast());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void unlinkingDiscardsWhatWasIncomplete(boolean isPassive) {
        var regions = new Regions(1, Change.REPLACEMENT, isPassive, Safeguards.ALL);
        regions.awaitPages(2);
        regions.cut();
        regions.pass(500);
        assertTrue(regions.hasSpools());

        regions.east.lose();
        regions.west.unlink(regions.east);
        regions.pass(2_000);

        assertFalse(regions.hasSpools());
        regions.awaitEverywhere(regions.states.getFirst());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keepsLocalWritesThatAreMadeMeanwhile(boolean isPassive) {
        var regions = new Regions(2, Change.REPLACEMENT, isPassive, Safeguards.ALL);
        regions.awaitPages(2);
        regions.cut();

        regions.write(regions.west, List.of(regions.type.add("local", 7), regions.type.remove("a")));

        regions.awaitEverywhere(Map.of("b", "1", "local", "7"));
        regions.heal();
        regions.awaitEverywhere(Map.of("a", "2", "b", "2", "c", "2", "d", "2", "local", "7"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anotherGatewayRepeatsTheTransfer(boolean isPassive) {
        var regions = new Regions(3, Change.BACKLOG, isPassive, Safeguards.ALL);
        int gateway = regions.gateway();
        regions.awaitPages(2);

        regions.west.cluster().stop(gateway, false);
        regions.await(() -> regions.hasChanged((gateway + 1) % 3));
        regions.west.cluster().start(gateway);

        regions.awaitEverywhere(regions.states.getLast());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void finishesMergingAfterACrashWithoutTheLink(boolean isPassive) {
        var regions = new Regions(4, Change.REPLACEMENT, isPassive, Safeguards.ALL);
        regions.await(() -> regions.hasChanged(regions.gateway()));
        regions.cut();
        IntStream.range(0, 3).forEach(node -> regions.west.cluster().stop(node, false));
        assertTrue(regions.hasSpools());

        IntStream.range(0, 3).forEach(regions.west.cluster()::start);
        regions.pass(2_000);

        regions.awaitEverywhere(regions.states.getLast());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void otherReplicasFinishWithoutGatewayAndLink(boolean isPassive) {
        loseGatewayWhileMerging(newRegions(isPassive, Safeguards.ALL)).assertChanged();
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, true", "-1, false"})
    void replicasThatMissAPageFinishWithoutGatewayAndLink(int index, boolean isPassive) {
        Regions regions = newRegions(isPassive, Safeguards.ALL);
        Set<Integer> missed = new TreeSet<>();
        regions.lose((to, message) -> message instanceof ReplicaRequest.SpoolRows rows
                && (index < 0 ? !rows.page().hasMore() : rows.index() == index)
                && missed.add(to));

        loseGatewayWhileMerging(regions).assertChanged();

        assertEquals(2, missed.size());
    }

    @Test
    void replicasThatAreNotToldToMergeFinishWhenTheHeadArrives() {
        Regions regions = newRegions(false, Safeguards.ALL);
        regions.lose((_, message) -> message instanceof ReplicaRequest.SpoolHeld held && held.isMerging());

        loseGatewayWhileMerging(regions).assertChanged();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void showsNothingWhileOnlyTheGatewayHasThePages(boolean isPassive) {
        Regions regions = newRegions(isPassive, Safeguards.ALL);
        regions.lose((_, message) -> message instanceof ReplicaRequest.SpoolRows);

        regions.pass(12_000);

        IntStream.range(0, 3).forEach(node -> assertFalse(regions.hasChanged(node)));
        regions.lose((_, _) -> false);
        regions.awaitEverywhere(regions.states.getLast());
    }

    @Test
    void aBareQuorumIsEnoughAlsoIfItWasNotThereForTheFirstPages() {
        Regions regions = newRegions(false, Safeguards.ALL);
        int late = (regions.gateway() + 1) % 3;
        regions.west.cluster().stop(late, false);
        regions.awaitPages(2);
        regions.cut();

        regions.west.cluster().start(late);
        regions.west.cluster().stop((late + 1) % 3, false);
        regions.pass(1_000);
        regions.heal();
        regions.await(() -> regions.hasChanged(late));
        regions.pass(2_000);

        regions.assertChanged();
    }

    @Test
    void detectsThatOnlyTheGatewaySpools() {
        Regions regions =
                loseGatewayWhileMerging(newRegions(false, Safeguards.without(Safeguard.SPOOL_ON_ALL_REPLICAS)));

        assertNull(regions.tryRead(regions.west, 0));
    }

    private static Regions newRegions(boolean isPassive, Safeguards safeguards) {
        return new Regions(5, Change.REPLACEMENT, isPassive, safeguards);
    }

    private static Regions loseGatewayWhileMerging(Regions regions) {
        int gateway = regions.gateway();
        regions.await(() -> regions.hasChanged((gateway + 1) % 3) || regions.hasChanged((gateway + 2) % 3));
        regions.cut();
        regions.west.cluster().stop(gateway, false);
        regions.pass(3_000);
        return regions;
    }

    @ParameterizedTest
    @CsvSource({"true, false", "true, true", "false, false"})
    void unlinkingFreesTheHiddenRowsOfACopy(boolean targetExists, boolean isPassive) {
        Regions regions = newRegions(isPassive, Safeguards.ALL);
        regions.awaitEverywhere(regions.states.getLast());
        Key target = targetExists ? regions.type.key() : Key.of("new");
        SequencedMap<Value, Value> fields = new TreeMap<>();
        IntStream.range(0, 30).forEach(i -> fields.put(Value.of("copied" + i), Value.of("1")));
        var page = new KeyContent(new Content.Elements(KeyType.HASH, fields), Lifetime.PLAIN);
        Value program = new ContentWrite(page, Value.EMPTY, false, false).toProgram();
        var id = new OperationId(1L << 21, OperationId.firstSequenceAt(regions.world.wallMillis()));
        regions.east.submit(0, new ClientOperation.Execute(List.of(target), program, id), _ -> {});
        LongSupplier hidden = () -> IntStream.range(0, 3)
                .mapToLong(node -> regions.west.cluster().countHiddenValues(node, target))
                .sum();
        regions.await(() -> hidden.getAsLong() == 3L * fields.size());

        regions.cut();
        regions.east.lose();
        regions.pass(61_000);
        assertEquals(3L * fields.size(), hidden.getAsLong());
        regions.west.unlink(regions.east);
        regions.pass(5_000);

        assertEquals(0, hidden.getAsLong());
        regions.assertChanged();
    }

    /// Without spools, a region behaves like one that runs 0.7.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void unlinkingMakesAPartialWriteOfAnEarlierReleaseReadable(boolean isPassive) {
        var regions = new Regions(6, Change.REPLACEMENT, isPassive, Safeguards.without(Safeguard.SPOOL_UNTIL_WHOLE));
        regions.await(() -> regions.hasChanged(regions.gateway()));
        regions.cut();
        regions.pass(2_000);
        assertNull(regions.tryRead(regions.west, 0));

        regions.east.lose();
        regions.west.unlink(regions.east);
        regions.pass(2_000);

        IntStream.range(0, 3).forEach(node -> assertNotNull(regions.tryRead(regions.west, node)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCollectionThatKeepsChangingArrives(boolean isPassive) {
        var regions = new Regions(7, Change.BACKLOG, isPassive, Safeguards.ALL);
        Key key = regions.type.key();

        for (int write = 0; write < 200; write++) {
            regions.clients.write(
                    regions.east,
                    write % 3,
                    key,
                    List.of(Request.of("HSET", key.toString(), "d:" + write % LinkedCollections.GROUP_SIZE, "4")),
                    _ -> {});
            regions.pass(20);
        }

        assertEquals(regions.states.getLast(), regions.read(regions.west, 0));
    }
}
