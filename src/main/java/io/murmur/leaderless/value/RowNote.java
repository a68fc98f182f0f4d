package io.murmur.leaderless.value;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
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
public record RowNote(KeyType type, long bytes, long endsAt, VersionVector appliesTo) implements Part {
    public static final int KIND = 13;

    /// Returns the time at which all fields of a span have expired. Among concurrent notes, the latest time wins.
    static long endOf(Sibling span, List<Sibling> siblings) {
        long latest = Long.MIN_VALUE;
        for (Sibling sibling : siblings) {
            if (sibling.part() instanceof RowNote note
                    && note.appliesTo.covers(span.dot())
                    && note.element().equals(span.element())
                    && siblings.stream().noneMatch(other -> note.isOutdatedBy(other, sibling.dot()))) {
                latest = Math.max(latest, note.endsAt);
            }
        }
        return latest == Long.MIN_VALUE ? Expiry.NEVER : latest;
    }

    /// A concurrent renewal of the key may keep rows alive that had expired for the writer of this note.
    private boolean isOutdatedBy(Sibling other, Dot own) {
        return other.isExpiry() && !appliesTo.covers(other.dot()) && !other.expiryCovers(own);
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
        appliesTo.writeTo(out.u8(KIND).u8(Element.codeOf(type)).varint(bytes).i64(endsAt));
    }

    /// Reads the bytes that follow [#KIND], and returns `event` with that content.
    public static Sibling read(Sibling event, BytesReader in) {
        return event.with(
                null, null, new RowNote(Element.typeOf(in.u8()), in.varint(), in.i64(), VersionVector.readFrom(in)));
    }
}
