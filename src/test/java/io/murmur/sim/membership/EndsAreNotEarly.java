package io.murmur.sim.membership;

import io.murmur.cluster.membership.TimeOfDay;
import io.murmur.machine.Now;
import io.murmur.sim.World;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// With one wrong clock in the cluster, no serving node lets values expire early. The time by which it judges
/// whether a value has expired is not ahead. The time from which it counts a new time to live is not behind.
///
/// @param times returns the time of day as a member knows it
record EndsAreNotEarly(Function<SimMember, TimeOfDay> times) {

    /// Returns the violation; null if there is none.
    ///
    /// @param lateMillis how late the first heartbeat may arrive, since the sender's clock first seems that
    ///     much behind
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
