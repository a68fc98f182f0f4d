package io.murmur.consensus.group.message;

import io.murmur.bytes.MalformedBytes;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;

/// One step of `FLUSHDB` or `FLUSHALL`, which `Flushes` executes at the leader of a group. Nodes send it as
/// `KV.FLUSHSTEP kind token argument`, for example `KV.FLUSHSTEP PAGE 8817 0`. Clients cannot send this command.
///
/// @param token identifies the flush. It is the leader's reply to [Kind#BEGIN]
/// @param argument a number whose meaning depends on `kind`
public record FlushStep(Kind kind, long token, long argument) implements GroupOperation {

    public static final String COMMAND = "KV.FLUSHSTEP";

    /// The reply of a leader that does not know the token, because the leader is new or the flush has expired.
    public static final Reply LOST = new Reply.Simple("LOST");

    /// The steps of a flush, in the order in which they are sent.
    public enum Kind {
        /// Starts a flush and replies with its token. The argument is the set of databases to flush.
        BEGIN,
        /// Refuses new transactions across groups until [#MARK], and waits until the open ones have ended.
        HOLD,
        /// Marks all keys that exist now as old. The argument identifies the flush in change feeds.
        MARK,
        /// Deletes one page of old keys, starting at the hash in the argument. Replies with the number of deleted
        /// keys and, unless the flush is complete, with the hash at which the next page starts.
        PAGE,
        /// Abandons the flush.
        END
    }

    Request asCommand() {
        return Request.of(COMMAND, kind.name(), Long.toString(token), Long.toString(argument));
    }

    static FlushStep of(Request command) {
        for (Kind kind : Kind.values()) {
            if (command.is(1, kind.name())) {
                return new FlushStep(kind, command.number(2), command.number(3));
            }
        }
        throw new MalformedBytes("unknown step of a flush");
    }
}
