package io.murmur.backup.export;

import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.backup.load.TargetCommand;
import io.murmur.backup.load.TargetSession;
import io.murmur.tool.redis.Words;
import io.murmur.consensus.group.CutStep;
import io.murmur.resp.Reply;
import java.util.List;
import java.util.stream.Stream;

/// Sends the subcommands of `KV.BACKUP`.
record BackupCalls(TargetSession session) {

    /// A leader no longer has the cut that was asked for.
    static final class CutLost extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /// Retries after temporary errors, also at other nodes.
    ///
    /// @throws CutLost see there
    Reply send(Object... words) throws CommandFailed, InterruptedException {
        Reply reply = session.send(commandOf(words));
        if (!(reply instanceof Reply.Failure failure)) {
            return reply;
        } else if (failure.code().equals(CutStep.LOST)) {
            throw new CutLost();
        }
        boolean isOld =
                failure.code().equals("NOTSUPPORTED") || failure.sentence().startsWith("unknown command");
        throw new CommandFailed(
                ExitCode.FAILURE,
                isOld
                        ? "a node runs a version without online backups; upgrade all nodes first"
                        : "the cluster cannot be read: " + failure.text());
    }

    /// Sends a command once, and returns any error.
    Reply attempt(Object... words) throws CommandFailed {
        return session.attempt(List.of(commandOf(words))).getFirst();
    }

    private static TargetCommand commandOf(Object... words) {
        return new TargetCommand(
                0,
                Words.requestOf(
                        Stream.concat(Stream.of("KV.BACKUP"), Stream.of(words)).toList()));
    }

    static byte[] bytesOf(Reply reply) {
        return ((Reply.Bulk) reply).bytes();
    }
}
