package io.murmur.leaderless.value.change;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.RowSpan;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Safeguard;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The shared rules of writes that add to a key instead of replacing it: increments, elements and HyperLogLogs.
///
/// An addition leaves expired values in place, because another replica may have renewed them in time. [DropExpired]
/// removes them later.
public final class Addition {

    /// The number of times that a key can expire and be created again before its replica drops expired values by
    /// itself. That happens only while it cannot reach enough other replicas, or all linked ones.
    public static final int EXPIRED_LIVES_MAX = 7;

    /// Above this number of expired values, only those that expired first are kept.
    private static final int EXPIRED_VALUES_MAX = 10_000;

    private Addition() {}

    /// Applies an addition to `current`.
    ///
    /// @param superseded selects the siblings that it replaces by the rules of its type
    /// @param written the new events, without an expiry time
    public static StoredObject apply(
            StoredObject current, Predicate<Sibling> superseded, List<Sibling> written, Terms terms) {
        Sibling first = written.getFirst();
        boolean keepsDeadlines = first.isRemoval() && terms.isEnabled(Safeguard.IDLE_REMOVAL_KEEPS_DEADLINE);
        Predicate<Sibling> obsolete =
                obsoleteIn(current, terms).and(sibling -> !(keepsDeadlines && sibling.isExpiry()));
        StoredObject after = supersede(current, obsolete.or(superseded), written, terms);
        if (hasRemovedWinner(current, after, terms)) {
            after = supersede(
                    current, obsolete.or(superseded).or(current.lostToLastWriter(terms.conflict())), written, terms);
        }
        Expiry copy = first.isValue() && first.expiry() == null ? expiryToCopy(current, first, after, terms) : null;
        if (copy == null) {
            return after;
        }
        List<Sibling> siblings = new ArrayList<>(after.siblings());
        siblings.replaceAll(sibling -> current.context().covers(sibling.dot())
                ? sibling
                : sibling.with(sibling.value(), copy, Objects.requireNonNull(sibling.part())));
        return after.withSiblings(siblings);
    }

    /// Returns whether a change has removed the last writer's value or delete, but not a value that it hid.
    private static boolean hasRemovedWinner(StoredObject before, StoredObject after, Terms terms) {
        if (terms.conflict() != ConflictRule.LAST_WRITER) {
            return false;
        }
        Predicate<Sibling> isLost = before.lostToLastWriter(terms.conflict());
        return after.siblings().stream().filter(isLost).count()
                > after.siblings().stream()
                        .filter(after.lostToLastWriter(terms.conflict()))
                        .count();
    }

    /// Replaces the selected siblings with `written`. Also removes each expired value that this change would
    /// otherwise revive.
    static StoredObject supersede(
            StoredObject current, Predicate<Sibling> selector, List<Sibling> written, Terms terms) {
        long wallMillis = terms.wallMillis();
        StoredObject after = terms.merge().applyElementChange(current, selector, written);
        if (!current.holdsExpiredAt(wallMillis)) {
            return after;
        }
        Set<Dot> revived = new TreeSet<>();
        for (Sibling value : after.siblings()) {
            if (value.isValue()
                    && current.holds(value.dot())
                    && current.keyExpiryTimeOf(value) <= wallMillis
                    && after.keyExpiryTimeOf(value) > wallMillis) {
                revived.add(value.dot());
            }
        }
        return revived.isEmpty()
                ? after
                : supersede(current, selector.or(value -> revived.contains(value.dot())), written, terms);
    }

    /// Returns the expiry time to store with `added`, or null if none is needed. It is the time of the values that
    /// `added` joins, and is needed only if readers could not derive it. Readers of earlier releases cannot, and no
    /// reader can if those values have only a stored time and no deadline.
    private static @Nullable Expiry expiryToCopy(StoredObject before, Sibling added, StoredObject after, Terms terms) {
        if (!before.holdsExpiredAt(Expiry.NEVER - 1)) {
            return null;
        }
        Predicate<Sibling> isLost = before.lostToLastWriter(terms.conflict());
        long atMillis = before.keyExpiryTime(
                value -> typeOf(value) == typeOf(added) && !isLost.test(value), terms.wallMillis());
        boolean isDerived = terms.derivesExpiry()
                && terms.isEnabled(Safeguard.DERIVE_EXPIRY)
                && after.keyExpiryTimeOf(added) <= atMillis;
        return isDerived || atMillis == Expiry.NEVER || atMillis <= terms.wallMillis() ? null : Expiry.at(atMillis);
    }

