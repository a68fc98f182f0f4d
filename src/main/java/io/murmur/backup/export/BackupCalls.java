package io.murmur.backup.export;

import io.murmur.backup.load.TargetCommand;
import io.murmur.backup.load.TargetSession;
import io.murmur.consensus.group.message.CutStep;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.redis.Words;
import java.util.List;
import java.util.stream.Stream;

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
    Reply send(Object... words) throws CommandFailed, InterruptedException {
        Reply reply = session.send(commandOf(words));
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
    Reply attempt(Object... words) throws CommandFailed {
        return session.attempt(List.of(commandOf(words))).getFirst();
    }

    private static TargetCommand commandOf(Object... words) {
        // The 0 is the database number.
        return new TargetCommand(
                0,
                Words.requestOf(
                        Stream.concat(Stream.of("KV.BACKUP"), Stream.of(words)).toList()));
    }

    static byte[] bytesOf(Reply reply) {
        return ((Reply.Bulk) reply).bytes();
    }
}
