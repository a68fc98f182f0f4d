package io.murmur.consensus.group.caller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.state.Caller;
import io.murmur.engine.keyspace.Notice;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class GroupCallerTest implements CallerStep {
    private static final NodeId OLD = new NodeId(1);
    private static final NodeId NEW = new NodeId(2);

    private final Caller self = new Caller(NEW, 1);
    private final GroupCaller caller = callerWith(Safeguards.ALL);
    private final List<Long> sentToNew = new ArrayList<>();
    private final List<Notice> delivered = new ArrayList<>();

    private final Departure departure = new Departure();
    private final List<Served> served = new ArrayList<>();
    private final Map<Long, Reply> replies = new HashMap<>();
    private final List<Long> givenUp = new ArrayList<>();
    private long nanos;

    @Test
    void excludesTimeBeforeSendingFromLinkTime() {
        ping(1);
        departure.markSent(400_000);
        nanos = 450_000;

        caller.receive(OLD, answered(30, 10, 5), this);

        assertEquals(List.of(new Served(OLD, 30_000, 10_000, 5_000, 20_000)), served);
    }

    /// The command was sent just after a long one had ended at the leader.
    @Test
    void limitsTheWaitingTimeOfTheLeaderToTheRoundTrip() {
        ping(1);
        departure.markSent(0);
        nanos = 50_000;

        caller.receive(OLD, answered(430, 410, 5), this);

        assertEquals(List.of(new Served(OLD, 50_000, 30_000, 5_000, 0)), served);
    }

    private void ping(long id) {
        caller.submit(
                new GroupRequest(id, id, 0, GroupOperation.of(false, List.of(), List.of(Request.of("PING")))),
                5_000,
                this);
    }

    private GroupMessage.Answered answered(long micros, long queuedMicros, long ranMicros) {
        return new GroupMessage.Answered(
                new GroupMessage.AttemptId(self, 1, 1), Replies.OK, micros, queuedMicros, ranMicros);
    }

    @Test
    void resendsCommandsThatOldLeaderDeclinesLate() {
        for (long id = 1; id <= 2; id++) {
            ping(id);
        }
        for (long number = 1; number <= 2; number++) {
            caller.receive(
                    OLD, new GroupMessage.Declined(new GroupMessage.AttemptId(self, number, 1), false, NEW), this);
            caller.tick(this);
        }
        assertEquals(List.of(1L, 2L), sentToNew);
    }

    private void submitPipeline(String... commands) {
        List<GroupRequest> pipeline = new ArrayList<>();
        for (String command : commands) {
            Request request = Request.of(command.split(" ", -1));
            pipeline.add(new GroupRequest(pipeline.size() + 1, 7, 0, new GroupOperation.Command(request)));
        }
        caller.submitPipeline(pipeline, 5_000, this);
    }

    private void reply(long number, Reply reply) {
        caller.receive(
                OLD, new GroupMessage.Answered(new GroupMessage.AttemptId(self, number, 1), reply, 30, 10, 8), this);
    }

    @Test
    void combinesConsecutiveShortWritesAndSplitsTheirReply() {
        submitPipeline("SET a 1", "INCR a", "SET a 3 GET", "GET a", "INCR a");
        departure.markSent(0);
        nanos = 50_000;
        reply(1, new Reply.Array(List.of(Replies.OK, new Reply.Int(2))));
        for (long number = 2; number <= 4; number++) {
            reply(number, new Reply.Int(-number));
        }

        assertEquals(
                Map.of(
                        1L,
                        Replies.OK,
                        2L,
                        new Reply.Int(2),
                        3L,
                        new Reply.Int(-2),
                        4L,
                        new Reply.Int(-3),
                        5L,
                        new Reply.Int(-4)),
                replies);
        assertEquals(4_000, served.getFirst().ranNanos());
    }

    @Test
    void passesAnErrorOfCombinedWritesToEachOfThem() {
        submitPipeline("SET a 1", "SET b 1");
        Reply refusal = new Reply.Failure("OOM", "full");
        reply(1, refusal);

        assertEquals(Map.of(1L, refusal, 2L, refusal), replies);
    }

    @Test
    void givesUpAllCombinedWritesAfterATimeout() {
        submitPipeline(
                Collections.nCopies(CombinedCommands.COMMANDS_MAX + 2, "INCR a").toArray(String[]::new));
        for (int tick = 0; tick < 600; tick++) {
            nanos += 10_000_000;
            caller.tick(this);
        }

        assertEquals(
                LongStream.rangeClosed(1, CombinedCommands.COMMANDS_MAX + 2)
                        .boxed()
                        .toList(),
                givenUp);
    }

    @Override
    public boolean mayCombineWrites() {
        return true;
    }

    @Test
    void deliversAnnouncementOfTwoLeadersOnce() {
        assertEquals(500, deliveredOf500(caller));
        assertEquals(1_000, deliveredOf500(callerWith(Safeguards.without(Safeguard.ANNOUNCE_ONCE))));
    }

    private GroupCaller callerWith(Safeguards safeguards) {
        return new GroupCaller(self, List.of(OLD, NEW), new CallerSettings(10, 1_000, safeguards));
    }

    private int deliveredOf500(GroupCaller told) {
        delivered.clear();
        List<Notice> notices = List.of(new Notice.KeyEvent(Notice.GENERIC, "del", Key.of("k")));
        for (NodeId leader : List.of(OLD, NEW)) {
            LongStream.range(0, 500)
                    .forEach(index -> told.receive(leader, new GroupMessage.Announced(index, 1, notices), this));
        }
        return delivered.size();
    }

    @Override
    public Now now() {
        return new Now(nanos, 0);
    }

    @Override
    public Departure departure() {
        return departure;
    }

    @Override
    public boolean isReachable(NodeId node) {
        return true;
    }

    @Override
    public void send(NodeId to, Message message) {
        if (to.equals(NEW) && message instanceof GroupMessage.Submit submit) {
            sentToNew.add(submit.attemptId().number());
        }
    }

    @Override
    public void answer(long id, Reply reply, Served times) {
        served.add(times);
        replies.put(id, reply);
    }

    @Override
    public void giveUp(long id, boolean mayHaveRun) {
        givenUp.add(id);
    }

    @Override
    public boolean isAwaited(long id) {
        return true;
    }

    @Override
    public void deliver(Notice notice) {
        delivered.add(notice);
    }
}
