package io.murmur.leaderless.value;

/// An increment, stored as the sum of all increments of its actor in the current count. So one number per actor is
/// enough (a PN-counter: Shapiro, Preguiça, Baquero, Zawirski, INRIA RR-7506, 3.1.3).
///
/// Sums wrap at 64 bits, so readers see the correct number whenever the true sum fits. [Totals] records the superseded
/// part of a total.
public interface RunningTotal extends Part {

    /// The sum of this actor's increments since the count began; negative after more decrements than increments.
    long total();

    /// The counter of the event that began the count. Totals of earlier events are not part of this count.
    long since();

    /// Wall-clock milliseconds of the event that began the count. An expiry that had passed by then does not affect
    /// this count.
    long sinceMillis();
}
