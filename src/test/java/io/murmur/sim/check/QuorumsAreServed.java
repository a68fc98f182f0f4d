package io.murmur.sim.check;

import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.sim.Fact;
import io.murmur.sim.History;

/// Checks availability. A client can write if its node reaches W replicas, and read if it reaches R replicas, even
/// while other nodes have faults. `OVERLOADED` is a valid reply only if more requests were in flight than a
/// coordinator accepts.
public final class QuorumsAreServed implements Checker {

    @Override
    public void check(History history) {
        for (Fact.Try tried : history.all(Fact.Try.class)) {
            if (tried.isOwed() && !isShedLoad(tried)) {
                history.judged("QuorumsAreServed");
                if (tried.outcome() instanceof Outcome.Failed(var failure) && isUnavailability(failure)) {
                    history.violate("not served though a quorum was there: " + tried);
                }
            }
        }
    }

    private static boolean isShedLoad(Fact.Try tried) {
        return tried.isCrowded()
                && tried.outcome() instanceof Outcome.Failed(var failure)
                && failure == Failure.OVERLOADED;
    }

    /// Returns whether replicas, disks or load caused the failure, as opposed to the request itself.
    private static boolean isUnavailability(Failure failure) {
        return switch (failure) {
            case OVERLOADED, TOO_FEW_OWNERS, TRY_AGAIN, UNKNOWN, DISK_FULL, CLOCK_AHEAD, ROTTEN -> true;
            case TOO_MANY_SIBLINGS,
                    FOREIGN_CONTEXT,
                    NO_SUCH_KEY,
                    NOT_A_NUMBER,
                    OUT_OF_RANGE,
                    WRONG_TYPE,
                    TOO_MANY_ELEMENTS,
                    COPYING -> false;
        };
    }
}
