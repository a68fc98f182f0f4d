package io.murmur.sim.check.listing;

import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.sim.Fact;
import io.murmur.sim.History;
import io.murmur.sim.check.Checker;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Checks that key listings agree with quorum reads, at any time and under any faults. This holds only if R + W > N.
///
/// - A page contains each key with a value that was acknowledged before the page was requested and has not been
///   removed since.
/// - A page contains no key whose values were all superseded by deletes that were acknowledged or purged before.
///
/// The checker uses the events that were created. It ignores values that may or may not have been removed.
public final class PagesShowWhatReadsWould implements Checker {

    @Override
    public void check(History history) {
        TreeSet<Key> keys = new TreeSet<>();
        history.operations().forEach(operation -> keys.add(operation.key()));
        for (Fact.Page page : history.all(Fact.Page.class)) {
            for (Key key : keys) {
                if (page.reaches(key)
                        && history.partitionOf(key) == page.asked().partition()) {
                    check(history, page, key);
                }
            }
        }
    }

    private static void check(History history, Fact.Page page, Key key) {
        boolean isListed = page.listed().keys().contains(key);
        boolean mustShow = mustShow(history, page, key);
        boolean mustNotShow = mustNotShow(history, page, key);
        if (mustShow) {
            history.judged("PagesShowWhatReadsWould.living");
        }
        if (mustNotShow) {
            history.judged("PagesShowWhatReadsWould.deleted");
        }
        if (!isListed && mustShow) {
            history.violate(
                    "missing: " + key + " lives, and is not in " + page + "; minted: " + history.creationsOf(key));
        }
        if (isListed && mustNotShow) {
            history.violate(
                    "listed: " + key + " was deleted, and is in " + page + "; minted: " + history.creationsOf(key));
        }
    }

    private static boolean mustShow(History history, Fact.Page page, Key key) {
        return history.operations().stream()
                .filter(write -> isAcknowledgedBefore(page, key, write))
                .map(write -> creationsOf(history, write))
                .anyMatch(creations -> creations.stream().anyMatch(PagesShowWhatReadsWould::isEndless)
                        && history.creationsOf(key).stream().noneMatch(other -> mayEnd(other, creations)));
    }

    private static boolean isAcknowledgedBefore(Fact.Page page, Key key, History.Operation write) {
        return write.key().equals(key) && write.acknowledged() != null && write.endNanos() < page.startNanos();
    }

    private static List<History.Creating> creationsOf(History history, History.Operation write) {
        return history.creationsOf(write.key()).stream()
                .filter(creating -> creating.operation().equals(write.write()))
                .toList();
    }

    /// Returns the sibling that an event created. Returns null if there is none, which happens only with a
    /// safeguard off.
    private static @Nullable Sibling own(History.Creating creating) {
        return creating.object().siblings().stream()
                .filter(sibling -> sibling.dot().equals(creating.dot()))
                .findFirst()
                .orElse(null);
    }

    private static boolean isEndless(History.Creating creating) {
        Sibling own = own(creating);
        return own != null && own.value() != null && own.expiry() == null && own.part() == null;
    }

    private static boolean isDelete(History.Creating creating) {
        Sibling own = own(creating);
        return own != null && own.isDelete();
    }

    private static boolean isValue(History.Creating creating) {
        Sibling own = own(creating);
        return own != null && own.isValue();
    }

    /// Returns whether `other` may end the life of these events. Retries are merged into the first event of their
    /// operation, so an event that removes one of them removes all.
    private static boolean mayEnd(History.Creating other, List<History.Creating> creations) {
        return !isEndless(other) && creations.stream().anyMatch(creating -> isAbout(other, creating.dot()));
    }

    private static boolean isAbout(History.Creating other, Dot dot) {
        Sibling own = own(other);
        Expiry expiry = own == null ? null : own.expiry();
        VersionVector about = expiry == null ? null : expiry.appliesTo();
        return (other.object().context().covers(dot)
                        && (about != null || !other.object().holds(dot)))
                || (about != null && about.covers(dot));
    }

    /// Returns whether the page must not contain the key. It uses the context that a delete had when it was
    /// created, because the reply to a retry of the delete may include more.
    private static boolean mustNotShow(History history, Fact.Page page, Key key) {
        VersionVector purged = history.purgedBefore(key, page.startNanos());
        List<History.Creating> deletes = history.operations().stream()
                .filter(write -> isAcknowledgedBefore(page, key, write))
                .flatMap(write -> creationsOf(history, write).stream()
                        .filter(creating ->
                                Objects.requireNonNull(write.acknowledged()).covers(creating.dot())))
                .filter(PagesShowWhatReadsWould::isDelete)
                .toList();
        return history.creationsOf(key).stream()
                .filter(PagesShowWhatReadsWould::isValue)
                .allMatch(creating -> purged.covers(creating.dot())
                        || deletes.stream().anyMatch(delete -> isAbout(delete, creating.dot())));
    }
}
