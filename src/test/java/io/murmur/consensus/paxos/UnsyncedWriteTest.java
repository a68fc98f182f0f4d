package io.murmur.consensus.paxos;

import static io.murmur.consensus.paxos.PlayedGroup.A;
import static io.murmur.consensus.paxos.PlayedGroup.B;
import static io.murmur.consensus.paxos.PlayedGroup.C;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Reply;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A write that is not on disk yet delays only the commands for its own key.
final class UnsyncedWriteTest {

    @Test
    void readOfAnotherKeyDoesNotWaitForTheSync() {
        PlayedGroup group = new PlayedGroup(Safeguards.ALL);
        group.ask(A, "SET", "k", "old");
        group.ask(A, "SET", "other", "1");
        List.of(A, B, C).forEach(id -> group.node(id).isSyncStuck = true);

        assertNull(group.replyTo(group.submit(A, "SET", "k", "new")));

        assertEquals(Reply.bulk("1"), group.replyTo(group.submit(A, "GET", "other")));
        assertNull(group.replyTo(group.submit(B, "GET", "k")));
    }

    @Test
    void keyIsSyncedWithItsLastEntryAndTheAcceptorState() {
        Ledger ledger = new Ledger(true);
        Key first = Key.of("first");
        Key second = Key.of("second");
        List.of(first, second, first).forEach(key -> {
            var _ = ledger.store(key, Ballot.NONE, Proposal.NONE, 0);
        });

        ledger.synced(2);
        assertFalse(ledger.isSynced(first));
        assertTrue(ledger.isSynced(second));

        var _ = ledger.changeState(ledger.state());
        ledger.synced(3);
        assertFalse(ledger.isSynced(second));
        ledger.synced(4);
        assertTrue(ledger.isSynced(first) && ledger.isSynced(second));
    }
}
