package io.murmur.sim.check;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.Dot;
import io.murmur.sim.History;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/// Checks that with last-writer-wins a reader is shown at most one value. That value has the greatest timestamp among
/// all writes that no known write has superseded. If that write was a delete, no value is shown.
///
/// Among equal timestamps the greater writer wins, and then the greater value. A delete is less than any value. One
/// writer can use a timestamp twice, if it loses an unsynced write in a crash while its wall clock is behind.
///
/// The shown value is compared with the object as it was created, not with copies that went through the network and
/// the disks.
public final class LastWriterIsShown implements Checker {

    private final Function<StoredObject, List<Sibling>> shown;

    public LastWriterIsShown() {
        this(object -> object.visible(ConflictRule.LAST_WRITER, 0));
    }

    LastWriterIsShown(Function<StoredObject, List<Sibling>> shown) {
        this.shown = shown;
    }

    @Override
    public void check(History history) {
        for (History.Operation read : history.operations()) {
            StoredObject seen = read.seen();
            if (seen != null && !seen.siblings().isEmpty()) {
                history.judged("LastWriterIsShown");
            }
            if (seen != null && !dotsOf(shown.apply(seen)).equals(dotsOf(lastOf(history, read, seen)))) {
                history.violate("not the last writer: " + shown.apply(seen) + " is shown by " + read);
            }
        }
    }

    /// Returns the dots of the siblings. Increments of a value do not change its dot. A sum without a value has no
    /// dot.
    private static List<Dot> dotsOf(List<Sibling> siblings) {
        return siblings.stream()
                .filter(sibling -> sibling.part() == null)
                .map(Sibling::dot)
                .toList();
    }

    private static List<Sibling> lastOf(History history, History.Operation read, StoredObject seen) {
        return seen.siblings().stream()
                .map(sibling -> created(history, read, sibling.dot()))
                .filter(sibling -> !sibling.isExpiry() && sibling.part() == null)
                .max(Comparator.comparingLong(Sibling::hybridTime)
                        .thenComparing(sibling -> sibling.dot().actor())
                        .thenComparing(Sibling::value, Comparator.nullsFirst(Comparator.naturalOrder())))
                .filter(last -> !last.isDelete())
                .map(List::of)
                .orElse(List.of());
    }

    private static Sibling created(History history, History.Operation read, Dot dot) {
        History.Creating creating = Objects.requireNonNull(history.creating(read.key(), dot), "a dot nobody minted");
        return creating.object().siblings().stream()
                .filter(sibling -> sibling.dot().equals(dot))
                .findFirst()
                .orElseThrow();
    }
}
