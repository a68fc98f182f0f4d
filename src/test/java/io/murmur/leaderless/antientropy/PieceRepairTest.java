package io.murmur.leaderless.antientropy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.features.CommonFeatures;
import io.murmur.cluster.ring.Partitions;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.antientropy.pieces.PieceLimits;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Tests the repair of objects that do not fit into a message, on a network that drops larger messages.
class PieceRepairTest {

    private static final NodeId A = new NodeId(1);
    private static final NodeId B = new NodeId(2);
    private static final ActorId AT_A = new ActorId(new NodeId(3), 1);
    private static final ActorId AT_B = new ActorId(new NodeId(4), 1);
    private static final Key LARGE = Key.of("large");
    private static final Key SMALL = Key.of("small");
    private static final int REPLY_BYTES = 200_000;
    private static final Value OVERSIZED = Value.of("0123456".repeat(40_000));
    private static final long MILLIS = 30_000;

    private final ModelNode a = new ModelNode(A, B, new Partitions(1), ExchangeSettings.DEFAULT);
    private final ModelNode b = new ModelNode(B, A, new Partitions(1), ExchangeSettings.DEFAULT);
    private final TwoNodeExchange network = new TwoNodeExchange(a, b);

    private void start(long mergedBytes, CommonFeatures features) {
        List.of(a, b).forEach(node -> node.repairInPieces(new PieceLimits(REPLY_BYTES, mergedBytes), features));
        network.loses(PieceRepairTest::isTooLarge);
    }

    private static boolean isTooLarge(Message message) {
        return (message instanceof SyncReply.MissingSent page && page.objectBytes() > REPLY_BYTES)
                || (message instanceof SyncReply.ObjectsSent sent
                        && sent.objects().stream()
                                .anyMatch(keyed -> keyed.object().valueBytes() > REPLY_BYTES))
                || (message instanceof SyncReply.InPieces part && part.piece().length() > REPLY_BYTES);
    }

    private static StoredObject held(ModelNode node, Key key) {
        return Objects.requireNonNull(node.object(0, key));
    }

    private boolean agreeOn(Key key) {
        return network.runUntil(() -> held(a, key).equals(held(b, key)), MILLIS);
    }

    @Test
    void keepsBothValuesOfAMergeThatOutgrowsAMessage() {
        start(10 * REPLY_BYTES, CommonFeatures.ALL);
        Value first = Value.of("a".repeat(150_000));
        Value second = Value.of("b".repeat(150_000));
        a.write(AT_A, 1, LARGE, first);
        b.write(AT_B, 1, LARGE, second);
        assertTrue(agreeOn(LARGE));
        assertEquals(
                List.of(first, second),
                held(b, LARGE).siblings().stream()
                        .map(sibling -> sibling.value())
                        .toList());
    }

    @Test
    void fetchesSeveralLargeObjects() {
        start(10 * REPLY_BYTES, CommonFeatures.ALL);
        a.write(AT_A, 1, LARGE, OVERSIZED);
        a.write(AT_A, 2, Key.of("other"), OVERSIZED);
        assertTrue(agreeOn(LARGE) && agreeOn(Key.of("other")));
        assertEquals(OVERSIZED, held(b, LARGE).siblings().getFirst().value());
    }

    @Test
    void sendsNoPiecesDuringAnUpgrade() {
        start(10 * REPLY_BYTES, _ -> false);
        a.write(AT_A, 1, LARGE, OVERSIZED);
        assertFalse(agreeOn(LARGE));
    }

    @Test
    void doesNotMixThePiecesOfTwoVersions() {
        start(10 * REPLY_BYTES, CommonFeatures.ALL);
        Value newer = Value.of("6543210".repeat(40_000));
        a.write(AT_A, 1, LARGE, OVERSIZED);
        var hasChanged = new AtomicBoolean();
        network.loses(message -> {
            if (message instanceof SyncRequest.SendPiece piece && piece.offset() > 0 && !hasChanged.getAndSet(true)) {
                a.write(AT_A, 2, LARGE, newer);
            }
            return isTooLarge(message);
        });
        assertTrue(network.runUntil(() -> held(b, LARGE).isKnown(), MILLIS));
        assertEquals(OVERSIZED, held(b, LARGE).siblings().getFirst().value());
        assertTrue(agreeOn(LARGE));
        assertEquals(newer, held(b, LARGE).siblings().getFirst().value());
    }

    @Test
    void refillsWhileALargeObjectKeepsChanging() {
        start(10 * REPLY_BYTES, CommonFeatures.ALL);
        b.needs(1);
        changeBeforeEachPiece();
        assertTrue(network.runUntil(() -> sweeps().findAny().isPresent(), MILLIS));
        assertEquals(List.of(0), sweeps().findFirst().orElseThrow().partitions());
        assertEquals(OVERSIZED, held(b, LARGE).siblings().getFirst().value());
    }

