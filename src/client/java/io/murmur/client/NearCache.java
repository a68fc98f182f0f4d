package io.murmur.client;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.murmur.client.internal.routing.Command;
import io.murmur.client.internal.routing.Outcome;
import io.murmur.client.internal.routing.Request;
import io.murmur.client.reply.Reply;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// Caches the replies to reads until a node reports that their key has changed. Thread-safe.
///
/// Three rules keep stale replies out:
///
/// - Before a read is sent, it creates an entry for its key if necessary, and remembers the entry's *ticket*, an
///   object that is unique to that entry. An invalidation removes the entry. If the invalidation arrives before the
///   reply, the ticket does not match any entry, and the reply is not stored.
/// - A cached reply is used only while the connection that delivered it is known to be alive.
/// - The client's own writes invalidate their keys before they are sent and again before they return. So the client
///   reads its own writes.
final class NearCache {
    /// The cacheable commands: reads of one key whose reply changes only when the key changes.
    private static final Set<String> READS = Set.of(
            "GET",
            "GETRANGE",
            "STRLEN",
            "GETBIT",
            "BITCOUNT",
            "EXISTS",
            "TYPE",
            "HGET",
            "HMGET",
            "HGETALL",
            "HEXISTS",
            "HKEYS",
            "HVALS",
            "HLEN",
            "SMEMBERS",
            "SISMEMBER",
            "SMISMEMBER",
            "SCARD",
            "LINDEX",
            "LRANGE",
            "LLEN",
            "ZSCORE",
            "ZRANK",
            "ZREVRANK",
            "ZRANGE",
            "ZCOUNT",
            "ZCARD");

    private static final Set<String> CHANGE_ALL_KEYS = Set.of("FLUSHDB", "FLUSHALL", "SWAPDB");
    private static final int REPLIES_PER_KEY_MAX = 64;
    /// The estimated memory overhead of the objects that hold one key or one reply.
    private static final int OVERHEAD_BYTES = 200;

    private record Stored(Reply reply, LongPredicate isTrustedAt, long storedNanos) {}

    /// The cached replies for one key, indexed by the words of their commands.
    private record Entry(Object ticket, Map<List<String>, Stored> replies) {}

    private final boolean isOn;
    private final long ageNanosMax;
    private final Cache<String, Entry> entries;

    NearCache(long bytesMax, long ageNanosMax) {
        this.isOn = bytesMax > 0;
        this.ageNanosMax = ageNanosMax;
        this.entries = Caffeine.newBuilder()
                .maximumWeight(bytesMax)
                .weigher(NearCache::weightOf)
                .executor(Runnable::run)
                .build();
    }

    private static int weightOf(String key, Entry entry) {
        long bytes = OVERHEAD_BYTES + (long) key.length();
        for (Map.Entry<List<String>, Stored> one : entry.replies().entrySet()) {
            bytes += OVERHEAD_BYTES
                    + one.getValue().reply().weight()
                    + one.getKey().stream().mapToLong(String::length).sum();
        }
        return (int) Math.min(bytes, Integer.MAX_VALUE);
    }

    boolean covers(Command command) {
        return isOn
                && command.effect() == Command.Effect.READS
                && command.keys().size() == 1
                && READS.contains(command.name());
    }

    @Nullable
    Reply find(Command command, long nowNanos) {
        Entry entry = entries.getIfPresent(textOf(command.keys().get(0)));
        Stored stored = entry == null ? null : entry.replies().get(queryOf(command));
        return stored != null
                        && nowNanos - stored.storedNanos() < ageNanosMax
                        && stored.isTrustedAt().test(nowNanos)
                ? stored.reply()
                : null;
    }

    /// Called before a request is sent. Returns the ticket to pass to [#after], or null if the reply must not be
    /// cached. Traced reads are not cached, because nodes do not track their keys.
    @Nullable
    Object before(Request request) {
        if (request.isRead() && request.session() == null && !request.isTraced() && covers(request.command())) {
            return entries.get(textOf(request.keys().get(0)), key -> new Entry(new Object(), Map.of()))
                    .ticket();
        }
        invalidateWritten(request);
        return null;
    }

    /// Called when a request has ended. Stores the reply of a read, and invalidates the keys of a write.
    ///
    /// @param source tests whether the connection that delivered the reply is trusted at a given time, or null if
    ///     there is no such connection
    void after(Request request, @Nullable Object ticket, Outcome outcome, @Nullable LongPredicate source) {
        invalidateWritten(request);
        if (ticket == null || source == null || outcome.kind() != Outcome.Kind.ANSWERED) {
            return;
        }
        Stored stored = new Stored(outcome.reply(), source, System.nanoTime());
        entries.asMap()
                .computeIfPresent(
                        textOf(request.keys().get(0)),
                        (key, entry) -> entry.ticket().equals(ticket)
                                ? with(entry, queryOf(request.command()), stored)
                                : entry);
    }

    /// Returns a copy of the entry with one more reply. If the entry is full, its earlier replies are dropped.
    private static Entry with(Entry entry, List<String> query, Stored stored) {
        Map<List<String>, Stored> replies =
                new HashMap<>(entry.replies().size() < REPLIES_PER_KEY_MAX ? entry.replies() : Map.of());
        replies.put(query, stored);
        return new Entry(entry.ticket(), Map.copyOf(replies));
    }

    private void invalidateWritten(Request request) {
        if (!isOn || request.isRead()) {
            return;
        }
        request.keys().forEach(key -> entries.invalidate(textOf(key)));
        if (request.commands().stream().anyMatch(command -> CHANGE_ALL_KEYS.contains(command.name()))) {
            clear();
        }
    }

    /// Applies an invalidation from a node. A null reply invalidates all keys.
    void invalidate(Reply keys) {
        if (keys.isNull()) {
            clear();
        }
        keys.asList().forEach(key -> entries.invalidate(textOf(Objects.requireNonNull(key.asBytes()))));
    }

    void clear() {
        entries.invalidateAll();
    }

    private static List<String> queryOf(Command command) {
        List<byte[]> words = command.words();
        // The key is already the index of the entry, so the name suffices if there are no other arguments.
        if (words.size() == 2) {
            return List.of(command.name());
        }
        return words.stream().map(NearCache::textOf).toList();
    }

    /// Converts each byte to one character, so that binary keys stay distinct.
    private static String textOf(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }
}
