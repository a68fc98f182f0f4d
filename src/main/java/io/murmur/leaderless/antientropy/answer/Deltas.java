package io.murmur.leaderless.antientropy.answer;

import io.murmur.leaderless.antientropy.message.KeyedObject;
import io.murmur.leaderless.antientropy.message.ReplicaClock;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.PartitionClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Removes from a page the siblings that the requester already has, and restores them at the requester. After one
/// push to a long list, only the new element is then sent to the linked cluster.
///
/// This is only an encoding. The requester takes the omitted siblings from its own object, and a digest proves that the
/// result is the sender's object. If it is not, the requester asks for whole objects.
public final class Deltas {

    /// The minimum number of bytes that a delta must save, because it costs the requester a read of its own object.
    private static final int SAVED_BYTES_MIN = 512;

    private static final int SIBLING_OVERHEAD_BYTES = 32;

    private Deltas() {}

    static SyncReply.DeltasSent of(SyncReply.MissingSent page, List<ReplicaClock> known) {
        Map<Integer, PartitionClock> clocks = new TreeMap<>();
        known.forEach(clock -> clocks.put(clock.partition(), clock.clock()));
        List<KeyedObject> objects = new ArrayList<>(page.objects());
        List<SyncReply.Omission> omissions = new ArrayList<>();
        for (int index = 0; index < objects.size(); index++) {
            KeyedObject whole = objects.get(index);
            PartitionClock clock = Objects.requireNonNull(clocks.get(whole.partition()));
            boolean isHead =
                    index + 1 < objects.size() && objects.get(index + 1).key().isElementRow();
            List<Sibling> omitted = whole.object().siblings().stream()
                    .filter(sibling -> clock.covers(sibling.dot()))
                    .toList();
            // Skip the head of a large collection, because its known elements are already omitted.
            if (!isHead && omitted.size() < whole.object().siblings().size() && isWorthOmitting(omitted)) {
                List<Sibling> kept = whole.object().siblings().stream()
                        .filter(sibling -> !clock.covers(sibling.dot()))
                        .toList();
                objects.set(
                        index,
                        new KeyedObject(
                                whole.partition(), whole.key(), whole.object().withSiblings(kept)));
                omissions.add(new SyncReply.Omission(index, spansOf(omitted), ObjectDigest.contentOf(whole.object())));
            }
        }
        List<SyncReply.Looked> lookups = page.replicas().stream()
                .map(looked -> new SyncReply.Looked(looked.partition(), 0, looked.dots(), looked.complete(), false))
                .toList();
        return new SyncReply.DeltasSent(new SyncReply.MissingSent(page.correlation(), objects, lookups), omissions);
    }

    private static boolean isWorthOmitting(List<Sibling> siblings) {
        return siblings.stream()
                        .mapToLong(sibling -> SIBLING_OVERHEAD_BYTES + sibling.length())
                        .sum()
                >= SAVED_BYTES_MIN;
    }

    /// Returns one range of counters for each writer, from its first sibling to its last. An exact set of dots
    /// would grow with the object, because the events of other keys lie between them.
    private static PartitionClock spansOf(List<Sibling> sorted) {
        PartitionClock spans = new PartitionClock();
        int first = 0;
        for (int index = 0; index < sorted.size(); index++) {
            Dot last = sorted.get(index).dot();
            if (index + 1 == sorted.size() || !sorted.get(index + 1).isWrittenBy(last.actor())) {
                spans.addRange(last.actor(), sorted.get(first).dot().counter(), last.counter());
                first = index + 1;
            }
        }
        return spans;
    }

    /// Returns the page with whole objects. If an object cannot be restored, all objects of its partition are
    /// removed from the page. That partition is reported as incomplete, with no dots looked up.
    public static SyncReply.MissingSent expand(SyncReply.DeltasSent deltas, Holdings holdings) {
        List<KeyedObject> objects = new ArrayList<>(deltas.page().objects());
        Set<Integer> failed = new TreeSet<>();
        for (SyncReply.Omission omission : deltas.omissions()) {
            KeyedObject delta = objects.get(omission.index());
            StoredObject whole = restore(delta.object(), omission, holdings.object(delta.partition(), delta.key()));
            if (whole == null) {
                failed.add(delta.partition());
            } else {
                objects.set(omission.index(), new KeyedObject(delta.partition(), delta.key(), whole));
            }
        }
        objects.removeIf(object -> failed.contains(object.partition()));
        List<SyncReply.Looked> lookups = deltas.page().replicas().stream()
                .map(looked -> failed.contains(looked.partition())
                        ? new SyncReply.Looked(looked.partition(), 0, new PartitionClock(), false, false)
                        : looked)
                .toList();
        return new SyncReply.MissingSent(deltas.correlation(), objects, lookups);
    }

    private static @Nullable StoredObject restore(
            StoredObject delta, SyncReply.Omission omission, @Nullable StoredObject own) {
        if (own == null) {
            return null;
        }
        SortedMap<Dot, Sibling> siblings = new TreeMap<>();
        own.siblings().stream()
                .filter(held ->
                        omission.spans().covers(held.dot()) && delta.context().covers(held.dot()))
                .forEach(held -> siblings.put(held.dot(), held));
        delta.siblings().forEach(sent -> siblings.put(sent.dot(), sent));
        StoredObject whole = delta.withSiblings(List.copyOf(siblings.values()));
        return ObjectDigest.contentOf(whole) == omission.digest() ? whole : null;
    }
}
