package io.murmur.sim.membership;

import io.murmur.cluster.membership.TimeOfDay;
import io.murmur.machine.Now;
import io.murmur.sim.World;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Checks that no serving node lets values expire early when one clock in the cluster is wrong. The time that a node
/// uses to decide whether a value has expired must not be ahead. The time from which it counts a new time to live
/// must not be behind.
///
/// @param times returns the time of day as a member knows it
record ValuesDoNotExpireEarly(Function<SimMember, TimeOfDay> times) {

    /// Returns the violation, or null if there is none.
    ///
    /// @param lateMillis how late the first heartbeat may arrive. The sender's clock at first appears to be behind
    ///     by this delay.
    @Nullable
    String judge(SimMember member, long nanos, long lateMillis) {
        Now now = member.now();
        TimeOfDay time = times.apply(member);
        long truth = nanos / World.MILLI;
        long ends = time.wallMillis(now.nanos()) - truth;
        long counted = time.latestMillis(now.nanos(), now.ownMillis()) - truth;
        return ends <= lateMillis && counted >= -lateMillis
                ? null
                : member.node() + " ends values by " + ends + " and counts from " + counted + " at " + truth
                        + ", its clock " + member.clockMillis();
    }
}
