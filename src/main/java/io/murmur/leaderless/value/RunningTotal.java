package io.murmur.leaderless.value;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/// An increment of a counter, stored as the sum of all increments that its writer has made in the current *count*. A
/// count is an unbroken series of increments by one writer. It ends when its sibling expires or is superseded. So one
/// number per writer is enough, as in a PN-counter (Shapiro, Preguiça, Baquero, Zawirski, INRIA RR-7506, section
/// 3.1.3).
///
/// Sums wrap around at 64 bits, so readers see the correct number whenever the true sum fits. [Totals] records the
/// part of a total that has been superseded.
public interface RunningTotal extends Part {

    /// Returns the sum of this writer's increments since the count began. It is negative if the decrements outweigh
    /// the increments.
    long total();

    /// Returns the exact sum of this writer's fractional increments, which [#total] does not include. It is null if the
    /// count has had none.
    @Nullable
    BigDecimal fraction();

    /// Returns the counter of the event that began the count. The totals of earlier events are not part of this
    /// count.
    long since();

    /// Returns the wall-clock time in milliseconds at which the count began. An expiry that had passed by then does
    /// not affect this count.
    long sinceMillis();
}
