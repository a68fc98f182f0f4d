package io.murmur.leaderless.value.change;

import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.Dot;
import java.util.List;
import java.util.function.Predicate;

/// The dots that a replica has assigned to the events of a change, in order, and the hybrid timestamp that these
/// events share.
public record NewEvents(List<Dot> dots, long hybridTime) {

    public Dot first() {
        return dots.getFirst();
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
}
