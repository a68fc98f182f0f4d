package io.murmur.server.redis.leaderless.sortedset;

import io.murmur.leaderless.value.Sibling;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.resp.RespVersion;
import io.murmur.server.redis.leaderless.collection.ElementReplies;
import io.murmur.server.redis.leaderless.collection.VisibleElements;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/// A member of a leaderless sorted set with its score. Members are ordered by score, and by their bytes if the scores
/// are equal.
record ScoredMember(Value member, double score) implements Comparable<ScoredMember> {

    /// Returns all members of a set in ascending order.
    static List<ScoredMember> sortedMembers(VisibleElements elements) {
        List<ScoredMember> sortedMembers = new ArrayList<>();
        for (Map.Entry<Value, Sibling> entry : elements.all().entrySet()) {
            sortedMembers.add(new ScoredMember(entry.getKey(), Score.decode(entry.getValue())));
        }
        Collections.sort(sortedMembers);
        return sortedMembers;
    }

    /// Returns a reply that lists the members, with their scores if `withScores` is true.
    static Reply reply(List<ScoredMember> members, boolean withScores, RespVersion protocol) {
        List<Reply> replies = new ArrayList<>();
        for (ScoredMember scored : members) {
            replies.add(Reply.bulk(scored.member.bytes()));
            if (withScores) {
                replies.add(new Reply.Real(scored.score));
            }
        }
        return withScores ? ElementReplies.pairs(protocol, replies) : new Reply.Array(replies);
    }

    @Override
    public int compareTo(ScoredMember other) {
        int byScore = Double.compare(score, other.score);
        return byScore != 0 ? byScore : member.compareTo(other.member);
    }
}
