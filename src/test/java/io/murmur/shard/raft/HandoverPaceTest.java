package io.murmur.shard.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.machine.Now;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class HandoverPaceTest {

    private final HandoverPace pace = new HandoverPace();

    private long allowedAt(long millis) {
        Now now = new Now(millis * 1_000_000, 0);
        return IntStream.range(0, 256).filter(_ -> pace.tryBegin(now)).count();
    }

    @Test
    void allowsSixteenHandoversInEachTenthOfASecond() {
        // The monotonic clock may be negative.
        assertEquals(16, allowedAt(-5_000));
        assertEquals(0, allowedAt(-4_901));
        assertEquals(16, allowedAt(-4_900));
        assertEquals(16, allowedAt(60_000));
    }
}