    @Test
    void sweepsALargeObjectThatHasBecomeEqualSinceItWasListed() {
        start(10 * REPLY_BYTES, CommonFeatures.ALL);
        b.needs(1);
        // Both nodes get the same writes, but `b` gets the last one only during its sweep.
        a.write(AT_A, 1, LARGE, OVERSIZED);
        b.write(AT_A, 1, LARGE, OVERSIZED);
        a.write(AT_A, 2, SMALL, Value.of("v"));
        b.write(AT_A, 2, SMALL, Value.of("v"));
        b.lose(SMALL);
        var hasChanged = new AtomicBoolean();
        var hasArrived = new AtomicBoolean();
        network.loses(message -> {
            if (b.notices().stream().anyMatch(ExchangeNotice.CaughtUp.class::isInstance)
                    && !hasChanged.getAndSet(true)) {
                a.write(AT_A, 3, LARGE, OVERSIZED);
            } else if (message instanceof SyncRequest.ShowKeys && !hasArrived.getAndSet(true)) {
                b.write(AT_A, 3, LARGE, OVERSIZED);
            }
            return message instanceof SyncRequest.SendPiece;
        });
        assertTrue(network.runUntil(() -> sweeps().findAny().isPresent(), MILLIS));
        assertTrue(hasArrived.get());
        assertEquals(List.of(0), sweeps().findFirst().orElseThrow().partitions());
    }

    private Stream<ExchangeNotice.PurgedRemoved> sweeps() {
        return b.notices().stream()
                .filter(ExchangeNotice.PurgedRemoved.class::isInstance)
                .map(ExchangeNotice.PurgedRemoved.class::cast);
    }

    @Test
    void aKeyThatIsTooLargeToMergeDoesNotBlockOneThatKeepsChanging() {
        start(2 * REPLY_BYTES, CommonFeatures.ALL);
        a.write(new ActorId(A, 9), 1, Key.of("huge"), Value.of("x".repeat(3 * REPLY_BYTES)));
        changeBeforeEachPiece();
        assertTrue(network.runUntil(() -> held(b, LARGE).isKnown(), MILLIS));
        assertEquals(Set.of(Key.of("huge")), b.oversizedKeys());
    }

    private void changeBeforeEachPiece() {
        var counter = new AtomicLong();
        a.write(AT_A, counter.incrementAndGet(), LARGE, OVERSIZED);
        network.loses(message -> {
            if (message instanceof SyncRequest.SendPiece) {
                a.write(AT_A, counter.incrementAndGet(), LARGE, OVERSIZED);
            }
            return isTooLarge(message);
        });
    }

    @Test
    void repairsByTreesTheKeysAfterOneThatIsTooLargeToMerge() {
        start(REPLY_BYTES, CommonFeatures.ALL);
        List<Key> keys = IntStream.range(0, 40).mapToObj(i -> Key.of("key" + i)).toList();
        for (int i = 0; i < keys.size(); i++) {
            Value value = i % 10 == 0 ? OVERSIZED : Value.of("v");
            a.write(AT_A, i + 1, keys.get(i), value);
            b.write(AT_A, i + 1, keys.get(i), value);
            b.lose(keys.get(i));
        }
        network.runUntil(() -> b.size() == 36 && b.oversizedKeys().size() == 4, MILLIS);
        assertEquals(36, b.size());
        assertEquals(4, b.oversizedKeys().size());
    }

    @Test
    void beginsAgainWhenThePeerStopsSendingPieces() {
        start(10 * REPLY_BYTES, CommonFeatures.ALL);
        a.write(AT_A, 1, LARGE, OVERSIZED);
        network.loses(message -> message instanceof SyncRequest.SendPiece piece && piece.offset() > 0);
        assertFalse(agreeOn(LARGE));
        network.loses(PieceRepairTest::isTooLarge);
        assertTrue(agreeOn(LARGE));
    }

    @Test
    void namesAKeyThatIsTooLargeToMergeAndRepairsTheOthers() {
        start(REPLY_BYTES, CommonFeatures.ALL);
        a.write(AT_A, 1, LARGE, OVERSIZED);
        a.write(AT_A, 2, SMALL, Value.of("v"));
        assertTrue(agreeOn(SMALL));
        assertFalse(agreeOn(LARGE));
        assertEquals(Set.of(LARGE), b.oversizedKeys());
        assertFalse(Objects.requireNonNull(b.lane().replica(0)).clock().covers(new Dot(AT_A, 1)));
        assertFalse(b.notices().stream().anyMatch(ExchangeNotice.CaughtUp.class::isInstance));

        a.write(AT_A, 3, LARGE, Value.of("shrunk"));
        assertTrue(agreeOn(LARGE));
    }
}
