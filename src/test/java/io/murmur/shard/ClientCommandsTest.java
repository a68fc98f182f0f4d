package io.murmur.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.caller.Served;
import io.murmur.consensus.group.local.ReadMode;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.machine.NodeId;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClientCommandsTest {

    private static final int BYTES_MAX = 100_000;
    private static final int MINUTE_MILLIS = 60_000;
    private static final Served SERVED = new Served(new NodeId(1), 0);

    private final ClientCommands commands = new ClientCommands(Runnable::run, new ClientCommands.Limits(5, BYTES_MAX));
    /// Numbers of the connections whose commands were sent, in order.
    private final List<Long> sent = new ArrayList<>();
    private final List<String> answers = new ArrayList<>();
    private long lastId;

    @BeforeEach
    void open() {
        commands.open((_, run, _, _) -> {
            run.forEach(call -> sent.add(call.connection()));
            lastId = run.getLast().id();
        });
    }

    private void submit(long connection, int bytes, int timeoutMillis) {
        submit(commands, 0, connection, bytes, timeoutMillis);
    }

    private void submit(ClientCommands target, int group, long connection, int bytes, int timeoutMillis) {
        Request request = Request.of("SET", "k", "x".repeat(bytes));
        var call = new GroupRequest(0, connection, 0, GroupOperation.of(false, List.of(), List.of(request)));
        target.submit(new GroupId(group), call, timeoutMillis, new ClientCommands.Receiver() {
            @Override
            public void onReply(Reply reply, Served served) {
                answers.add("answered " + connection);
            }

            @Override
            public void onNoReply(boolean mayHaveRun) {
                answers.add("gave up " + connection);
            }

            @Override
            public void onOverloaded() {
                answers.add("overloaded " + connection);
            }
        });
    }

    @Test
    void largeCommandsWaitForEachOther() {
        submit(1, 2 * BYTES_MAX, MINUTE_MILLIS);
        submit(2, BYTES_MAX / 2, MINUTE_MILLIS);
        submit(3, BYTES_MAX / 4, MINUTE_MILLIS);
        assertEquals(List.of(1L), sent, "one at least");
        commands.onReply(lastId, Replies.OK, SERVED);
        assertEquals(List.of(1L, 2L, 3L), sent);
        assertEquals(List.of("answered 1"), answers);
    }

    @Test
    void smallCommandsPassLargeOnesOfOtherConnections() {
        submit(1, BYTES_MAX, MINUTE_MILLIS);
        submit(2, BYTES_MAX, MINUTE_MILLIS);
        submit(2, 1, MINUTE_MILLIS);
        submit(3, 1, MINUTE_MILLIS);
        assertEquals(List.of(1L, 3L), sent);
    }

    @Test
    void commandThatWaitsTooLongFailsAsOverloaded() {
        submit(1, BYTES_MAX, MINUTE_MILLIS);
        submit(2, BYTES_MAX, 0);
        submit(3, BYTES_MAX, MINUTE_MILLIS);
        commands.onNoReply(lastId, true);
        assertEquals(Set.of("gave up 1", "overloaded 2"), Set.copyOf(answers));
        assertEquals(List.of(1L, 3L), sent);
    }

    @Test
    void refusesMoreCommandsThanMayWait() {
        for (int i = 1; i <= 6; i++) {
            submit(i, 1, MINUTE_MILLIS);
        }
        assertEquals(List.of("overloaded 6"), answers);
        assertEquals(5, commands.inFlight());
    }

    @Test
    void sendsConsecutiveCommandsForOneGroupAsARun() {
        List<Runnable> tasks = new ArrayList<>();
        List<String> runs = new ArrayList<>();
        var queued = new ClientCommands(tasks::add, new ClientCommands.Limits(5, BYTES_MAX));
        queued.open((group, run, _, _) ->
                runs.add(group + ": " + run.stream().map(GroupRequest::id).toList()));
        for (int group : new int[] {7, 7, 8, 7}) {
            submit(queued, group, 1, 1, MINUTE_MILLIS);
        }
        assertEquals(1, tasks.size());
        tasks.getFirst().run();
        assertEquals(List.of("7: [1, 2]", "8: [3]", "7: [4]"), runs);
    }

    @Test
    void passesEachOutcomeOfABurstWithItsPosition() {
        List<GroupRequest> requests = new ArrayList<>();
        commands.open((_, run, _, _) -> requests.addAll(run));
        submitBurst(4);
        submitBurst(2);
        assertEquals(4, commands.inFlight());

        commands.onReplies(requests.subList(2, 4), List.of(Replies.OK, Replies.OK), SERVED);
        commands.onNoReply(requests.get(1).id(), true);
        commands.onReplies(requests, Collections.nCopies(4, Replies.OK), SERVED);

        assertEquals(List.of("overloaded", "2 from 2", "gave up 1", "1 from 0"), answers);
        assertEquals(0, commands.inFlight());
    }

    private void submitBurst(int size) {
        Request get = Request.of("GET", "k");
        var burst = new ClientCommands.Submission(
                new GroupRequest(0, 1, 0, new GroupOperation.Command(get)),
                Collections.nCopies(size, get),
                ReadMode.LINEARIZABLE);
        commands.submit(new GroupId(0), burst, MINUTE_MILLIS, System.nanoTime(), new ClientCommands.Receiver() {
            @Override
            public void onReply(Reply reply, Served served) {
                answers.add("answered without a position");
            }

            @Override
            public void onReplies(int position, List<Reply> replies, Served served, long nowNanos) {
                answers.add(replies.size() + " from " + position);
            }

            @Override
            public void onNoReply(boolean mayHaveRun) {
                answers.add("gave up without a position");
            }

            @Override
            public void onNoReply(int position, boolean mayHaveRun) {
                answers.add("gave up " + position);
            }

            @Override
            public void onOverloaded() {
                answers.add("overloaded");
            }
        });
    }

    @Test
    void findsACommandThatManyOthersHaveOvertaken() {
        submit(1, 1, MINUTE_MILLIS);
        long waitingId = lastId;
        for (int i = 0; i < 10_000; i++) {
            submit(2, 1, MINUTE_MILLIS);
            assertTrue(commands.isAwaited(waitingId));
            commands.onReply(lastId, Replies.OK, SERVED);
        }
        commands.onNoReply(waitingId, true);
        commands.onNoReply(waitingId, true);
        assertEquals(List.of("answered 2", "gave up 1"), answers.subList(9_999, answers.size()));
        assertEquals(0, commands.inFlight());
    }
}
