package io.murmur.leaderless.value.change;

import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The rules for writes that affect the whole key: values, deletes and expiries.
final class WholeKey {

    private WholeKey() {}

    static @Nullable Refusal refusalOf(Mutation.OfWholeKey write, StoredObject current, Terms terms) {
        boolean isExpiry = write instanceof Mutation.Expire;
        if (isExpiry && terms.attempt().isFirst() && !current.isAliveAt(terms.wallMillis())) {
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
        Sibling newSibling = newSibling(write, current, events, terms);
        if (newSibling.isExpiry()) {
            return expire(current, newSibling, terms);
        }
        CausalPast past = terms.past();
        // This branch runs only in tests that switch the safeguard off: the delete leaves no sibling.
        if (newSibling.isDelete() && !terms.isEnabled(Safeguard.DELETE_HAS_DOT)) {
            List<Sibling> remaining = new ArrayList<>(current.siblings());
            remaining.removeIf(sibling -> past.context().covers(sibling.dot()));
            return StoredObject.of(current.context().merge(past.context()), remaining);
        }
        return terms.merge().write(current, past, newSibling);
    }

    /// Applies an expiry event. A time may have passed without effect, because a concurrent, later one wins.
    /// The new event replaces the winner, and must not put the loser into force. So its series begins before that
    /// time. With quorums it does not, because the winner's own second round may still have to yield.
    private static StoredObject expire(StoredObject current, Sibling event, Terms terms) {
        long wallMillis = terms.wallMillis();
        StoredObject after = terms.merge().expire(current, event, wallMillis);
        Expiry expiry = Objects.requireNonNull(event.expiry());
        if (!terms.isLocal()
                || current.expiries().size() < 2
                || expiry.hasPassed(wallMillis)
                || !terms.isEnabled(Safeguard.EXPIRE_KEEPS_VISIBLE_VALUES)) {
            return after;
        }
        long earliestEnd = current.siblings().stream()
                .filter(value -> value.isValue() && current.keyExpiryTimeOf(value) > wallMillis)
                .mapToLong(after::keyExpiryTimeOf)
                .min()
                .orElse(Expiry.NEVER);
        if (earliestEnd > wallMillis) {
            return after;
        }
        Expiry continued = new Expiry(expiry.atMillis(), Math.max(1, earliestEnd) - 1, expiry.appliesTo());
        StoredObject kept = terms.merge()
                .expire(
                        current,
                        new Sibling(event.dot(), event.hybridTime(), event.operation(), null, continued),
                        wallMillis);
        boolean revives = current.siblings().stream()
                .anyMatch(value -> value.isValue()
                        && current.keyExpiryTimeOf(value) <= wallMillis
                        && kept.keyExpiryTimeOf(value) > wallMillis);
        return revives ? after : kept;
    }

    private static Sibling newSibling(Mutation.OfWholeKey write, StoredObject current, NewEvents events, Terms terms) {
        Value value = write.value();
        long lifetime = write.end();
        boolean expires = value != null && lifetime != Lifetime.PLAIN;
        Expiry expiry = !expires ? null : lifetime == Lifetime.KEPT ? terms.expiryOf(current) : Expiry.at(lifetime);
        if (write instanceof Mutation.Expire) {
            VersionVector appliesTo = current.context().merge(terms.past().context());
            // An expiry event that has arrived since the first round may have extended the values in time.
            VersionVector tooLate =
                    terms.attempt() == Attempt.REVERT ? terms.past().context() : VersionVector.EMPTY;
            expiry = new Expiry(lifetime, issuedMillis(current, tooLate, terms.wallMillis()), appliesTo);
        }
        return new Sibling(events.first(), events.hybridTime(), terms.operation(), value, expiry);
    }

    /// Returns the time at which a new expiry event counts as issued. If the event follows an expiry that has not
    /// passed yet, it inherits the issue time of that expiry, because the values have not expired in between.
    private static long issuedMillis(StoredObject current, VersionVector tooLate, long wallMillis) {
        long issued = wallMillis;
        for (Sibling sibling : current.siblings()) {
            Expiry earlierExpiry = sibling.expiry();
            boolean isStillPending = earlierExpiry != null && !earlierExpiry.hasPassed(wallMillis);
            if (sibling.isExpiry() && earlierExpiry != null && isStillPending && !tooLate.covers(sibling.dot())) {
                issued = Math.min(issued, earlierExpiry.issuedMillis());
            }
        }
        return issued;
    }
}
