package io.murmur.backup.load;

import io.murmur.encoding.rdb.Content;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import java.util.List;

/// The key that receives [Pieces]. It is in the cluster for a load, and in memory for a [TrialLoad].
interface PieceTarget {

    /// Creates the key with its first piece.
    Reply create(Content first) throws CommandFailed, InterruptedException;

    /// Executes a further piece. Only a `raft` namespace gets more than one command at a time.
    ///
    /// @return an error if nothing was done, and otherwise an array with the reply to each command
    Reply execute(List<TargetCommand> piece) throws CommandFailed, InterruptedException;
}
