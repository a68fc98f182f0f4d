package io.murmur.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.client.MemberEvent.Kind;
import io.murmur.client.internal.routing.Address;
import io.murmur.client.internal.routing.Topology;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class MemberWatchTest {

    private static Topology.Node node(String name, boolean isReachable) {
        return new Topology.Node(name, new Address(name, 1), "z", isReachable);
    }

    private static MemberEvent event(Kind kind, String name) {
        return new MemberEvent(kind, name, "z");
    }

    @Test
    void reportsEachKindOfChange() {
        assertEquals(
                List.of(
                        event(Kind.UNREACHABLE, "b"),
                        event(Kind.REACHABLE, "c"),
                        event(Kind.JOINED, "e"),
                        event(Kind.UNREACHABLE, "e"),
                        event(Kind.LEFT, "d")),
                MemberWatch.changes(
                        List.of(node("a", true), node("b", true), node("c", false), node("d", true)),
                        List.of(node("a", true), node("b", false), node("c", true), node("e", false))));
    }

    @Test
    void survivesAFailingListenerAndEndsWithTheClient() throws InterruptedException {
        BlockingQueue<Thread> calls = new LinkedBlockingQueue<>();
        AtomicBoolean isClosed = new AtomicBoolean();
        try (var _ = new MemberWatch(
                () -> List.of(node("a", true), node("b", true)),
                _ -> {
                    calls.add(Thread.currentThread());
                    throw new IllegalStateException("expected");
                },
                isClosed::get)) {
            Thread thread = calls.poll(1, TimeUnit.MINUTES);
            assertEquals(thread, calls.poll(1, TimeUnit.MINUTES));

            isClosed.set(true);
            assertTrue(thread.join(Duration.ofMinutes(1)));
        }
    }
}
