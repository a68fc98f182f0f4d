package io.murmur.server.redis.connection;

import io.murmur.capacity.NamespaceCapacity;
import io.murmur.capacity.Room;
import io.murmur.engine.RoomCheck;
import io.murmur.engine.WriteKind;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A command or transaction that may add data under a size limit. [WriteGate] creates it.
///
/// @param command the command without its wrappers, or the largest command of the transaction
/// @param targets the limited places that it writes to; not empty
record LimitedWrite(Request command, long bytes, List<Target> targets) {

    static final Reply.Failure WAITED_TOO_LONG = new Reply.Failure(
            "TRYAGAIN",
            "the write has waited " + WriteWindow.WAIT_SECONDS_MAX
                    + " s for eviction or for earlier writes under the same size-max; not executed, try again");

    private static final Reply.Failure EARLIER_ATTEMPT_UNKNOWN = new Reply.Failure(
            "UNKNOWN",
            "size-max is exceeded, so this attempt was not executed, but an earlier one with the same ID may have"
                    + " been. Retry when there is room");

    /// One limited namespace in one database.
    record Target(NamespaceCapacity capacity, int database, boolean isLeaderless, WriteWindow window) {

        Room room() {
            return capacity.room(database);
        }
    }

    /// Returns a ticket for the window of the first target whose eviction is behind, or else of the first target.
    WriteWindow.Ticket newTicket() {
        for (int i = 0; targets.size() > 1 && i < targets.size(); i++) {
            if (targets.get(i).room() == Room.EVICTION_BEHIND) {
                return targets.get(i).window().newTicket(bytes);
            }
        }
        return targets.getFirst().window().newTicket(bytes);
    }

    /// Returns the error if a leaderless namespace has no room for the write, or else null. Raft and Paxos groups
    /// decide this themselves, after they have looked for an earlier attempt ([RoomCheck]).
    Reply.@Nullable Failure refusal() {
        for (Target target : targets) {
            Reply.Failure refusal = target.isLeaderless() ? refusalAt(target) : null;
            if (refusal != null) {
                target.capacity().recordRefusal(target.database());
                return refusal;
            }
        }
        return null;
    }

    private Reply.@Nullable Failure refusalAt(Target target) {
        long bytesMax = target.capacity().bytesMax(target.database());
        Room room = target.room();
        if (bytes > bytesMax && RoomCheck.hasArgumentAbove(command, bytesMax)) {
            return new Reply.Failure(RoomCheck.OUT_OF_MEMORY, RoomCheck.describeOversized(bytesMax));
        } else if (room != Room.HEADROOM && room != Room.NONE) {
            return null;
        } else if (WriteKind.mayBeRetry(command)) {
            // OOM would claim that the write has had no effect.
            return room == Room.HEADROOM ? null : EARLIER_ATTEMPT_UNKNOWN;
        }
        return new Reply.Failure(RoomCheck.OUT_OF_MEMORY, target.capacity().describeRefusal(target.database()));
    }
}
