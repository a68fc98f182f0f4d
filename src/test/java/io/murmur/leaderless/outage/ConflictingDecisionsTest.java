package io.murmur.leaderless.outage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.BytesWriter;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.type.counter.Amount;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Tests which pairs of events the log of an outage between two nodes reports as conflicting decisions.
final class ConflictingDecisionsTest {

    private static final NodeId LEFT = new NodeId(1);
    private static final NodeId RIGHT = new NodeId(2);
    private static final Key KEY = Key.of("k");
    private static final Value VALUE = Value.of("v");
    private static final ObjectMerge MERGE = new ObjectMerge(Safeguards.ALL);

    /// The events that a decision can create.
    private enum Kind {
        SET,
        DELETE,
        POP,
        PUT_FIELD,
        PUT_OTHER_FIELD,
        INCREMENT,
        EXPIRE
    }

    private static OperationId decision(long sequence) {
        return new OperationId(OperationId.originOfDecisions(7), sequence);
    }

    private static StoredObject decide(StoredObject seen, Kind kind, NodeId writer, long time) {
        return apply(seen, kind, writer, time, decision(time));
    }

    /// Returns the object after `writer` has created an event, which supersedes what such events do on a replica.
    private static StoredObject apply(StoredObject seen, Kind kind, NodeId writer, long time, OperationId operation) {
        Dot dot = new Dot(new ActorId(writer, 1), time);
        Sibling event = new Sibling(dot, time, operation, null);
        return switch (kind) {
            case SET -> MERGE.write(seen, seen.past(), event.withVisibleValue(VALUE));
            case DELETE -> MERGE.write(seen, seen.past(), event);
            case POP -> changeElement(seen, event, null);
            case PUT_FIELD -> changeElement(seen, event, Value.of("one"));
            case PUT_OTHER_FIELD -> changeElement(seen, event, Value.of("other"));
            case INCREMENT ->
                MERGE.applyElementChange(seen, _ -> false, List.of(event.with(null, null, new Amount(1, time, 0))));
            case EXPIRE ->
                MERGE.applyElementChange(
                        seen,
                        Sibling::isExpiry,
                        List.of(new Sibling(dot, time, operation, null, new Expiry(9_000, 0, seen.context()))));
        };
    }

    private static StoredObject changeElement(StoredObject seen, Sibling event, @Nullable Value name) {
        Element element = new Element(KeyType.HASH, name);
        return MERGE.applyElementChange(
                seen,
                old -> old.isDelete() || old.isRemoval() || element.equals(old.element()),
                List.of(event.with(name == null ? null : VALUE, null, element)));
    }

    /// Returns a log in which the outage with `peer` has not healed.
    private static OutageLog logOfOutageWith(NodeId peer) {
        return new OutageLog(Map.of(peer, Set.of(1)), OutageHistory.EMPTY, 1);
    }

    private static RowChange merge(Key key, StoredObject own, StoredObject received) {
        return new RowChange(1, key, own, MERGE.merge(own, received));
    }

    private static boolean isReported(StoredObject own, NodeId peer, StoredObject received) {
        OutageLog log = logOfOutageWith(peer);
        log.checkForConflicts(merge(KEY, own, received));
        return log.history(0).newestFirst().getFirst().decidedKeys().equals(List.of(new ConflictingKey(1, KEY)));
    }

    @Test
    void theSideWithTheLaterDecisionReportsEveryConcurrentPair() {
        StoredObject common = decide(StoredObject.ABSENT, Kind.PUT_FIELD, LEFT, 1);
        for (Kind first : Kind.values()) {
            for (Kind second : Kind.values()) {
                StoredObject later = decide(common, second, RIGHT, 3);
                assertTrue(isReported(later, LEFT, decide(common, first, LEFT, 2)), first + " and " + second);
            }
        }
    }

    @Test
    void theOtherSideAlsoReportsTwoWritesDeletesOrPops() {
        for (Kind kind : List.of(Kind.SET, Kind.DELETE, Kind.POP, Kind.PUT_FIELD)) {
            StoredObject earlier = decide(StoredObject.ABSENT, kind, LEFT, 2);
            assertTrue(isReported(earlier, RIGHT, decide(StoredObject.ABSENT, kind, RIGHT, 3)), kind.name());
        }
    }

