package io.murmur.consensus.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.message.GroupFormat;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.state.Caller;
import io.murmur.engine.keyspace.Client;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests which commands wait at a leader, and the timings that the leader reports for them.
final class LeaderQueuesTest {

    private static final long MILLI = 1_000_000;
    private static final NodeId CALLER = new NodeId(7);

    private final List<TestGroup> all = TestGroup.three(Safeguards.ALL);
    private final TestGroup first = all.get(0);
    private final TestGroup second = all.get(1);
    private final TestGroup third = all.get(2);

    private static void submit(TestGroup leader, long number, long after, String... command) {
        var name = new GroupMessage.AttemptId(new Caller(CALLER, 1), number, 1);
        leader.submit(new GroupMessage.Submit(
                name, 1, after, false, Client.forDatabase(0), null, new GroupOperation.Command(Request.of(command))));
    }

    private void settle() {
        TestGroup.settle(first, second, third);
    }

    @Test
    void holdsOnlyTheConnectionThatWaitsForTheDisk() {
        first.lead(second, third);
        first.onDisk.add(Key.of("cold"));
        submit(first, 1, 0, "INCR", "cold");
        submit(first, 2, 1, "INCR", "shared");
        submit(first, 3, 0, "INCR", "shared");
        submit(first, 4, 3, "INCR", "shared");
        settle();
        assertNull(first.answer(7, 2));
        assertEquals(Reply.number(2), first.answer(7, 4));

        first.loaded();
        settle();
        assertEquals(Reply.number(1), first.answer(7, 1));
        assertEquals(Reply.number(3), first.answer(7, 2));
    }

    @Test
    void loadsTheRowsOfAPipelineTogether() {
        first.lead(second, third);
        for (int number = 1; number <= 16; number++) {
            first.onDisk.add(Key.of("key" + number));
            submit(first, number, number - 1, "INCR", "key" + number);
        }
        first.loaded();
        settle();
        assertEquals(Reply.number(1), first.answer(7, 16));
    }

    @Test
    void replacesAStringWithoutReadingItBesideALargeCollection() {
        first.lead(second, third);
        submit(first, 1, 0, "RPUSH", "list", "x".repeat(900), "y".repeat(900));
        submit(first, 2, 0, "SET", "text", "old");
        settle();
        first.onDisk.addAll(List.of(Key.of("list"), Key.of("text")));
        submit(first, 3, 0, "SET", "text", "new");
        submit(first, 4, 0, "SET", "list", "new");
        settle();
        assertEquals(Replies.OK, first.answer(7, 3));
        assertNull(first.answer(7, 4), "the pages of the list have to be freed");
    }

    @Test
    void reportsQueueTimeSeparatelyFromReplicationTime() {
        first.lead(second, third);
        first.onDisk.add(Key.of("cold"));
        submit(first, 1, 0, "INCR", "cold");
        first.nanos += 473 * MILLI;
        first.loaded();
        first.nanos += 2 * MILLI;
        settle();
        var answered = (GroupMessage.Answered) first.takeReplies(CALLER).getFirst();
        assertEquals(475_000, answered.micros());
        assertEquals(473_000, answered.queuedMicros());

        BytesWriter out = new BytesWriter(0);
        GroupFormat.write(answered, out);
        assertEquals(answered, GroupFormat.read(new BytesReader(out.toByteArray())));
    }

    @Test
    void appendsNothingWhileThePreferredReplicaTakesOver() {
        second.lead(first, third);
        second.nanos += 1_000 * MILLI;
        second.tick();
        submit(second, 1, 0, "SET", "key", "value");
        second.deliver(third);
        settle();
        assertTrue(first.isLeader());
        assertEquals(2, first.raft.term());
        assertInstanceOf(GroupMessage.Declined.class, second.takeReplies(CALLER).getFirst());
    }

    @Test
    void servesAgainIfThePreferredReplicaDoesNotTakeOver() {
        second.lead(first, third);
        second.nanos += 1_000 * MILLI;
        second.tick();
        second.nanos += 30 * MILLI;
        submit(second, 1, 0, "SET", "key", "value");
        TestGroup.settle(second, third);
        assertEquals(Replies.OK, second.answer(7, 1));
    }
}
