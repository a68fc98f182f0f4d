package io.murmur.consensus.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.engine.keyspace.Notice;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class GroupCallerTest implements CallerStep {
    private static final NodeId OLD = new NodeId(1);
    private static final NodeId NEW = new NodeId(2);

    private final Caller self = new Caller(NEW, 1);
    private final GroupCaller caller = callerWith(Safeguards.ALL);
    private final List<Long> sentToNew = new ArrayList<>();
    private final List<Notice> delivered = new ArrayList<>();

    @Test
    void sendsAgainWhatTheLastLeaderDeclinesLate() {
        for (long id = 1; id <= 2; id++) {
            caller.submit(
                    new GroupRequest(id, id, 0, GroupOperation.of(false, List.of(), List.of(Request.of("PING")))),
                    5_000,
                    this);
        }
        for (long number = 1; number <= 2; number++) {
            caller.receive(OLD, new GroupMessage.Declined(new GroupMessage.Name(self, number, 1), false, NEW), this);
            caller.tick(this);
        }
        assertEquals(List.of(1L, 2L), sentToNew);
    }

    @Test
    void deliversOnceWhatTwoLeadersAnnounce() {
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
        return new Now(0, 0);
    }

    @Override
    public boolean isReachable(NodeId node) {
        return true;
    }

    @Override
    public void send(NodeId to, Message message) {
        if (to.equals(NEW)) {
            sentToNew.add(((GroupMessage.Submit) message).name().number());
        }
    }

    @Override
    public void answer(long id, Reply reply, Served served) {}

    @Override
    public void giveUp(long id, boolean mayHaveRun) {}

    @Override
    public boolean isAwaited(long id) {
        return true;
    }

    @Override
    public void deliver(Notice notice) {
        delivered.add(notice);
    }
}
