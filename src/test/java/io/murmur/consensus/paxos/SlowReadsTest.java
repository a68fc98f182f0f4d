package io.murmur.consensus.paxos;

import static io.murmur.consensus.paxos.PlayedGroup.A;
import static io.murmur.consensus.paxos.PlayedGroup.B;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Replies;
import org.junit.jupiter.api.Test;

/// Tests a replica whose disk does not answer reads.
final class SlowReadsTest {

    private static final long PARKED_MAX = PaxosReplica.PARKED_BYTES_MAX / PaxosReplica.REQUEST_OVERHEAD_BYTES;

    @Test
    void limitsTheRequestsThatWaitAndResumesAfterwards() {
        PlayedGroup group = new PlayedGroup(Safeguards.ALL);
        PlayedNode slow = group.node(A);
        slow.hasSlowDisk = true;
        slow.isOnDisk = _ -> true;
        for (int id = 1; id <= 2 * PARKED_MAX; id++) {
            slow.replica().receive(B, new PaxosMessage.Read(id, group.replicas.epoch(), Key.of("k" + id)));
        }
        int parked = slow.loads;
        assertTrue(parked > PARKED_MAX / 2 && parked <= PARKED_MAX, "parked " + parked);

        var declined =
                new GroupMessage.Declined(group.submit(A, "SET", "k", "v").attemptId(), false, null);
        assertTrue(group.sent.stream().anyMatch(sent -> sent.message().equals(declined)));
        assertEquals(parked, slow.loads);

        slow.isOnDisk = _ -> false;
        slow.replica().onRowsLoaded();
        assertEquals(
                parked,
                group.sent.stream()
                        .filter(sent -> sent.message() instanceof PaxosMessage.Holds)
                        .count());

        slow.isOnDisk = _ -> true;
        GroupMessage.Submit waiting = group.submit(A, "SET", "k", "v");
        assertEquals(parked + 1, slow.loads);
        slow.isOnDisk = _ -> false;
        slow.replica().onRowsLoaded();
        group.pass(100);
        assertEquals(Replies.OK, group.replyTo(waiting));
    }
}