    @Test
    void decisionsThatHaveSeenEachOtherAreNotReported() {
        for (Kind first : Kind.values()) {
            for (Kind second : Kind.values()) {
                StoredObject one = decide(StoredObject.ABSENT, first, LEFT, 2);
                StoredObject both = decide(one, second, RIGHT, 3);
                StoredObject three = decide(both, first, LEFT, 4);
                String pair = first + " and " + second;
                assertFalse(isReported(one, RIGHT, both), pair);
                assertFalse(isReported(both, LEFT, one), pair);
                assertFalse(isReported(both, LEFT, three), pair);
                assertFalse(isReported(one, RIGHT, three), pair);
                assertFalse(isReported(StoredObject.ABSENT, RIGHT, three), pair);
            }
        }
    }

    @Test
    void aPlainWriteOrARetryIsNoSecondDecision() {
        for (Kind kind : Kind.values()) {
            StoredObject decided = decide(StoredObject.ABSENT, kind, LEFT, 2);
            for (OperationId operation : List.of(new OperationId(7, 3), decision(2))) {
                StoredObject other = apply(StoredObject.ABSENT, kind, RIGHT, 3, operation);
                assertFalse(isReported(decided, RIGHT, other), kind.name());
                assertFalse(isReported(other, LEFT, decided), kind.name());
            }
        }
    }

    /// The first replica can merge the other side's event and write again in one batch.
    @Test
    void reportsADecisionThatTheSameChangeSupersedes() {
        StoredObject own = decide(StoredObject.ABSENT, Kind.POP, RIGHT, 3);
        StoredObject merged = MERGE.merge(own, decide(StoredObject.ABSENT, Kind.PUT_FIELD, LEFT, 2));
        assertTrue(isReported(own, LEFT, decide(merged, Kind.POP, RIGHT, 4)));
    }

    @Test
    void plainConflictsLeaveRoomForDecisionsAndARestartKeepsBoth() {
        OutageLog log = logOfOutageWith(RIGHT);
        StoredObject own = apply(StoredObject.ABSENT, Kind.SET, LEFT, 2, new OperationId(7, 2));
        StoredObject received = apply(StoredObject.ABSENT, Kind.SET, RIGHT, 3, new OperationId(7, 3));
        StoredObject ownPop = decide(StoredObject.ABSENT, Kind.POP, LEFT, 2);
        StoredObject receivedPop = decide(StoredObject.ABSENT, Kind.POP, RIGHT, 3);
        for (int i = 0; i < OutageLog.CONFLICTS_MAX + 5; i++) {
            log.checkForConflicts(merge(Key.of("plain" + i), own, received));
        }
        for (int i = 0; i < OutageLog.CONFLICTS_MAX + 2; i++) {
            log.checkForConflicts(merge(Key.of("popped" + i), ownPop, receivedPop));
        }
        OutageHistory history = log.history(0);
        Outage outage = history.newestFirst().getFirst();
        assertEquals(OutageLog.CONFLICTS_MAX + 5, outage.conflictCount());
        assertEquals(OutageLog.CONFLICTS_MAX + 2, outage.decidedKeyCount());
        assertEquals(OutageLog.CONFLICTS_MAX, outage.decidedKeys().size());
        assertEquals(history, OutageHistory.decode(history.encode()));
    }

    @Test
    void aHistoryWithoutDecisionsKeepsTheReleasedFormat() {
        BytesWriter out = new BytesWriter(64);
        out.u8(1)
                .varint(1)
                .i64(RIGHT.bits())
                .u8(0)
                .i64(10)
                .i64(20)
                .varint(3)
                .varint(4)
                .varint(5)
                .i64(30);
        byte[] released = out.varint(6).varint(1).varint(1).bytes(KEY.bytes()).toByteArray();
        OutageHistory history = new OutageHistory(
                List.of(new Outage(RIGHT, false, 10, 20, 3, 4, 5, 30, 6, List.of(new ConflictingKey(1, KEY)))));
        assertEquals(history, OutageHistory.decode(released));
        assertArrayEquals(released, history.encode());
    }

    @Test
    void theMarkerReplacesOnlyTheHighHalfOfAnOrigin() {
        assertEquals(0xDEC1_DED0_89AB_CDEFL, OperationId.originOfDecisions(0x0123_4567_89AB_CDEFL));
        assertTrue(new OperationId(OperationId.originOfDecisions(-1), 1).isDecision());
        assertFalse(new OperationId(-1, 1).isDecision());
    }
}
