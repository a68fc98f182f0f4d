package io.murmur.shard.hosting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.state.Caller;
import io.murmur.engine.keyspace.Client;
import io.murmur.machine.NodeId;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The tests identify each message by its size.
final class ArrivalsTest {

    private final Arrivals arrivals = new Arrivals();

    private void command(long node, long name) {
        NodeId from = new NodeId(node);
        var submit = new GroupMessage.Submit(
                new GroupMessage.AttemptId(new Caller(from, 1), name, 1),
                1,
                0,
                false,
                Client.forDatabase(0),
                null,
                new GroupOperation.Command(Request.of("PING")));
        arrivals.add(new Arrivals.AddressedMessage(from, new GroupId(0), submit, name, 0));
    }

    private void reply(long name) {
        arrivals.add(new Arrivals.AddressedMessage(new NodeId(1), new GroupId(0), new GroupMessage.Woken(1), name, 0));
    }

    private List<Long> takeAll(boolean takesCommands) {
        List<Long> names = new ArrayList<>();
        for (var one = arrivals.poll(takesCommands); one != null; one = arrivals.poll(takesCommands)) {
            names.add(one.bytes());
        }
        return names;
    }

    @Test
    void keepsTheOrderWhileThereIsTime() {
        command(1, 1);
        reply(2);
        command(2, 3);
        assertEquals(List.of(1L, 2L, 3L), takeAll(true));
    }

    @Test
    void repliesAndOtherNodesPassALongPipeline() {
        command(1, 11);
        command(1, 12);
        reply(1);
        assertEquals(List.of(1L), takeAll(false));
        assertFalse(arrivals.isEmpty());
        command(1, 13);
        command(2, 21);
        reply(2);
        assertEquals(List.of(2L, 11L, 21L, 12L, 13L), takeAll(true));
        assertTrue(arrivals.isEmpty());
    }
}
