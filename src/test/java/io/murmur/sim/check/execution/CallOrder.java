package io.murmur.sim.check.execution;

import io.murmur.sim.execution.Access;
import io.murmur.sim.execution.Call;

/// Says which accesses must know of which others, by the guarantees of a run's namespace.
///
/// @param hasSessions whether each client has a session, and no write that a session has seen is lost
public record CallOrder(Visibility visibility, boolean hasSessions, Calm calm) {

    /// What a call knows of the calls that ended before it began. Each constant includes the earlier ones.
    public enum Visibility {
        /// While all nodes are healthy, a program knows the programs.
        FIRST_REPLICA,
        /// While all nodes are healthy, programs and plain calls that were sent to the same replica know each other.
        OWN_REPLICA,
        /// A call knows all acknowledged writes.
        WRITES,
        /// A call also knows the writes that were read.
        WRITES_AND_READS
    }

    @FunctionalInterface
    public interface Calm {
        /// Returns whether all nodes were healthy and agreed on the first replica during this time.
        boolean test(long firstNanos, long lastNanos);
    }

    /// Returns whether `first` can have taken effect before `second` did.
    boolean mayPrecede(Access first, Access second) {
        return first.isOfSameCall(second)
                ? first.index() < second.index()
                : !second.call().isAcknowledged()
                        || first.call().startNanos() <= second.call().endNanos();
    }

    /// Returns whether `first` had taken full effect before `second` began.
    boolean precedes(Access first, Access second) {
        return first.isOfSameCall(second)
                ? first.index() < second.index()
                : first.call().isAcknowledged()
                        && first.call().endNanos() < second.call().startNanos();
    }

    /// Returns whether the effect of `earlier` must have been visible to `later`.
    boolean knows(Access later, Access earlier) {
        return precedes(earlier, later) && (earlier.isOfSameCall(later) || reaches(earlier.call(), later.call()));
    }

    private boolean reaches(Call earlier, Call later) {
        if (visibility.compareTo(Visibility.WRITES) >= 0 || later.kind() == Call.Kind.FINAL) {
            return true;
        }
        boolean isSameReplica = earlier.replica() != Call.NO_REPLICA && earlier.replica() == later.replica();
        boolean meets = (earlier.isExecuted() && later.isExecuted())
                || (visibility == Visibility.OWN_REPLICA
                        && isSameReplica
                        && (earlier.isExecuted() || later.isExecuted()));
        return later.isAcknowledged()
                && ((hasSessions && earlier.client() == later.client()) || (meets && isCalm(earlier, later)));
    }

    /// Returns whether one replica has executed both calls, and everything between them.
    boolean isCalm(Call one, Call other) {
        return calm.test(Math.min(one.startNanos(), other.startNanos()), Math.max(one.endNanos(), other.endNanos()));
    }
}
