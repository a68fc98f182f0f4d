package io.murmur.backup.export;

import io.murmur.backup.load.LibraryLoader;
import io.murmur.backup.load.TargetCommand;
import io.murmur.backup.load.TargetSession;
import io.murmur.consensus.group.message.CutStep;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.transport.redis.Resp;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Sends the subcommands of `KV.BACKUP` to the cluster.
record BackupCalls(TargetSession session) {

    /// Thrown when a Raft leader no longer has the requested consistent cut, which is the frozen state that a
    /// backup reads (see [CutStep]). The caller must make a new cut.
    static final class CutLost extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /// Sends a subcommand and returns its reply. Retries after temporary errors, on other nodes if necessary.
    ///
    /// @throws CutLost if a leader no longer has the cut that the subcommand refers to
    Reply send(Object... arguments) throws CommandFailed, InterruptedException {
        return throwIfError(session.send(buildCommand(arguments)));
    }

    /// Sends a subcommand like [#send], but returns null if a node runs a release that lacks it.
    @Nullable
    Reply sendIfSupported(Object... arguments) throws CommandFailed, InterruptedException {
        Reply reply = session.send(buildCommand(arguments));
        return reply instanceof Reply.Failure failure && LibraryLoader.isBeforeUpgrade(failure)
                ? null
                : throwIfError(reply);
    }

    /// Lists the libraries of functions. A cluster cannot have any until all its members support them.
    Reply listLibraries() throws CommandFailed, InterruptedException {
        Reply reply = session.send(buildCommand("FUNCTIONS"));
        return reply instanceof Reply.Failure failure && LibraryLoader.isBeforeUpgrade(failure)
                ? Replies.EMPTY_ARRAY
                : throwIfError(reply);
    }

    private static Reply throwIfError(Reply reply) throws CommandFailed {
        if (!(reply instanceof Reply.Failure failure)) {
            return reply;
        } else if (failure.code().equals(CutStep.LOST)) {
            throw new CutLost();
        }
        boolean isOldVersion =
                failure.code().equals("NOTSUPPORTED") || failure.message().startsWith("unknown command");
        throw new CommandFailed(
                ExitCode.FAILURE,
                isOldVersion
                        ? "a node runs a version without online backups; upgrade all nodes first"
                        : "the cluster cannot be read: " + failure.text());
    }

    /// Sends a subcommand once, without retries. An error is returned as a reply.
    Reply sendOnce(Object... arguments) throws CommandFailed {
        return session.sendWithoutRetry(List.of(buildCommand(arguments))).getFirst();
    }

    private static TargetCommand buildCommand(Object... arguments) {
        // The 0 is the database number.
        return new TargetCommand(
                0,
                Resp.requestOf(Stream.concat(Stream.of("KV.BACKUP"), Stream.of(arguments))
                        .toList()));
    }

    static byte[] bytesOf(Reply reply) {
        return ((Reply.Bulk) reply).bytes();
    }
}
