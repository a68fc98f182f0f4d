package io.murmur.leaderless.value;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Value;

/// Stands for the element rows of one writer in the *head*, which is the object of a large collection's own key
/// (`src/docs/internals/types.md`, "Large collections").
///
/// The writer replaces its span whenever it adds to a row. To the rest of the protocol a span is an element: it makes
/// the key exist, gives it a type, expires, and survives a concurrent delete. Superseding a span deletes the writer's
/// events in all rows, up to the span's dot. [ElementTotals] records that dot, because the writer may go on.
///
/// @param since the writer's events in rows are deleted below this counter
/// @param bytes the size of the whole collection as the writer knew it
/// @param isValue false while the writer has only the hidden rows of a [RowStage], which do not make the key exist
public record RowSpan(KeyType type, long since, long bytes, boolean isValue) implements Part {
    public static final int KIND = 12;

    private static final int FLAG_NO_VALUE = 4;

    /// The element under which superseded spans are recorded. No member of a set has totals of its own.
    static final Element RECORDED_AS = new Element(KeyType.SET, Value.EMPTY);

    public RowSpan(KeyType type, long since, long bytes) {
        this(type, since, bytes, true);
    }

    /// Returns the counter up to which a writer's events in the rows of `head` are deleted.
    public static long deletedUpTo(StoredObject head, ActorId writer) {
        for (Sibling sibling : head.rowSpans()) {
            if (sibling.isWrittenBy(writer) && sibling.part() instanceof RowSpan span) {
                ElementTotals.Entry superseded =
                        head.superseded().ofElements().supersededPart(RECORDED_AS, writer, span.since);
                return superseded == null ? span.since - 1 : superseded.event().counter();
            }
        }
        return head.context().counterOf(writer);
    }

    /// Returns the record that the event `by` has superseded a span.
    public static ElementTotals.Entry supersededUpTo(Dot span, Dot by) {
        return new ElementTotals.Entry(RECORDED_AS, span, 0, by);
    }

    @Override
    public int kind() {
        return KIND;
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
        Expiry expiry = sibling.expiry();
        out.u8(KIND)
                .u8(Element.codeOf(type) | (isValue ? 0 : FLAG_NO_VALUE))
                .varint(since)
                .varint(bytes)
                .i64(expiry == null ? Expiry.NEVER : expiry.atMillis());
    }

    /// Reads the bytes that follow [#KIND], and returns `event` with that content.
    public static Sibling read(Sibling event, BytesReader in) {
        int flags = in.u8();
        var span = new RowSpan(
                Element.typeOf(flags & ~FLAG_NO_VALUE), in.varint(), in.varint(), (flags & FLAG_NO_VALUE) == 0);
        long expiresAt = in.i64();
        if (span.since <= 0 || span.since > event.dot().counter() || span.bytes < 0) {
            throw new MalformedBytes("the span of rows " + event.dot() + " is not valid");
        }
        return event.with(null, expiresAt == Expiry.NEVER ? null : Expiry.at(expiresAt), span);
    }
}
