package io.murmur.shard;

import io.murmur.consensus.group.Served;
import io.murmur.resp.Reply;

/// Takes the answers to what [Shard#call] was given.
public interface ShardClients {
    /// The answer to a write that was not sent for lack of room.
    Reply DISK_FULL = new Reply.Failure("DISKFULL", "too few replicas of the key have room for a write; not executed");

    void answered(long id, Reply reply, Served served);

    /// There was no answer in time.
    ///
    /// @param mayHaveRun whether the commands may take effect, now or later
    void gaveUp(long id, boolean mayHaveRun);

    /// Whether the client of a blocking command is still there.
    default boolean isAwaited(long id) {
        return true;
    }
}
