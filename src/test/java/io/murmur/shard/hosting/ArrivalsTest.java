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
import java.util.Objects;
import org.junit.jupiter.api.Test;

/// The tests identify each message by its size.
final class ArrivalsTest {

    private final Arrivals arrivals = new Arrivals();

    /// Returns a command whose number is also its size.
    ///
    /// @param after the number of the previous command of its connection, or 0
    static Arrivals.AddressedMessage command(long node, long number, long after) {
        return command(node, number, after, Request.of("PING"));
    }

    static Arrivals.AddressedMessage command(long node, long number, long after, Request request) {
        NodeId from = new NodeId(node);
        var submit = new GroupMessage.Submit(
                new GroupMessage.AttemptId(new Caller(from, 1), number, 1),
                1,
                after,
                false,
                Client.forDatabase(0),
                null,
                new GroupOperation.Command(request));
        return new Arrivals.AddressedMessage(from, new GroupId(0), submit, number, 0);
    }

    static Arrivals.AddressedMessage reply(long name) {
        return new Arrivals.AddressedMessage(new NodeId(1), new GroupId(0), new GroupMessage.Woken(1), name, 0);
    }

    private List<Long> takeAll(boolean takesCommands) {
        List<Long> names = new ArrayList<>();
        for (var one = arrivals.poll(takesCommands); one != null; one = arrivals.poll(takesCommands)) {
            names.add(one.bytes());
        }
        return names;
    }

    @Test
    void dropsFramesOnlyWhileTheBacklogExceedsItsLimit() {
        arrivals.addFrame(List.of(reply(10)), 10);
        arrivals.addFrame(List.of(reply(99), command(1, 11, 0)), 10);
        arrivals.addFrame(List.of(reply(1), reply(2)), 10);
        arrivals.add(reply(3));
        assertEquals(List.of(10L, 99L, 3L), takeAll(false));

        arrivals.addFrame(List.of(reply(4)), 10);
        assertEquals(List.of(4L, 11L), takeAll(true));
    }

    @Test
    void overflowAlsoDropsDeferredCommands() {
        arrivals.add(command(1, 1, 0));
        assertEquals(List.of(), takeAll(false));
        arrivals.addFrame(List.of(reply(11), command(2, 2, 0)), 10);
        arrivals.addFrame(List.of(reply(3)), 10);
        assertEquals(List.of(11L, 2L), takeAll(true));
    }

    @Test
    void keepsTheOrderWhileThereIsTime() {
        arrivals.add(command(1, 1, 0));
        arrivals.add(reply(2));
        arrivals.add(command(2, 3, 0));
        assertEquals(List.of(1L, 2L, 3L), takeAll(true));
    }

    @Test
    void repliesAndOtherConnectionsPassALongPipeline() {
        arrivals.add(command(1, 11, 0));
        arrivals.add(command(1, 12, 11));
        arrivals.add(reply(1));
        assertEquals(List.of(1L), takeAll(false));
        assertTrue(arrivals.hasMessages());
        arrivals.add(command(1, 13, 12));
        arrivals.add(command(2, 21, 0));
        arrivals.add(command(1, 14, 0));
        arrivals.add(reply(2));
        assertEquals(2, Objects.requireNonNull(arrivals.poll(true)).bytes());
        assertEquals(11, Objects.requireNonNull(arrivals.poll(true)).bytes());
        arrivals.beginBatch(true);
        assertEquals(List.of(21L, 14L, 12L, 13L), takeAll(true));
        assertFalse(arrivals.hasMessages());
    }

    @Test
    void dropsDeferredCommands() {
        arrivals.add(command(1, 11, 0));
        arrivals.add(command(1, 12, 11));
        arrivals.markSlow(Objects.requireNonNull(arrivals.poll(true)));
        assertEquals(List.of(), takeAll(true));
        assertTrue(arrivals.hasSlowPipelines());
        arrivals.dropDeferred();
        assertFalse(arrivals.hasSlowPipelines());
        arrivals.add(command(1, 13, 12));
        assertEquals(List.of(13L), takeAll(true));
    }
}
