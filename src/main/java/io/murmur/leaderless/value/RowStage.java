package io.murmur.leaderless.value;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.IntervalSet;
import java.util.List;
import java.util.Objects;

/// Hides the rows that a copy has written so far, until its last page removes this event from the head
/// (`src/docs/internals/types.md`, "Copying keys").
///
/// Each page replaces this event, directly after the writer's [RowSpan]. So a delete that supersedes this event
/// also deletes the rows that it hides. The event of a failed copy stays until such a delete, even after its rows
/// are freed.
///
/// @param counters the writer's events that are hidden
/// @param bytes the size of their elements
/// @param freedUpTo the last of those events that the writer has removed from its row, or 0 while the copy may continue
public record RowStage(KeyType type, IntervalSet counters, long bytes, long freedUpTo) implements Part {
    public static final int KIND = 16;

    /// The time without a further page after which a copy counts as failed.
    private static final long ABANDONED_MILLIS = 60_000;

    public RowStage(KeyType type, IntervalSet counters, long bytes) {
        this(type, counters, bytes, 0);
    }

    public RowStage withFreedUpTo(long counter) {
        return new RowStage(type, counters, bytes, counter);
    }

    public boolean isFreed() {
        return freedUpTo >= counters.max();
    }

    /// Returns the siblings of a head that are stages.
    public static List<Sibling> allIn(StoredObject head) {
        return head.siblings().stream()
                .filter(sibling -> sibling.part() instanceof RowStage)
                .toList();
    }

    public static RowStage of(Sibling stage) {
        return (RowStage) Objects.requireNonNull(stage.part());
    }

    /// Returns the first event of a stage's copy, which identifies that copy.
    public static Dot startOf(Sibling stage) {
        return new Dot(stage.dot().actor(), of(stage).counters.from(0));
    }

    /// Returns whether one of the stages hides an event of a row.
    public static boolean hides(List<Sibling> stages, Sibling event) {
        for (Sibling stage : stages) {
            if (event.isWrittenBy(stage.dot().actor())
                    && of(stage).counters.contains(event.dot().counter())) {
                return event.elementName() != null;
            }
        }
        return false;
    }

    /// Returns whether a copy may still be writing to this head.
    public static boolean isRunningIn(StoredObject head, long wallMillis) {
        return allIn(head).stream()
                .anyMatch(stage -> of(stage).freedUpTo == 0 && stage.sinceMillis() > wallMillis - ABANDONED_MILLIS);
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
        counters.writeTo(out.u8(KIND).u8(Element.codeOf(type)));
        out.varint(bytes).varint(freedUpTo);
    }

    /// Reads the bytes that follow [#KIND], and returns `event` with that content.
    public static Sibling read(Sibling event, BytesReader in) {
        var stage = new RowStage(Element.typeOf(in.u8()), IntervalSet.readFrom(in), in.varint(), in.varint());
        if (stage.counters.isEmpty()
                || stage.counters.max() >= event.dot().counter()
                || stage.bytes < 0
                || stage.freedUpTo < 0) {
            throw new MalformedBytes("the stage of rows " + event.dot() + " is not valid");
        }
        return event.with(null, null, stage);
    }
}
