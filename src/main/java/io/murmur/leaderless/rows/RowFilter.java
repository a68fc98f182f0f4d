package io.murmur.leaderless.rows;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.ConversionMark;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.RowSpan;
import io.murmur.leaderless.value.RowStage;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.VersionVector;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Says which events of the rows readers see, according to a head at one time. The rules of expiry are those of whole
/// objects, except that an element expires with its writer's [RowSpan].
///
/// @param type the type of the key, or null if readers see no rows
/// @param cutoffMillis events from before this time have expired
/// @param expiredInHead a hash of the head's own elements that have expired with the key
/// @param stages the [RowStage]s of the head. They are not stored, and [#showsSameAs] ignores them
/// @param conversions the [ConversionMark]s of the head, which are not stored either
record RowFilter(
        @Nullable KeyType type,
        List<Writer> writers,
        long cutoffMillis,
        long expiredInHead,
        List<Sibling> stages,
        List<Sibling> conversions) {
    static final RowFilter NONE = new RowFilter(null, List.of(), 0, 0, List.of(), List.of());

    /// A writer that has a span.
    ///
    /// @param hidden the counter up to which its events are deleted or expired
    record Writer(ActorId id, long hidden) {}

    static RowFilter of(StoredObject head, ConflictRule rule, long wallMillis) {
        if (!head.hasRows()) {
            return NONE;
        }
        long cutoffMillis = 0;
        VersionVector expired = VersionVector.EMPTY;
        for (Sibling event : head.deadlines().inForce(wallMillis)) {
            Expiry expiry = Objects.requireNonNull(event.expiry());
            cutoffMillis = Math.max(cutoffMillis, expiry.endMillis());
            expired = expired.merge(Objects.requireNonNull(expiry.appliesTo()));
        }
        List<Writer> writers = new ArrayList<>(head.rowSpans().size());
        long expiredUpTo = 0;
        boolean hasLiveSpan = false;
        for (Sibling span : head.rowSpans()) {
            ActorId id = span.dot().actor();
            long hidden = Math.max(RowSpan.deletedUpTo(head, id), expired.counterOf(id));
            // The writer has earlier spans too. The rows of those that have expired before the first live one are
            // hidden, but not deleted yet.
            if (!writers.isEmpty() && writers.getLast().id.equals(id) && span.part() instanceof RowSpan later) {
                writers.removeLast();
                expiredUpTo = hasLiveSpan ? expiredUpTo : later.since() - 1;
            } else {
                expiredUpTo = 0;
                hasLiveSpan = false;
            }
            boolean isLive = head.keyExpiryTimeOf(span) > wallMillis;
            hasLiveSpan |= isLive;
            writers.add(new Writer(id, isLive ? Math.max(hidden, expiredUpTo) : PartitionClock.LAST_COUNTER));
        }
        KeyType type = head.typeAt(rule, wallMillis);
        return new RowFilter(
                type == KeyType.STRING || type == KeyType.LIST ? null : type,
                writers,
                cutoffMillis,
                hashOfExpired(head, wallMillis),
                RowStage.allIn(head),
                ConversionMark.allIn(head));
    }

    /// Returns the filter that writes use. Unlike reads, they also see the hidden copies of conversions.
    RowFilter withCopies() {
        return new RowFilter(type, writers, cutoffMillis, expiredInHead, stages, List.of());
    }

    boolean isAfterCutoff(Sibling event) {
        return event.sinceMillis() >= cutoffMillis;
    }

    private static long hashOfExpired(StoredObject head, long wallMillis) {
        long hash = 0;
        for (Sibling sibling : head.siblings()) {
            if (head.keyExpiryTimeOf(sibling) <= wallMillis && sibling.elementName() != null) {
                hash = 31 * hash + sibling.dot().counter();
            }
        }
        return hash;
    }

    /// Returns the counter up to which readers do not see a writer's events.
    long hiddenUpTo(ActorId id) {
        for (Writer writer : writers) {
            if (writer.id.equals(id)) {
                return writer.hidden;
            }
        }
        return PartitionClock.LAST_COUNTER;
    }

    /// Returns a row without the values that readers do not see.
    StoredObject apply(StoredObject row) {
        List<Sibling> shown = new ArrayList<>(row.siblings());
        return shown.removeIf(event -> hides(row, event)) ? row.withSiblings(shown) : row;
    }

    private boolean hides(StoredObject row, Sibling event) {
        return event.elementName() != null
                && ((hasEnded(event) && !ElementRows.timesValueIn(row, event, value -> !hasEnded(value)))
                        || RowStage.hides(stages, event)
                        || ConversionMark.hides(conversions, event));
    }

    private boolean hasEnded(Sibling event) {
        return event.dot().counter() <= hiddenUpTo(event.dot().actor()) || !isAfterCutoff(event);
    }

    /// Returns whether this filter shows the same events as `earlier`. A new writer has no rows yet.
    boolean showsSameAs(RowFilter earlier) {
        return type == earlier.type
                && (type == null
                        || (cutoffMillis == earlier.cutoffMillis
                                && expiredInHead == earlier.expiredInHead
                                && writers.containsAll(earlier.writers)));
    }

    void writeTo(BytesWriter out) {
        out.u8(type == null ? 0 : Element.codeOf(type)).varint(writers.size());
        for (Writer writer : writers) {
            writer.id.writeTo(out);
            out.varint(writer.hidden);
        }
        out.i64(cutoffMillis).i64(expiredInHead);
    }

    static RowFilter readFrom(BytesReader in) {
        int type = in.u8();
        List<Writer> writers = new ArrayList<>();
        for (int left = in.count(VersionVector.ACTORS_MAX); left > 0; left--) {
            writers.add(new Writer(ActorId.readFrom(in), in.varint()));
        }
        return new RowFilter(
                type == 0 ? null : Element.typeOf(type), writers, in.i64(), in.i64(), List.of(), List.of());
    }
}
