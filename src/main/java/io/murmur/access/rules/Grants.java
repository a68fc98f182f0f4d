package io.murmur.access.rules;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// A user's rights of one kind, such as its passwords. Immutable.
///
/// A revocation has a new time. A grant has only the time of the revocation that it lifts. For each right, [#join]
/// keeps the later time, and the grant if the times are equal. So a grant loses to a revocation that is newer than
/// those that its node knew, whatever that node's clock says.
///
/// @param floor the time at which every right without an entry was revoked
/// @param entries the states by right. A right that a reset has spared has a time below the floor
record Grants(long floor, SortedMap<String, Entry> entries) {

    static final Grants NONE = new Grants(0, new TreeMap<>());

    /// The state of one right.
    ///
    /// @param revokedAt the time of the latest revocation
    /// @param grantedAt 0 if the right is revoked. Otherwise the time of the grant, which only orders `ACL LIST`
    record Entry(long revokedAt, long grantedAt) {

        private static final Comparator<Entry> OLDEST_FIRST =
                Comparator.comparingLong(Entry::revokedAt).thenComparingLong(Entry::grantedAt);

        static Entry revoked(long time) {
            return new Entry(time, 0);
        }

        boolean isGranted() {
            return grantedAt != 0;
        }
    }

    Grants {
        SortedMap<String, Entry> needed = new TreeMap<>(entries);
        needed.values().removeIf(Entry.revoked(floor)::equals);
        entries = Collections.unmodifiableSortedMap(needed);
    }

    static Grants allRevoked(long time) {
        return new Grants(time, new TreeMap<>());
    }

    Entry get(String right) {
        return entries.getOrDefault(right, Entry.revoked(floor));
    }

    Grants with(String right, Entry entry) {
        SortedMap<String, Entry> changed = new TreeMap<>(entries);
        changed.put(right, entry);
        return new Grants(floor, changed);
    }

    /// Returns the granted rights, in the order of their grants.
    List<String> granted() {
        return entries.entrySet().stream()
                .filter(entry -> entry.getValue().isGranted())
                .sorted(Map.Entry.comparingByValue(Comparator.comparingLong(Entry::grantedAt)))
                .map(Map.Entry::getKey)
                .toList();
    }

    /// Returns the time of the newest revocation after the `skipped` newest ones, and at least the floor.
    long revocationBehind(int skipped) {
        return entries.values().stream()
                .filter(entry -> !entry.isGranted() && entry.revokedAt() > floor)
                .map(Entry::revokedAt)
                .sorted(Comparator.reverseOrder())
                .skip(skipped)
                .findFirst()
                .orElse(floor);
    }

    /// Folds all but the `kept` newest revocations into the floor, where they stay in force without an entry.
    Grants folded(int kept) {
        long raised = revocationBehind(kept);
        if (raised == floor) {
            // A revocation below the floor must keep its time, or it would also beat the grant that lifts it.
            return this;
        }
        SortedMap<String, Entry> remaining = new TreeMap<>(entries);
        remaining.values().removeIf(entry -> !entry.isGranted() && entry.revokedAt() <= raised);
        return new Grants(raised, remaining);
    }

    /// Merges two states. This is commutative, associative and idempotent.
    Grants join(Grants other) {
        TreeSet<String> rights = new TreeSet<>(entries.keySet());
        rights.addAll(other.entries.keySet());
        SortedMap<String, Entry> joined = new TreeMap<>();
        for (String right : rights) {
            joined.put(right, Collections.max(List.of(get(right), other.get(right)), Entry.OLDEST_FIRST));
        }
        return new Grants(Math.max(floor, other.floor), joined);
    }

    long latestTime() {
        return entries.values().stream()
                .mapToLong(entry -> Math.max(entry.revokedAt(), entry.grantedAt()))
                .reduce(floor, Math::max);
    }

    void writeTo(BytesWriter out) {
        out.varint(floor).varint(entries.size());
        entries.forEach((right, entry) -> out.bytes(right.getBytes(StandardCharsets.UTF_8))
                .varint(entry.revokedAt())
                .varint(entry.grantedAt()));
    }

    static Grants readFrom(BytesReader in) {
        long floor = in.varint();
        SortedMap<String, Entry> entries = new TreeMap<>();
        for (int remaining = in.count(in.remaining()); remaining > 0; remaining--) {
            entries.put(new String(in.bytes(), StandardCharsets.UTF_8), new Entry(in.varint(), in.varint()));
        }
        return new Grants(floor, entries);
    }
}
