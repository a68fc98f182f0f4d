package io.murmur.testing;

import static io.murmur.testing.Await.await;
import static io.murmur.testing.Await.awaitValue;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class AwaitTest {

    @Test
    void returnsTheFirstExpectedValue() {
        AtomicInteger calls = new AtomicInteger();
        assertEquals(3, awaitValue("three calls", calls::incrementAndGet, count -> count >= 3));
    }

    @Test
    void failsIfTheConditionNeverHolds() {
        AssertionError failure = assertThrows(AssertionError.class, () -> await("ready", Duration.ZERO, () -> false));
        assertEquals("not within 0 s: ready", failure.getMessage());
    }

    @Test
    void doesNotRetryAfterAnException() {
        IOException cause = new IOException("broken");
        Callable<Boolean> broken = () -> {
            throw cause;
        };
        assertSame(
                cause,
                assertThrows(AssertionError.class, () -> await("ready", broken)).getCause());
    }
}
