package io.murmur.backup.load;

import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.transport.redis.Resp;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// The time by which the target cluster lets keys expire. A load skips expired keys, and `restore --exact` deletes
/// them, so the clock of the machine that runs the command must not decide that.
///
/// A reading is advanced with the monotonic clock. It lags by the time that its reply took, so a key expires in the
/// cluster first. Thread-safe.
final class ClusterTime {

    /// Readings are renewed because an import can follow Redis for days, and clocks drift.
    private static final long RENEWAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private record Reading(long millis, long nanos) {}

    /// Before the first reading, and for a user who may not ask an earlier release, this machine's clock stands in.
    private volatile Reading last = new Reading(System.currentTimeMillis(), System.nanoTime());

    /// Returns the time in milliseconds since 1970.
    long millis() {
        Reading reading = last;
        return reading.millis + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - reading.nanos);
    }

    /// Asks the cluster again if the last reading is old.
    void renewIfDue(TargetSession session) throws CommandFailed {
        if (System.nanoTime() - last.nanos > RENEWAL_NANOS) {
            // Only one session asks, and a failed attempt waits for the next interval.
            last = new Reading(millis(), System.nanoTime());
            read(ask(session, "KV.TOPOLOGY"), session);
        }
    }

    /// Takes the time from a reply to `KV.TOPOLOGY` that has just arrived. Earlier releases do not send it there, so
    /// the node is asked for its own clock.
    void read(Reply topology, TargetSession session) throws CommandFailed {
        if (Resp.field(topology, "wall-millis") instanceof Reply.Int(var millis)) {
            last = new Reading(millis, System.nanoTime());
        } else if (ask(session, "TIME") instanceof Reply.Array time) {
            last = new Reading(microsOf(time) / 1_000, System.nanoTime());
        }
    }

    /// Converts a reply to `TIME` to microseconds since 1970.
    static long microsOf(Reply time) {
        List<Reply> parts = Resp.elements(time);
        return Resp.number(parts.getFirst(), 0) * 1_000_000 + Resp.number(parts.getLast(), 0);
    }

    private static Reply ask(TargetSession session, String command) throws CommandFailed {
        return session.sendWithoutRetry(List.of(new TargetCommand(0, Resp.request(command))))
                .getFirst();
    }
}
