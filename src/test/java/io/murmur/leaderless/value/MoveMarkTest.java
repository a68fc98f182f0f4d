package io.murmur.leaderless.value;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class MoveMarkTest {
    private static final ActorId WRITER = new ActorId(new NodeId(1), 1);
    private static final ActorId OTHER = new ActorId(new NodeId(2), 1);

    private final ObjectMerge merge = new ObjectMerge(Safeguards.ALL);
    private long counter;

    private Sibling event(@Nullable String value) {
        return new Sibling(
                new Dot(WRITER, ++counter), counter, OperationId.NONE, value == null ? null : Value.of(value));
    }

    private StoredObject set(StoredObject object) {
        return merge.write(object, object.past(), event("value"));
    }

    private StoredObject rename(StoredObject source, int partition, String target, long written) {
        CausalPast past =
                MoveMark.afterCopy(source.past(), partition, Key.of(target), VersionVector.of(new Dot(OTHER, written)));
        // The delete may be sent to another node.
        return merge.write(source, CausalPast.validated(past.context(), past.totals()), event(null));
    }

    private static MoveMark mark(int partition, String target, long written) {
        return new MoveMark(partition, Key.of(target).hash(), new Dot(OTHER, written));
    }

    private static List<MoveMark> marksOf(StoredObject object) {
        return MoveMark.newIn(object, new PartitionClock());
    }

    @Test
    void markOutlivesLaterWritesMergesAndEncoding() {
        StoredObject old = set(StoredObject.ABSENT);
        StoredObject renamed = rename(old, 3, "b", 7);
        StoredObject atCurrentReplica = set(renamed);
        StoredObject atStaleReplica = merge.write(old, renamed.past(), event("value"));
        StoredObject afterElement = merge.applyElementChange(renamed, _ -> true, List.of(event("value")));
        for (StoredObject later : List.of(atCurrentReplica, atStaleReplica, afterElement)) {
            StoredObject merged = merge.merge(merge.merge(later, renamed), old);
            assertEquals(
                    List.of(mark(3, "b", 7)), marksOf(ObjectCodec.decode(merged.encoded(), (_, event, _) -> event)));
        }
    }

    @Test
    void markIsNewOnlyUntilItsEventIsKnown() {
        StoredObject renamed = rename(set(StoredObject.ABSENT), 3, "b", 7);
        PartitionClock known = new PartitionClock();
        known.addRange(WRITER, 1, counter);
        assertEquals(List.of(mark(4, "c", 2)), MoveMark.newIn(rename(set(renamed), 4, "c", 2), known));
    }

    @Test
    void writersOfOtherRegionsGetNoMark() {
        StoredObject source = set(StoredObject.ABSENT);
        VersionVector target = VersionVector.of(new Dot(OTHER, 7)).with(new Dot(new ActorId(new NodeId(3), 1), 5));
        VersionVector written = MoveMark.ofMembers(target, Set.of(WRITER.node(), OTHER.node()));

        CausalPast past = MoveMark.afterCopy(source.past(), 3, Key.of("b"), written);

        assertEquals(List.of(mark(3, "b", 7)), marksOf(merge.write(source, past, event(null))));
    }

    @Test
    void laterMoveToTheSameTargetReplacesTheMark() {
        StoredObject first = rename(set(StoredObject.ABSENT), 3, "b", 7);
        StoredObject second = rename(set(first), 3, "b", 9);
        assertEquals(List.of(mark(3, "b", 9)), marksOf(merge.merge(first, second)));
    }

    @Test
    void manyTargetsNeedFewMarksThatStillCoverAll() {
        int partitions = 4;
        StoredObject source = StoredObject.ABSENT;
        for (int move = 1; move <= 500; move++) {
            source = rename(set(source), move % partitions, "target" + move, move);
            assertTrue(marksOf(source).size() <= MoveMark.NAMED_MAX + partitions);
        }
        List<MoveMark> marks = marksOf(source);
        for (int move = 1; move <= 500; move++) {
            MoveMark needed = mark(move % partitions, "target" + move, move);
            assertTrue(marks.stream()
                    .anyMatch(mark -> mark.partition() == needed.partition()
                            && mark.mayName(needed.keyHash())
                            && mark.written().counter() >= needed.written().counter()));
        }
    }

    @Test
    void malformedMarkOfAClientIsDropped() {
        StoredObject old = set(StoredObject.ABSENT);
        Dot dot = old.siblings().getFirst().dot();
        var forged = new ElementTotals.Entry(new Element(KeyType.SET, Value.of("x")), dot, 0, dot);
        var past = new CausalPast(old.context(), new Totals(List.of(), new ElementTotals(List.of(forged))));
        assertEquals(Totals.EMPTY, merge.write(old, past, event(null)).superseded());
    }
}
