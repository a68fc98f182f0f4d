package io.murmur.consensus.group;

import io.murmur.bytes.MalformedBytes;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;

/// A step of `FLUSHDB` or `FLUSHALL` at the leader of a group, see [Flushes]. Nodes send it as
/// `KV.FLUSHSTEP kind token argument`; clients cannot.
///
/// @param token the leader's reply to [Kind#BEGIN]
public record FlushStep(Kind kind, long token, long argument) implements GroupOperation {

    public static final String COMMAND = "KV.FLUSHSTEP";

    /// The reply of a leader that does not know the token, because it is new or the flush was too slow.
    public static final Reply LOST = new Reply.Simple("LOST");

    /// The steps in their order.
    public enum Kind {
        /// Replies with a token. The argument is the set of databases.
        BEGIN,
        /// Refuses new transactions across groups until [#MARK], and waits until the open ones have ended.
        HOLD,
        /// Marks all keys that exist now as old.
        MARK,
        /// Deletes a page of old keys, from the hash in the argument on. Replies with their number and, unless the
        /// flush is complete, with the hash of the next page.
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
