package io.murmur.leaderless.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.leaderless.rows.ElementRows;
import io.murmur.leaderless.rows.RowLimits;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that deleted and expired data stays gone on a node that has released a key, and later becomes its replica.
/// Each test also shows what its safeguard prevents.
class ReleasedKeyTest {
    private static final Key KEY = Key.of("sloppy:k");

    private static RowLane lane(long node, Safeguard safeguard, boolean isOn) {
        return new RowLane(node, RowLimits.above(1), isOn ? Safeguards.ALL : Safeguards.without(safeguard));
    }

    /// A delete finds the rows only through the head. Rows that it misses stay when the node becomes a replica.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDeleteFindsTheRowsThatWereNotHandedOffYet(boolean isOn) {
        RowLane replica = lane(1, Safeguard.RELEASE_ROWS_BEFORE_HEAD, isOn);
        RowLane fallback = lane(RowLane.FALLBACK, Safeguard.RELEASE_ROWS_BEFORE_HEAD, isOn);
        fallback.merge(KEY, replica.write("SADD sloppy:k a b"));
        fallback.release(KEY);

        replica.run("DEL sloppy:k");
        fallback.mergeFrom(replica, KEY);
        fallback.release(KEY);
        replica.purge(KEY);

        fallback.becomeReplica();
        fallback.maintain();
        assertEquals(StoredObject.ABSENT, fallback.object(0, KEY));
        assertEquals(StoredObject.ABSENT, replica.object(0, KEY));
        assertEquals(isOn ? List.of() : List.of(Value.of("a"), Value.of("b")), elementsInRowsOf(fallback));
    }

    private static List<Value> elementsInRowsOf(RowLane lane) {
        return lane.objects.values().stream()
                .map(ElementRows::nameIn)
                .filter(Objects::nonNull)
                .sorted()
                .toList();
    }

    /// The clock of `returning` covers the expiry event and its older copy does not, as if the event had been purged.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anOlderCopyGetsItsExpiryTimeAgain(boolean isOn) {
        RowLane writer = lane(1, Safeguard.KEEP_EXPIRY_OF_HELD_VALUE, isOn);
        RowLane outdated = lane(2, Safeguard.KEEP_EXPIRY_OF_HELD_VALUE, isOn);
        RowLane returning = lane(RowLane.FALLBACK, Safeguard.KEEP_EXPIRY_OF_HELD_VALUE, isOn);
        writer.run("SET sloppy:k v");
        outdated.mergeFrom(writer, KEY);
        writer.run("PEXPIRE sloppy:k 100");
        returning.mergeFrom(writer, KEY);
        returning.release(KEY);
        assertEquals(StoredObject.ABSENT, returning.object(0, KEY));

        returning.becomeReplica();
        returning.fetchFrom(outdated, KEY);
        returning.mergeFrom(writer, KEY);
        writer.mergeFrom(returning, KEY);

        for (RowLane lane : List.of(writer, returning)) {
            assertEquals(Reply.bulk("v"), lane.run("GET sloppy:k"));
            lane.advance(200);
            assertEquals(isOn ? Replies.NULL : Reply.bulk("v"), lane.run("GET sloppy:k"));
        }
    }
}
