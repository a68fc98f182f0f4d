package io.murmur.leaderless.rows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class SpoolsTest {

    private static final Key OWNER = Key.of("k");
    private static final Spool.Id ID = new Spool.Id(1, 2, new NodeId(3), 4);

    /// The list of spools and one page, which later releases must read.
    private static final List<String> GOLDEN = List.of(
            "0000000000000001000000000000000200000000000000030000000000000004050100000000000000000a"
                    + "0100000000000000050000000000000001060100000000000000070101f4074d1d",
            "0045010001000000000000000500000000000000010601000000000000000500000000000000010600000000000000"
                    + "0700000000000000080000000000000009010176910f1a1b0001000000000000000500000000000000010601664501"
                    + "00010000000000000005000000000000000106010000000000000005000000000000000106000000000000000700"
                    + "000000000000080000000000000009010176910f1a1b2230a08a");

    private final LocalRows rows = new LocalRows(RowStore.EMPTY, 0, OWNER);

    private static RowDelta page() {
        var dot = new Dot(new ActorId(new NodeId(5), 1), 6);
        VersionVector events = VersionVector.of(dot);
        var object = StoredObject.of(events, List.of(new Sibling(dot, 7, new OperationId(8, 9), Value.of("v"))));
        return new RowDelta(
                object,
                Map.of(ElementRows.keyOf(OWNER, Value.of("f")), object),
                List.of(),
                VersionVector.EMPTY,
                events,
                false);
    }

    @Test
    void keepsItsFormat() {
        var spools = new Spools(rows, OWNER, false);
        Spool whole = spools.append(ID, page(), VersionVector.EMPTY, 10);
        Spool spool =
                spools.put(whole.with(whole.copies().with(new NodeId(7), 1).repeated(), 10));

        assertEquals(
                GOLDEN,
                rows.changes().stream()
                        .map(row -> HexFormat.of()
                                .formatHex(Objects.requireNonNull(row.value()).bytes()))
                        .toList());
        var read = new Spools(rows, OWNER, true);
        assertEquals(List.of(spool), read.all());
        assertEquals(page(), read.nextPage(read.all().getFirst()));
    }

    @Test
    void leavesNoRowsBehind() {
        var spools = new Spools(rows, OWNER, false);
        spools.append(ID, page(), VersionVector.EMPTY, 10);

        spools.remove(spools.all().getFirst());

        assertTrue(rows.changes().stream().allMatch(row -> row.value() == null));
        assertEquals(PendingWork.NONE, spools.work());
    }
}
