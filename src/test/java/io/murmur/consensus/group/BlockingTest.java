package io.murmur.consensus.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.caller.BlockedCalls;
import io.murmur.consensus.group.caller.CallerSettings;
import io.murmur.consensus.group.caller.CallerStep;
import io.murmur.consensus.group.caller.GroupCaller;
import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.caller.Served;
import io.murmur.consensus.group.leader.GroupSettings;
import io.murmur.consensus.group.message.GroupFormat;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.message.GroupStep;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.consensus.group.state.Caller;
import io.murmur.consensus.group.state.Checkpoint;
import io.murmur.consensus.raft.RaftRecord;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.consensus.raft.RaftSettings;
import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.Notice;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Blocking commands between a caller and a group of one replica, in virtual time.
final class BlockingTest implements GroupStep, CallerStep {
    private static final NodeId SELF = new NodeId(1);

    private final Checkpoint state = Checkpoint.empty(true);
    private final GroupReplica replica = new GroupReplica(
            new RaftReplica(
                    SELF,
                    Replicas.first(List.of(SELF)),
                    state.toLogState(Safeguards.ALL),
                    new RaftSettings(50, 100, 1 << 20, 100, 1 << 20, Safeguards.ALL),
                    new SplittableRandom(1)),
            new Engine(1 << 20),
            new MemoryRows(new TreeMap<>()),
            state,
            new GroupSettings(1 << 24, CommandEnvironment.STANDALONE, Safeguards.ALL),
            new SplittableRandom(1));
    private GroupCaller caller = callerOf(1, Safeguards.ALL);

    private final ArrayDeque<GroupMessage> messages = new ArrayDeque<>();
    private final Map<Long, Reply> answers = new TreeMap<>();
    private final Set<Long> gone = new TreeSet<>();
    private long millis;
    private long lastId;
    private int wakings;
    private boolean losesWakings;
    private boolean isDiskSlow;

    private static GroupCaller callerOf(long start, Safeguards safeguards) {
        return new GroupCaller(new Caller(SELF, start), List.of(SELF), new CallerSettings(10, 1_000, safeguards));
    }

    @BeforeEach
    void elect() {
        call("PING");
        pass(100);
    }

    private long call(String command) {
        lastId++;
        var call = new GroupRequest(
                lastId, lastId, 0, GroupOperation.of(false, List.of(), List.of(Request.of(command.split(" ", -1)))));
        caller.submit(command.matches("(B|KV.AWAIT).*") ? call.asBlocking() : call, 5_000, this);
        pass(1);
        return lastId;
    }

    private void pass(int span) {
        for (long end = millis + span; millis < end; millis++) {
            caller.tick(this);
            do {
                GroupMessage message = messages.poll();
                if (message instanceof GroupMessage.Submit submit) {
                    replica.submit(submit, this);
                } else if (message instanceof GroupMessage.ToCaller answer) {
                    caller.receive(SELF, answer, this);
                }
                replica.endBatch(this);
                if (!isDiskSlow) {
                    replica.onSynced(replica.writtenRecordCount(), this);
                }
            } while (!messages.isEmpty());
        }
    }

    private static Reply popped(String job) {
        return Reply.texts(List.of("queue", job));
    }

    @Test
    void wakesOneClientForEachElementInTheOrderOfArrival() {
        List<Long> waiting = IntStream.range(0, 100)
                .mapToObj(_ -> call("BLPOP other queue 0"))
                .toList();
        // Each blocked command is retried in the meantime, and keeps its place in the queue.
        pass(2 * BlockedCalls.RETRY_MILLIS_MAX);
        call("RPUSH queue a b");
        pass(1_000);
        assertEquals(
                Arrays.asList(popped("a"), popped("b"), null),
                waiting.stream().limit(3).map(answers::get).toList(),
                answers::toString);
        assertEquals(2, wakings);
    }

    @Test
    void popsNothingForDisconnectedClients() {
        IntStream.range(0, 50).forEach(_ -> gone.add(call("BLPOP queue 0")));
        long last = call("BLPOP queue 0");
        call("RPUSH queue a");
        pass(200);
        assertEquals(popped("a"), answers.get(last));
        assertFalse(caller.needsTicks());
    }

    /// A coordinator abandons its wait in this group when another group has woken it.
    @Test
    void reservesNoKeyForAnAbandonedWaitOfACoordinator() {
        gone.add(call("KV.AWAIT 0 queue 0"));
        call("RPUSH queue a");
        assertEquals(1, wakings);
        call("LPOP queue");

        long waiting = call("BLPOP queue 0");
        call("RPUSH queue b");
        assertEquals(popped("b"), answers.get(waiting));
    }

    @Test
    void servesClientThatWasNotWoken() {
        losesWakings = true;
        long waiting = call("BLPOP queue 0");
        call("RPUSH queue a");
        assertNull(answers.get(waiting));
        pass(BlockedCalls.RETRY_MILLIS_MAX + 100);
        assertEquals(popped("a"), answers.get(waiting));
    }

    @Test
    void endsOnlyBetweenAttempts() {
        long served = call("BLPOP queue 0.2");
        long late = call("BLPOP queue 0.2");
        isDiskSlow = true;
        call("RPUSH queue a");
        pass(150);
        assertNull(answers.get(late));
        pass(150);
        assertEquals(Replies.NULL_ARRAY, answers.get(late));
        isDiskSlow = false;
        pass(1);
        assertEquals(popped("a"), answers.get(served));
    }

    @Test
    void noticesWhenWaitEndsDuringAttempt() {
        caller = callerOf(2, Safeguards.without(Safeguard.END_WAIT_BETWEEN_ATTEMPTS));
        long served = call("BLPOP queue 0.2");
        isDiskSlow = true;
        call("RPUSH queue a");
        pass(300);
        assertEquals(Replies.NULL_ARRAY, answers.get(served), "told nil while its element is being taken");
    }

    @Test
    void letsReplicasForgetALargeAnswer() {
        call("RPUSH queue " + "x".repeat(200_000));
        call("BLPOP queue 0");
        pass(10);
        BytesWriter kept = new BytesWriter(64);
        replica.state().writeTo(kept);
        assertTrue(kept.size() < 1_000);
        assertFalse(caller.needsTicks());
    }

    @Override
    public Now now() {
        return new Now(millis * 1_000_000, millis);
    }

    @Override
    public long roundTripNanos(NodeId node) {
        return 0;
    }

    @Override
    public boolean isReachable(NodeId node) {
        return true;
    }

    @Override
    public void send(NodeId to, Message message) {
        boolean wakes = message instanceof GroupMessage.Woken;
        wakings += wakes ? 1 : 0;
        if (!(wakes && losesWakings)) {
            BytesWriter bytes = new BytesWriter(64);
            GroupFormat.write((GroupMessage) message, bytes);
            messages.add(GroupFormat.read(new BytesReader(bytes.toByteArray())));
        }
    }

    @Override
    public void answer(long id, Reply reply, Served served) {
        assertNull(answers.put(id, reply));
    }

    @Override
    public void giveUp(long id, boolean mayHaveRun) {
        throw new AssertionError("no answer to " + id);
    }

    @Override
    public boolean isAwaited(long id) {
        return !gone.contains(id);
    }

    @Override
    public void deliver(Notice notice) {}

    @Override
    public void announce(GroupMessage.Announced announced) {}

    @Override
    public void write(RaftRecord record) {}

    @Override
    public void load(WantedRows wanted) {}
}
