package io.murmur.consensus.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.BytesReader;
import io.murmur.consensus.group.message.CutStep;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// Tests the rows that a leader sends to a backup program, which may be of an earlier release.
final class BackupRowsTest {

    private final List<TestGroup> all = TestGroup.three(Safeguards.ALL);
    private final TestGroup leader = all.getFirst();

    private Reply ask(CutStep step) {
        Request command = Request.of(CutStep.COMMAND, step.name(), "id");
        return Objects.requireNonNull(leader.ask(new GroupOperation.Cut(command), all));
    }

    @Test
    void leavesOutTheSizeOfALargeCollection() {
        leader.lead(all.get(1), all.get(2));
        for (int i = 0; i < 30; i++) {
            leader.ask(new GroupOperation.Command(Request.of("RPUSH", "large", "v".repeat(4_000))), all);
        }
        Key key = Key.of("large");
        Item stored = leader.allRows().get(key).item();
        assertFalse(stored.needsMeasuring());

        ask(CutStep.HOLD);
        ask(CutStep.FREEZE);
        Reply page = ((Reply.Array) ask(CutStep.PAGE)).elements().getLast();
        BytesReader in = new BytesReader(((Reply.Bulk) page).bytes());
        Map<Key, Item> sent = new TreeMap<>();
        while (!in.isAtEnd()) {
            sent.put(Key.ofOwned(in.bytes()), Item.readFrom(in));
        }
        assertEquals(stored.content(), sent.get(key).content());
        assertTrue(sent.get(key).needsMeasuring());
    }
}
