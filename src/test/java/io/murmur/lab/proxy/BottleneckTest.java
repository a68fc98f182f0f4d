package io.murmur.lab.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class BottleneckTest {

    private static final long MILLI = 1_000_000;

    private final Bottleneck link = new Bottleneck(0);

    @Test
    void messagesWaitForEarlierOnesAndIdleTimeIsNotSaved() {
        link.setRate(1_000);
        assertEquals(100 * MILLI, link.occupy(100, 0));
        assertEquals(110 * MILLI, link.occupy(50, 40 * MILLI));
        assertEquals(10 * MILLI, link.occupy(10, 5_000 * MILLI));
    }

    @Test
    void unlimitedLinkHasNoQueue() {
        link.setRate(1_000);
        var _ = link.occupy(1_000, 0);
        link.setRate(FaultProxy.UNLIMITED);
        assertEquals(0, link.occupy(1 << 20, 0));
    }
}
