package io.murmur.client;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.murmur.client.internal.routing.Command;
import io.murmur.client.internal.routing.Outcome;
import io.murmur.client.internal.routing.ReadMode;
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
    private static final Set<String> CACHEABLE_COMMANDS = Set.of(
            "GET",
            "GETRANGE",
            "STRLEN",
            "DIGEST",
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

    private static final Set<String> COMMANDS_CHANGING_ALL_KEYS = Set.of("FLUSHDB", "FLUSHALL", "SWAPDB");
    private static final int REPLIES_PER_KEY_MAX = 64;
    /// The estimated memory overhead of the objects that hold one key or one reply.
    private static final int OVERHEAD_BYTES = 200;

    private record CachedReply(Reply reply, LongPredicate isTrustedAt, long storedNanos) {}

    /// The cached replies for one key, indexed by the words of their commands.
    private record Entry(Object ticket, Map<List<String>, CachedReply> replies) {}

    private final boolean isEnabled;
    private final long ageNanosMax;
    private final Cache<String, Entry> entries;

    NearCache(long bytesMax, long ageNanosMax) {
        this.isEnabled = bytesMax > 0;
        this.ageNanosMax = ageNanosMax;
        this.entries = Caffeine.newBuilder()
                .maximumWeight(bytesMax)
                .weigher(NearCache::weightOf)
                .executor(Runnable::run)
                .build();
    }

    private static int weightOf(String key, Entry entry) {
        long bytes = OVERHEAD_BYTES + (long) key.length();
        for (Map.Entry<List<String>, CachedReply> queryAndReply :
                entry.replies().entrySet()) {
            bytes += OVERHEAD_BYTES
                    + queryAndReply.getValue().reply().weight()
                    + queryAndReply.getKey().stream().mapToLong(String::length).sum();
        }
        return (int) Math.min(bytes, Integer.MAX_VALUE);
    }

    boolean isCacheable(Command command) {
        return isEnabled
                && command.effect() == Command.Effect.READS
                && command.keys().size() == 1
                && CACHEABLE_COMMANDS.contains(command.name());
    }

    @Nullable
    Reply find(Command command, long nowNanos) {
        Entry entry = entries.getIfPresent(textOf(command.keys().get(0)));
        CachedReply cached = entry == null ? null : entry.replies().get(queryOf(command));
        return cached != null
                        && nowNanos - cached.storedNanos() < ageNanosMax
                        && cached.isTrustedAt().test(nowNanos)
                ? cached.reply()
                : null;
    }

    /// Called before a request is sent. Returns the ticket to pass to [#afterRequest], or null if the reply must not be
    /// cached. Traced reads are not cached, because nodes do not track their keys.
    @Nullable
    Object beforeRequest(Request request) {
        if (request.isRead()
                && request.session() == null
                && !request.isTraced()
                && request.readMode().kind() == ReadMode.Kind.DEFAULT
                && isCacheable(request.command())) {
            return entries.get(textOf(request.keys().get(0)), key -> new Entry(new Object(), Map.of()))
                    .ticket();
        }
        invalidateWritten(request);
        return null;
    }

    /// Called when a request has ended. Stores the reply of a read, and invalidates the keys of a write.
    ///
    /// @param isSourceTrustedAt tests whether the connection that delivered the reply is trusted at a given time,
    ///     or null if there is no such connection
    void afterRequest(
            Request request, @Nullable Object ticket, Outcome outcome, @Nullable LongPredicate isSourceTrustedAt) {
        invalidateWritten(request);
        if (ticket == null || isSourceTrustedAt == null || outcome.kind() != Outcome.Kind.ANSWERED) {
            return;
        }
        CachedReply cached = new CachedReply(outcome.reply(), isSourceTrustedAt, System.nanoTime());
        entries.asMap()
                .computeIfPresent(
                        textOf(request.keys().get(0)),
                        (key, entry) -> entry.ticket().equals(ticket)
                                ? withReply(entry, queryOf(request.command()), cached)
                                : entry);
    }

    /// Returns a copy of the entry with one more reply. If the entry is full, its earlier replies are dropped.
    private static Entry withReply(Entry entry, List<String> query, CachedReply cached) {
        Map<List<String>, CachedReply> replies =
                new HashMap<>(entry.replies().size() < REPLIES_PER_KEY_MAX ? entry.replies() : Map.of());
        replies.put(query, cached);
        return new Entry(entry.ticket(), Map.copyOf(replies));
    }

    private void invalidateWritten(Request request) {
        if (!isEnabled || request.isRead()) {
            return;
        }
        request.keys().forEach(key -> entries.invalidate(textOf(key)));
        if (request.commands().stream().anyMatch(command -> COMMANDS_CHANGING_ALL_KEYS.contains(command.name()))) {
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
