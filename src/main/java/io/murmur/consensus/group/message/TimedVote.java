package io.murmur.consensus.group.message;

import io.murmur.resp.Reply;
import java.util.List;

/// The reply of a participant that has locked its keys for a [TransactionStep.Prepare] with a deadline.
///
/// @param locked the moment at which the participant took the locks
/// @param validUntilMillis the results are valid only if the time of the transaction is before this time
/// @param results the results of the commands, or nil if the participant has not prepared and needs a
///     [TransactionStep.PrepareAt]
public record TimedVote(Moment locked, long validUntilMillis, Reply results) {

    public boolean isPrepared() {
        return results instanceof Reply.Array;
    }

    public Reply asReply() {
        return Reply.array(locked.asReply(), Reply.number(validUntilMillis), results);
    }

    public static TimedVote of(Reply reply) {
        List<Reply> parts = ((Reply.Array) reply).elements();
        return new TimedVote(Moment.of(parts.get(0)), ((Reply.Int) parts.get(1)).value(), parts.get(2));
    }
}