    /// Returns the type of the key that a value belongs to.
    public static KeyType typeOf(Sibling value) {
        Element element = value.element();
        return element == null ? KeyType.STRING : element.type();
    }

    /// Selects the siblings that every addition supersedes:
    ///
    /// - the markers of earlier removals;
    /// - plain values that have lost under last-writer-wins, which would show again if the winner were removed.
    ///   They stay while their times decide when another value expires;
    /// - pending deadlines that apply to no live value, because they belong to an earlier life of the key;
    /// - expired values beyond the limits.
    private static Predicate<Sibling> obsoleteIn(StoredObject current, Terms terms) {
        Predicate<Sibling> isLost = current.lostToLastWriter(terms.conflict());
        List<Sibling> pending = current.expiries().isEmpty() || !terms.isEnabled(Safeguard.NEW_KEY_DROPS_DEADLINE)
                ? List.of()
                : current.deadlines().pending(terms.wallMillis()).stream()
                        .filter(event -> !appliesToLiveValue(event, current, isLost, terms))
                        .toList();
        long keptUpTo = lastKeptExpiryTime(current, terms);
        boolean keepsLost = decidesTimeOfLiveValue(isLost, current, terms);
        return sibling -> sibling.isRemoval()
                || (isLost.test(sibling) && !(keepsLost && sibling.isPlainValue()))
                || pending.contains(sibling)
                || (keptUpTo < terms.wallMillis()
                        && isDroppable(sibling)
                        && current.expiryTimeOf(sibling) > keptUpTo
                        && current.expiryTimeOf(sibling) <= terms.wallMillis());
    }

    /// Returns whether a live value would expire at another time without the lost values. Their times are deadlines
    /// too.
    private static boolean decidesTimeOfLiveValue(Predicate<Sibling> isLost, StoredObject current, Terms terms) {
        if (terms.conflict() != ConflictRule.LAST_WRITER
                || !terms.isEnabled(Safeguard.LOST_VALUE_KEEPS_DEADLINE)
                || current.siblings().stream().noneMatch(isLost)) {
            return false;
        }
        StoredObject without = current.withSiblings(
                current.siblings().stream().filter(isLost.negate()).toList());
        return without.siblings().stream()
                .anyMatch(value -> value.isValue()
                        && current.keyExpiryTimeOf(value) > terms.wallMillis()
                        && without.keyExpiryTimeOf(value) != current.keyExpiryTimeOf(value));
    }

    private static boolean appliesToLiveValue(
            Sibling event, StoredObject current, Predicate<Sibling> isLost, Terms terms) {
        for (Sibling value : current.siblings()) {
            if (value.isValue()
                    && !isLost.test(value)
                    && current.expiryTimeOf(value) > terms.wallMillis()
                    && current.deadlines().applies(event, value)) {
                return true;
            }
        }
        return false;
    }

    /// Returns whether the limits on expired values apply to a sibling. They do not apply to the spans of a large
    /// collection, which have their own limit. They do not apply to plain values either, because under
    /// last-writer-wins an expired plain value may still hide a concurrent one.
    private static boolean isDroppable(Sibling sibling) {
        return sibling.isValue() && sibling.part() != null && !(sibling.part() instanceof RowSpan);
    }

    /// Returns the latest expiry time of the expired values to keep. Values that expired after it are dropped. The
    /// earliest ones are kept, because other replicas are the most likely to have seen and renewed them.
    private static long lastKeptExpiryTime(StoredObject current, Terms terms) {
        long wallMillis = terms.wallMillis();
        if (!current.holdsExpiredAt(wallMillis)) {
            return Expiry.NEVER;
        } else if (!terms.isEnabled(Safeguard.KEEP_EXPIRED_VALUES)) {
            return Long.MIN_VALUE;
        }
        List<Sibling> expired = current.siblings().stream()
                .filter(sibling -> isDroppable(sibling) && current.expiryTimeOf(sibling) <= wallMillis)
                .toList();
        if (expired.size() > EXPIRED_VALUES_MAX) {
            return expired.stream().mapToLong(current::expiryTimeOf).min().orElseThrow();
        }
        return expired.stream()
                .mapToLong(current::keyExpiryTimeOf)
                .filter(atMillis -> atMillis <= wallMillis)
                .distinct()
                .sorted()
                .skip(EXPIRED_LIVES_MAX - 1)
                .findFirst()
                .orElse(Expiry.NEVER);
    }
}
