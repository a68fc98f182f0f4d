package io.murmur.leaderless.value.change;

import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Invariant;
import io.murmur.machine.Safeguard;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The rules for writes that affect the whole key: values, deletes and expiries.
final class WholeKey {

    private WholeKey() {}

    static @Nullable Refusal refusalOf(Mutation.OfWholeKey write, StoredObject current, Terms terms) {
        if (write instanceof Mutation.Expire && !terms.shows(current)) {
            return Refusal.NO_SUCH_KEY;
        }
        return countConcurrentSiblings(current, terms.past().context())
                        >= terms.rules().siblingsMax()
                ? Refusal.TOO_MANY_SIBLINGS
                : null;
    }

    private static int countConcurrentSiblings(StoredObject current, VersionVector writerContext) {
        int remaining = 0;
        for (Sibling sibling : current.siblings()) {
            remaining += sibling.isOneOfMany() || writerContext.covers(sibling.dot()) ? 0 : 1;
        }
        return remaining;
    }

    static StoredObject applyTo(Mutation.OfWholeKey write, StoredObject current, NewEvents events, Terms terms) {
        long end = write.end();
        if (write instanceof Mutation.Expire) {
            return expire(current, end, events, terms);
        }
        Expiry expiry = end == Lifetime.PLAIN ? null : end == Lifetime.KEPT ? terms.expiryOf(current) : Expiry.at(end);
        var written = new Sibling(events.first(), events.hybridTime(), terms.operation(), write.value(), expiry);
        CausalPast past = terms.past();
        // This branch runs only in tests that switch the safeguard off: the delete leaves no sibling.
        if (written.isDelete() && !terms.isEnabled(Safeguard.DELETE_HAS_DOT)) {
            List<Sibling> remaining = new ArrayList<>(current.siblings());
            remaining.removeIf(sibling -> past.context().covers(sibling.dot()));
            return StoredObject.of(current.context().merge(past.context()), remaining);
        }
        return terms.merge().write(current, past, written, written.isDelete() ? lastPassed(current, terms) : null);
    }

    /// Returns the last expiry event at which the key ended, or null. It is kept, because it also ends the additions of
    /// that time that have not arrived yet.
    private static @Nullable Sibling lastPassed(StoredObject current, Terms terms) {
        if (current.expiries().isEmpty() || !terms.isEnabled(Safeguard.KEEP_PASSED_DEADLINE)) {
            return null;
        }
        long seriesMillis = seriesStart(current.deadlines().pending(terms.wallMillis()), terms);
        return current.expiries().stream()
                .filter(event -> event.storedExpiryTime() <= seriesMillis)
                .max(Comparator.comparingLong(Sibling::storedExpiryTime))
                .orElse(null);
    }

    private static long seriesStart(List<Sibling> pending, Terms terms) {
        long start = terms.wallMillis();
        for (Sibling event : pending) {
            start = Math.min(start, Objects.requireNonNull(event.expiry()).issuedMillis());
        }
        return start;
    }

    /// Applies an expiry event, which replaces the earlier ones. It extends exactly the values that are alive. Those
    /// that have expired stay, together with their deadlines, because another replica may have renewed them.
    private static StoredObject expire(StoredObject current, long atMillis, NewEvents events, Terms terms) {
        long wallMillis = terms.wallMillis();
        List<Sibling> pending = current.deadlines().pending(wallMillis);
        long longest = atMillis;
        for (Sibling event : pending) {
            longest = Math.max(longest, Objects.requireNonNull(event.expiry()).longestMillis());
        }
        Sibling lastPassed = lastPassed(current, terms);
        var expiry = new Expiry(
                atMillis,
                seriesStart(pending, terms),
                current.context().merge(terms.past().context()),
                terms.derivesExpiry() && terms.isEnabled(Safeguard.EXPIRE_SPARES_EXPIRED)
                        ? viewOf(current, terms, longest)
                        : null);
        StoredObject after = Addition.supersede(
                current,
                current.lostToLastWriter(terms.conflict())
                        .or(sibling -> sibling.isExpiry()
                                && !sibling.equals(lastPassed)
                                && !mayEndExpiredValue(sibling, current, terms)),
                List.of(new Sibling(events.first(), events.hybridTime(), terms.operation(), null, expiry)),
                terms);
        Invariant.check(
                expiry.view() == null
                        || !after.holdsExpiredAt(wallMillis)
                        || expiry.hasPassed(wallMillis)
                        || after.siblings().stream()
                                .allMatch(value ->
                                        hasEnded(value, current, wallMillis) == hasEnded(value, after, wallMillis)),
                "a new expiry time must neither end a live value nor revive an expired one");
        return after;
    }

    /// Returns whether an expiry event has ended an expired value, or would have ended it without a concurrent,
    /// later expiry event. The second case matters because a delete that this replica has not seen may remove the
    /// later event.
    private static boolean mayEndExpiredValue(Sibling event, StoredObject current, Terms terms) {
        long wallMillis = terms.wallMillis();
        long atMillis = event.storedExpiryTime();
        boolean keepsEarlier = terms.isEnabled(Safeguard.KEEP_PASSED_DEADLINE);
        return current.holdsExpiredAt(wallMillis)
                && current.siblings().stream()
                        .filter(value -> hasEnded(value, current, wallMillis))
                        .anyMatch(value -> atMillis == current.keyExpiryTimeOf(value)
                                || (keepsEarlier
                                        && atMillis < current.keyExpiryTimeOf(value)
                                        && current.deadlines().reaches(event, value)));
    }

    private static boolean hasEnded(Sibling sibling, StoredObject object, long wallMillis) {
        return object.holdsExpiredAt(wallMillis) && sibling.isValue() && object.keyExpiryTimeOf(sibling) <= wallMillis;
    }

    /// Returns the view that records which values have expired. After concurrent writes, an expired value can be
    /// newer than a live one. The view lists such values up to its limit, and further ones are dropped.
    private static Expiry.View viewOf(StoredObject current, Terms terms, long longestMillis) {
        long wallMillis = terms.wallMillis();
        long floorMillis = floorOf(current, wallMillis);
        List<Dot> alsoExpired = !current.holdsExpiredAt(wallMillis) || !terms.isEnabled(Safeguard.NAME_EXPIRED_VALUES)
                ? List.of()
                : current.siblings().stream()
                        .filter(value -> hasEnded(value, current, wallMillis) && value.sinceMillis() >= floorMillis)
                        .map(current.deadlines()::firstEventOf)
                        .limit(Expiry.View.EXCEPTIONS_MAX)
                        .toList();
        return new Expiry.View(floorMillis, longestMillis, alsoExpired);
    }

    /// Returns a time before which only expired values were made.
    private static long floorOf(StoredObject current, long wallMillis) {
        long afterExpired = 0;
        long oldestAlive = Expiry.NEVER;
        for (Sibling event : current.hasRows() ? current.deadlines().inForce(wallMillis) : List.<Sibling>of()) {
            afterExpired = Math.max(afterExpired, event.storedExpiryTime());
        }
        for (Sibling sibling : current.siblings()) {
            if (hasEnded(sibling, current, wallMillis)) {
                afterExpired = Math.max(afterExpired, sibling.sinceMillis() + 1);
            } else if (sibling.isValue()) {
                oldestAlive = Math.min(oldestAlive, sibling.sinceMillis());
            }
        }
        return Math.min(afterExpired, oldestAlive);
    }
}
