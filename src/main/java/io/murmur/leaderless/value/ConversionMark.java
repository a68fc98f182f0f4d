package io.murmur.leaderless.value;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// The state of one replica's conversion, which moves the elements of a head into rows (`rows.HeadConversion`). Each
/// step replaces the mark. The last one stays in the head until the key is deleted.
///
/// @param from the first of the writer's events in rows that are hidden copies, or 0 if it has none
/// @param to the last such event, or 0
/// @param source the events of the head from which the copies were made
/// @param sealed covers all copies that may have replaced their originals
public record ConversionMark(KeyType type, long from, long to, VersionVector source, VersionVector sealed)
        implements Part {
    public static final int KIND = 17;

    /// Returns the siblings of a head that are such marks.
    public static List<Sibling> allIn(StoredObject head) {
        List<Sibling> marks = new ArrayList<>(0);
        for (Sibling sibling : head.siblings()) {
            if (sibling.part() instanceof ConversionMark) {
                marks.add(sibling);
            }
        }
        return marks;
    }

    public static ConversionMark of(Sibling mark) {
        return (ConversionMark) Objects.requireNonNull(mark.part());
    }

    /// Returns whether an event of a row is a hidden copy of one of the marks.
    public static boolean hides(List<Sibling> marks, Sibling event) {
        for (Sibling mark : marks) {
            Dot dot = event.dot();
            if (mark.isWrittenBy(dot.actor()) && of(mark).from <= dot.counter() && dot.counter() <= of(mark).to) {
                return event.isValue();
            }
        }
        return false;
    }

    /// Returns the copies that any of the marks has sealed.
    public static VersionVector sealedIn(List<Sibling> marks) {
        VersionVector sealed = VersionVector.EMPTY;
        for (Sibling mark : marks) {
            sealed = sealed.merge(of(mark).sealed);
        }
        return sealed;
    }

    /// Returns whether `history` lacks sealed copies that have not been deleted. A write with such a history could
    /// supersede the original elements in the head, but would leave their copies in the rows.
    public static boolean outdates(StoredObject head, VersionVector history) {
        VersionVector sealed = head.hasRows() && !history.isEmpty() ? sealedIn(allIn(head)) : VersionVector.EMPTY;
        for (int i = 0; i < sealed.size(); i++) {
            ActorId writer = sealed.actorAt(i);
            if (sealed.counterAt(i) > Math.max(history.counterOf(writer), RowSpan.deletedUpTo(head, writer))) {
                return true;
            }
        }
        return false;
    }

    public boolean hasCopies() {
        return to > 0;
    }

    /// Returns whether the next step of `writer` may show its hidden copies.
    public boolean isSealedBy(ActorId writer) {
        return hasCopies() && sealed.counterOf(writer) >= to;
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
        source.writeTo(out.u8(KIND).u8(Element.codeOf(type)).varint(from).varint(to));
        sealed.writeTo(out);
    }

    /// Reads the bytes that follow [#KIND], and returns `event` with that content.
    public static Sibling read(Sibling event, BytesReader in) {
        var mark = new ConversionMark(
                Element.typeOf(in.u8()),
                in.varint(),
                in.varint(),
                VersionVector.readFrom(in),
                VersionVector.readFrom(in));
        if (mark.from < (mark.hasCopies() ? 1 : 0)
                || mark.from > mark.to
                || mark.to >= event.dot().counter()) {
            throw new MalformedBytes("the mark of a conversion " + event.dot() + " is not valid");
        }
        return event.with(null, null, mark);
    }
}
