package io.murmur.server.redis.group;

import io.murmur.resp.CommandError;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.concurrent.CompletionStage;

/// This node's copy of the cluster's function libraries, which may be outdated. Thread-safe.
public interface FunctionStore {

    /// The result of a change.
    ///
    /// @param reply the reply for the client, which may be an error such as "already exists"
    /// @param version the version of the libraries after the change
    /// @param hasChanged whether the command has created that version. If not, the reply holds only if the copy was
    ///     up to date
    record Outcome(Reply reply, long version, boolean hasChanged) {}

    /// Returns whether all members support functions. Once true, it stays true.
    boolean isAvailable();

    /// Returns the version of the copy. It never decreases.
    long version();

    /// Answers `FUNCTION LIST`, `DUMP` or `STATS` from the copy.
    ///
    /// @throws CommandError if the command is invalid
    Reply query(Request request);

    /// Executes `FUNCTION LOAD`, `DELETE`, `FLUSH` or `RESTORE` for the whole cluster. Other nodes may learn of the
    /// change only later. The result fails with a [CommandError] if the command is invalid or cannot be decided.
    ///
    /// @param mayBeRepeated whether the command succeeds if the libraries are already as it would leave them
    CompletionStage<Outcome> change(Request request, boolean mayBeRepeated);
}
