package io.murmur.backup.export;

import io.murmur.encoding.KeyType;
import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.DumpLimits;
import io.murmur.encoding.rdb.DumpReader;
import io.murmur.encoding.rdb.DumpWriter;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.machine.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Joins the pages of a large collection to one `DUMP` payload. Mutable.
final class JoinedPages {
    private static final DumpLimits NO_LIMITS = new DumpLimits(Integer.MAX_VALUE, Integer.MAX_VALUE);

    private final SequencedMap<Value, Value> entries = new LinkedHashMap<>();
    private final Map<Value, Long> expiresAt = new TreeMap<>();
    private KeyType type = KeyType.HASH;
    private @Nullable DumpedKey last;

    void add(DumpedKey page) {
        Content content = DumpReader.read(page.payload().bytes(), NO_LIMITS);

        if (content instanceof Content.ExpiringHash hash) {
            type = KeyType.HASH;
            entries.putAll(hash.entries());
            expiresAt.putAll(hash.expiresAt());
        } else if (content instanceof Content.Elements elements) {
            type = elements.type();
            entries.putAll(elements.entries());
        }

        last = page;
    }

    /// Returns the key with the expiry time of its last page, or null if there was no page.
    @Nullable
    DumpedKey toKey() {
        if (last == null) {
            return null;
        }
        Content content = expiresAt.isEmpty()
                ? new Content.Elements(type, entries)
                : new Content.ExpiringHash(entries, expiresAt);
        return new DumpedKey(last.key(), last.expiresAt(), Value.ofOwned(DumpWriter.write(content)), List.of());
    }
}
