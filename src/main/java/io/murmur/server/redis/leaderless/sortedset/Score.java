package io.murmur.server.redis.leaderless.sortedset;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.value.Sibling;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import org.jspecify.annotations.Nullable;

/// Encodes and decodes the scores of leaderless sorted sets. A score is stored as the 8 bytes of an IEEE 754 double,
/// in big-endian order. Scores are never NaN or negative zero, so equal scores have equal bytes.
final class Score {

    private Score() {}

    static Value encode(double score) {
        BytesWriter out = new BytesWriter(Double.BYTES);
        out.i64(Double.doubleToLongBits(score));
        return Value.ofOwned(out.toByteArray());
    }

    /// Returns the score of a member.
    ///
    /// @throws MalformedBytes if the stored value is not a score
    static double decode(Sibling member) {
        Value value = member.value();
        if (value == null || value.length() != Double.BYTES) {
            throw new MalformedBytes("a member of the sorted set has an invalid stored score");
        }
        return Double.longBitsToDouble(new BytesReader(value.bytes()).i64());
    }

    /// Returns the score of a member as a reply, or the null reply if the member does not exist.
    static Reply reply(@Nullable Sibling member) {
        return member == null ? Replies.NULL : new Reply.Real(decode(member));
    }
}
