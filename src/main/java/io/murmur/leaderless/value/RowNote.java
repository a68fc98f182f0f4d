package io.murmur.leaderless.value;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import java.util.List;

/// Tells the readers of a head that the collection has shrunk, or will end with its last field. Unlike a [RowSpan], it
/// does not make the key exist. The writer's next change of rows replaces it.
///
/// @param bytes the size of the whole collection as the writer knew it
/// @param endsAt the time at which the last field expires, or [Expiry#NEVER]
/// @param appliesTo the spans that end at that time
/// @param deadlines the number of expiry events in the writer's head, if some rows may have expired with the key.
///     `endsAt` leaves those rows out, so it holds only beside exactly these events. Otherwise [#ANY_DEADLINES]
public record RowNote(KeyType type, long bytes, long endsAt, VersionVector appliesTo, int deadlines) implements Part {
    public static final int KIND = 13;

    private static final int ANY_DEADLINES = -1;
    private static final int FLAG_DEADLINES = 4;

    public RowNote(KeyType type, long bytes, long endsAt, VersionVector appliesTo) {
        this(type, bytes, endsAt, appliesTo, ANY_DEADLINES);
    }

    /// Returns a note that holds only until an expiry event is added to `head` or removed from it.
    public RowNote boundTo(StoredObject head) {
        return new RowNote(type, bytes, endsAt, appliesTo, head.expiries().size());
    }

    /// Returns this note for an event that also removes `count` expiry events.
    public RowNote withoutDeadlines(int count) {
        return isBound() ? new RowNote(type, bytes, endsAt, appliesTo, deadlines - count) : this;
    }

    private boolean isBound() {
        return deadlines != ANY_DEADLINES;
    }

    /// Returns the time at which all fields of a span have expired. Among concurrent notes, the latest time wins.
    static long endOf(Sibling span, List<Sibling> siblings) {
        long latest = Long.MIN_VALUE;
        for (Sibling sibling : siblings) {
            if (sibling.part() instanceof RowNote note
                    && note.appliesTo.covers(span.dot())
                    && note.element().equals(span.element())
                    && note.holdsBeside(siblings, sibling.dot())) {
                latest = Math.max(latest, note.endsAt);
            }
        }
        return latest == Long.MIN_VALUE ? Expiry.NEVER : latest;
    }

    /// Rows that had expired for the writer of this note can come back, through a renewal of the key or through the
    /// removal of a deadline.
    private boolean holdsBeside(List<Sibling> siblings, Dot own) {
        int known = 0;
        for (Sibling other : siblings) {
            if (other.isExpiry() && appliesTo.covers(other.dot())) {
                known++;
            } else if (other.isExpiry() && (isBound() || !other.expiryCovers(own))) {
                return false;
            }
        }
        return !isBound() || known == deadlines;
    }

    @Override
    public int kind() {
        return KIND;
    }

    @Override
    public boolean isValue() {
        return false;
    }

    @Override
    public Element element() {
        return new Element(type, null);
    }

    @Override
    public int length() {
        return 0;
    }

    @Override
    public void writeTo(Sibling sibling, BytesWriter out) {
        int flags = Element.codeOf(type) | (isBound() ? FLAG_DEADLINES : 0);
        appliesTo.writeTo(out.u8(KIND).u8(flags).varint(bytes).i64(endsAt));
        if (isBound()) {
            out.varint(deadlines);
        }
    }

    /// Reads the bytes that follow [#KIND], and returns `event` with that content.
    public static Sibling read(Sibling event, BytesReader in) {
        int flags = in.u8();
        KeyType type = Element.typeOf(flags & ~FLAG_DEADLINES);
        long bytes = in.varint();
        long endsAt = in.i64();
        VersionVector appliesTo = VersionVector.readFrom(in);
        long deadlines = (flags & FLAG_DEADLINES) == 0 ? ANY_DEADLINES : in.varint();
        if ((flags & FLAG_DEADLINES) != 0 && (deadlines < 0 || deadlines > Integer.MAX_VALUE)) {
            throw new MalformedBytes("the note on rows " + event.dot() + " is not valid");
        }
        return event.with(null, null, new RowNote(type, bytes, endsAt, appliesTo, (int) deadlines));
    }
}
