package io.murmur.leaderless.value.change;

import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.Dot;
import java.util.List;
import java.util.function.Predicate;

/// The dots of the events that carry out a change, in order, and their common hybrid time.
public record NewEvents(List<Dot> dots, long hybridTime) {

    public Dot first() {
        return dots.getFirst();
    }

    /// The same events with a time later than that of the selected siblings. Otherwise one of those siblings would be
    /// the last writer and determine the type of the key.
    ///
    /// Only these events get the later time. The replica's own clock does not change, so a clock that is behind
    /// does not adopt times far ahead of it.
    public NewEvents laterThan(StoredObject current, Predicate<Sibling> others) {
        long later = hybridTime;
        for (Sibling sibling : current.siblings()) {
            if (others.test(sibling) && Long.compareUnsigned(sibling.hybridTime(), later) >= 0) {
                later = sibling.hybridTime() + 1;
            }
        }
        return new NewEvents(dots, later);
    }
}
