package io.murmur.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.client.internal.routing.Command;
import io.murmur.client.internal.routing.Outcome;
import io.murmur.client.internal.routing.Request;
import io.murmur.client.reply.Reply;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class NearCacheTest {
    private static final Request GET = Request.of(Command.of("GET", "key"));
    private static final long AGE_NANOS = TimeUnit.HOURS.toNanos(1);

    private final NearCache cache = new NearCache(100_000, AGE_NANOS);
    private boolean isTrusted = true;

    private void answer(Request request, @Nullable Object ticket, String value) {
        cache.afterRequest(
                request,
                ticket,
                new Outcome(Outcome.Kind.ANSWERED, Reply.string(value), "", null, 1, null, null, null),
                _ -> isTrusted);
    }

    private String found(Request request) {
        return String.valueOf(cache.find(request.command(), System.nanoTime()));
    }

    @Test
    void doesNotStoreAReplyThatAnInvalidationHasOvertaken() {
        Object early = cache.beforeRequest(GET);
        cache.invalidate(Reply.list(List.of(Reply.string("key"))));
        Object late = cache.beforeRequest(GET);
        answer(GET, early, "old");
        assertEquals("null", found(GET));
        answer(GET, late, "new");
        assertEquals("new", found(GET));
        cache.invalidate(Reply.NULL);
        assertEquals("null", found(GET));
    }

    @Test
    void doesNotStoreATracedRead() {
        assertNull(cache.beforeRequest(new Request(GET.commands(), false, Request.ANY_CONNECTION, null, null, true)));
    }

    @Test
    void dropsValueReadDuringOwnWrite() {
        Request write = Request.of(Command.of("SET", "key", "new"));
        Object ofWrite = cache.beforeRequest(write);
        answer(GET, cache.beforeRequest(GET), "old");
        answer(write, ofWrite, "OK");
        assertEquals("null", found(GET));
    }

    @Test
    void ignoresEntryIfTooOldOrConnectionIsSilent() {
        answer(GET, cache.beforeRequest(GET), "value");
        assertNull(cache.find(GET.command(), System.nanoTime() + AGE_NANOS));
        assertEquals("value", found(GET));
        isTrusted = false;
        assertEquals("null", found(GET));
    }

    @Test
    void staysWithinItsSize() {
        List<Request> all = IntStream.range(0, 1_000)
                .mapToObj(i -> Request.of(Command.of("HGET", "key" + i % 500, i)))
                .toList();
        all.forEach(request -> answer(request, cache.beforeRequest(request), "x".repeat(1_000)));
        long kept =
                all.stream().filter(request -> !found(request).equals("null")).count();
        assertTrue(kept > 0 && kept < 100, "" + kept);
    }
}
