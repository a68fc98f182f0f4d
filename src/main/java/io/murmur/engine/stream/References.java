package io.murmur.engine.stream;

import io.murmur.engine.collection.Ranks;
import io.murmur.engine.keyspace.Element;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Removes entries from a stream with regard to the consumer groups that still refer to them. A group refers to an
/// entry that it has not read yet, or that is pending. Use one instance per command.
final class References {

    /// The options that say how a removal treats references.
    enum Rule {
        /// Removes the entry, and leaves it pending in the groups. This is the default.
        KEEPREF,
        /// Removes the entry, also from the pending entries of all groups.
        DELREF,
        /// Removes the entry only if no group refers to it.
        ACKED;

        /// Returns the rule in argument `index`, or null if the argument is not a rule.
        static @Nullable Rule parseOption(Request request, int index) {
            for (Rule option : values()) {
                if (request.is(index, option.name())) {
                    return option;
                }
            }
            return null;
        }
    }

    // The bounds on the number of ids that trimming holds in memory at once.
    private static final int SCANNED_IDS_MIN = 8;
    private static final int SCANNED_IDS_MAX = 1_000;

    private final StoredStream stream;
    private final Rule rule;
    private final List<ConsumerGroup> groups;

    References(StoredStream stream, Rule rule) {
        this.stream = stream;
        this.rule = rule;
        this.groups = rule == Rule.KEEPREF ? List.of() : ConsumerGroup.allOf(stream);
    }

    /// Applies the rule to an entry, which need not exist. Returns whether the entry may be removed.
    boolean release(EntryId id) {
        if (rule == Rule.ACKED) {
            return groups.stream().noneMatch(group -> group.lastId().isBefore(id) || group.delivery(id) != null);
        }
        groups.forEach(group -> group.acknowledge(id));
        return true;
    }

    /// Saves the groups that [#release] has changed. That is not needed if the stream is saved anyway.
    void saveGroups() {
        groups.forEach(ConsumerGroup::save);
    }

    /// Removes the oldest entries that the rule allows, and returns their number.
    ///
    /// @param candidates the number of entries at the start of the stream that may be removed
    /// @param countMax the most entries to remove, from 1 to `candidates`
    long trim(long candidates, long countMax) {
        if (rule == Rule.ACKED) {
            return trimAcknowledged(candidates, countMax);
        }
        EntryId first = stream.entries.idAtEnd(true);
        EntryId last = EntryId.of(stream.elements.at(countMax - 1));
        for (ConsumerGroup group : groups) {
            for (Element element : group.pending.first(Long.MAX_VALUE, group.pending.between(first, last))) {
                // As in Redis, an entry that was deleted earlier stays pending.
                if (stream.contains(EntryId.of(element))) {
                    group.acknowledge(EntryId.of(element));
                }
            }
        }
        stream.removeOldest(countMax);
        return countMax;
    }

    /// Removes the entries before the first pending one as a range, without reading them. Only the delivered entries
    /// after that are examined one by one, unless [TrimProgress] knows that they are pending.
    private long trimAcknowledged(long candidates, long countMax) {
        long delivered = candidates;
        long beforePending = countMax;
        for (ConsumerGroup group : groups) {
            delivered = Math.min(
                    delivered,
                    stream.entries.between(EntryId.MIN, group.lastId()).count());
            if (group.pending.size() > 0) {
                beforePending = Math.min(beforePending, stream.entries.rankOf(group.pending.idAtEnd(true)));
            }
        }
        long removed = Math.min(delivered, beforePending);
        stream.removeOldest(removed);
        if (removed == delivered || removed == countMax) {
            return removed;
        }
        EntryId last = EntryId.of(stream.elements.at(delivered - removed - 1));
        // The batches start small, because a stream at its MAXLEN needs to lose only one entry.
        for (int batchSize = SCANNED_IDS_MIN;
                removed < countMax && !stream.trimProgress.covers(last);
                batchSize = Math.min(2 * batchSize, SCANNED_IDS_MAX)) {
            removed += trimBatch(last, batchSize, countMax - removed);
        }
        return removed;
    }

    /// Examines the next entries that are not known to be pending, and returns the number that it has removed.
    ///
    /// @param last the last entry that may be removed
    private int trimBatch(EntryId last, int batchSize, long countMax) {
        TrimProgress progress = stream.trimProgress;
        EntryId end = progress.uncheckedLast(last);
        Ranks unchecked = stream.entries.between(progress.uncheckedFirst(), end);
        List<EntryId> ids = new ArrayList<>();
        stream.entries.visit(
                new Ranks(unchecked.from(), Math.min(unchecked.to(), unchecked.from() + batchSize)),
                (_, entry) -> ids.add(EntryId.of(entry)));
        EntryId examined = unchecked.count() > batchSize ? ids.getLast() : end;
        // Going through one group at a time reads each page of its pending entries once.
        groups.forEach(group -> ids.removeIf(id -> group.delivery(id) != null));
        List<EntryId> removed = ids.subList(0, (int) Math.min(ids.size(), countMax));
        stream.trim(removed);
        progress.advanceTo(removed.size() < ids.size() ? removed.getLast() : examined);
        return removed.size();
    }
}
