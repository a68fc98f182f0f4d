package io.murmur.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/// Tests how long a recovered node waits for other members before it reports that it is ready.
class ReadinessGateTest {

    private static final ReadinessGate USUAL = new ReadinessGate(1_500, 250);
    private static final List<InetSocketAddress> ONE = List.of(InetSocketAddress.createUnresolved("127.0.0.1", 1));

    @Test
    void waitsLongestForRunningMembersWhenTooFewAreReachable() {
        assertEquals(0, USUAL.timeoutMillis(new ReadinessGate.View(List.of(), true), false));
        assertEquals(2_000, USUAL.timeoutMillis(new ReadinessGate.View(ONE, true), false));
        assertEquals(9_000, USUAL.timeoutMillis(new ReadinessGate.View(ONE, true), true));
        assertEquals(9_000, USUAL.timeoutMillis(new ReadinessGate.View(ONE, false), false), "a node that starts alone");
        assertEquals(60_000, USUAL.timeoutMillis(new ReadinessGate.View(ONE, false), true));
    }

    /// A report from another thread could arrive after the node has become ready, and would overwrite that state.
    @Test
    void reportsMembersItWaitsForOnTheWaitingThread() throws Exception {
        try (ServerSocket member = new ServerSocket(0, 50, java.net.InetAddress.getLoopbackAddress())) {
            var address = InetSocketAddress.createUnresolved("127.0.0.1", member.getLocalPort());
            List<InetSocketAddress> told = new CopyOnWriteArrayList<>();
            List<Thread> reporters = new CopyOnWriteArrayList<>();
            List<Integer> looks = new ArrayList<>();
            new ReadinessGate(1_000_000, 1)
                    .await(
                            () -> {
                                looks.add(looks.size());
                                return new ReadinessGate.View(told.isEmpty() ? List.of(address) : List.of(), false);
                            },
                            members -> {
                                reporters.add(Thread.currentThread());
                                told.addAll(members);
                            });
            assertEquals(List.of(Thread.currentThread()), reporters);
            assertEquals(address, told.getFirst());
            assertTrue(looks.size() > 1);
        }
    }
}
