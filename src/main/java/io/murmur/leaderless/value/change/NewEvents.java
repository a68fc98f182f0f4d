package io.murmur.leaderless.value.change;

import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.FieldLifetime;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.HybridTime;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/// The dots that a replica has assigned to the events of a change, in order, and the hybrid timestamp that these
/// events share.
public record NewEvents(List<Dot> dots, long hybridTime) {

    public Dot first() {
        return dots.getFirst();
    }

    /// Returns the first event as the marker of a removal, which has no content.
    public Sibling asMarker(Terms terms) {
        return new Sibling(first(), hybridTime, terms.operation(), null, null, Element.REVERTED);
    }

    /// Returns the same events with a timestamp of at least `wallMillis`. On a node whose own clock is behind, an
    /// addition would otherwise count as made before a deadline that its writer has seen pass.
    public NewEvents notBefore(long wallMillis) {
        return hybridTime >= HybridTime.atMillis(wallMillis)
                ? this
                : new NewEvents(dots, HybridTime.atMillis(wallMillis));
    }

    /// Returns the same events with a timestamp later than those of the siblings that `selector` selects. Otherwise one
    /// of those siblings would be the last writer, and would determine the type of the key.
    ///
    /// Only these events get the later timestamp. The replica's hybrid clock does not change, so it does not adopt
    /// times that are far ahead of its wall clock.
    public NewEvents laterThan(StoredObject current, Predicate<Sibling> selector) {
        long timestamp = hybridTime;
        for (Sibling sibling : current.siblings()) {
            if (selector.test(sibling) && Long.compareUnsigned(sibling.hybridTime(), timestamp) >= 0) {
                timestamp = sibling.hybridTime() + 1;
            }
        }
        return new NewEvents(dots, timestamp);
    }

    /// Returns a [FieldLifetime] for each of these fields, with the last dots. A lifetime that follows one that has not
    /// passed inherits its issue time, because the field has not expired in between.
    public List<Sibling> asLifetimes(Map<Value, Long> expiresAt, StoredObject current, Terms terms) {
        Map<Value, Long> issuedAt = new TreeMap<>();
        for (Sibling sibling : current.siblings()) {
            if (sibling.part() instanceof FieldLifetime earlier && earlier.atMillis() > terms.wallMillis()) {
                issuedAt.merge(earlier.field(), earlier.issuedMillis(), Math::min);
            }
        }
        List<Sibling> lifetimes = new ArrayList<>(expiresAt.size());
        int first = dots.size() - expiresAt.size();
        expiresAt.forEach((field, atMillis) -> {
            var lifetime = new FieldLifetime(
                    field, atMillis, issuedAt.getOrDefault(field, terms.wallMillis()), current.context());
            lifetimes.add(new Sibling(
                    dots.get(first + lifetimes.size()), hybridTime, terms.operation(), null, null, lifetime));
        });
        return lifetimes;
    }
}
