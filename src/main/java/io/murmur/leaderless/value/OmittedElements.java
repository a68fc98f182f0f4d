package io.murmur.leaderless.value;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.VersionVector;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Replaces those elements of a head that the receiver of a message already knows. It is never stored.
///
/// @param dots the events that were left out, which must not be modified
public record OmittedElements(PartitionClock dots) implements Part {
    public static final int KIND = 14;

    /// Returns `head` without the content of the elements that the receiver knows.
    public static StoredObject omit(StoredObject head, Predicate<Dot> isKnown) {
        List<Sibling> kept = new ArrayList<>();
        List<Dot> omitted = new ArrayList<>();
        var part = new OmittedElements(new PartitionClock());
        for (Sibling sibling : head.siblings()) {
            if (sibling.elementName() == null || !isKnown.test(sibling.dot())) {
                kept.add(sibling);
                continue;
            }
            if (omitted.isEmpty()) {
                kept.add(sibling.with(null, null, part));
            }
            omitted.add(sibling.dot());
        }
        part.dots.addAll(omitted);
        return omitted.isEmpty() ? head : head.withSiblings(kept);
    }

    /// Returns an object that merges into `current` like the sender's whole head, or null if `current` has not seen
    /// an omitted element.
    public static @Nullable StoredObject expand(StoredObject received, StoredObject current) {
        List<Sibling> siblings = new ArrayList<>();
        for (Sibling sibling : received.siblings()) {
            if (!(sibling.part() instanceof OmittedElements omitted)) {
                siblings.add(sibling);
            } else if (omitted.areCoveredBy(current.context()) && omitted.areCoveredBy(received.context())) {
                current.siblings().stream()
                        .filter(held -> omitted.dots.covers(held.dot()))
                        .forEach(siblings::add);
            } else {
                return null;
            }
        }
        siblings.sort(Comparator.comparing(Sibling::dot));
        return received.withSiblings(siblings);
    }

    private boolean areCoveredBy(VersionVector context) {
        return dots.byActor().entrySet().stream()
                .allMatch(writer -> writer.getValue().max() <= context.counterOf(writer.getKey()));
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
    public int length() {
        return 0;
    }

    @Override
    public void writeTo(Sibling sibling, BytesWriter out) {
        dots.writeTo(out.u8(KIND));
    }

    /// Reads the bytes that follow [#KIND], and returns `event` with that content.
    public static Sibling read(Sibling event, BytesReader in) {
        return event.with(null, null, new OmittedElements(PartitionClock.readFrom(in)));
    }
}
