package io.murmur.engine.sortedset;

import io.murmur.engine.collection.CollectionReplies;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// A member of a sorted set with its score.
public record Scored(Value member, double score) {
    public static final Comparator<Scored> ORDER =
            Comparator.comparingDouble(Scored::score).thenComparing(Scored::member);

    /// Converts members to a flat list of replies. With `withScores`, each member is followed by its score.
    static List<Reply> toFlatReplies(List<Scored> members, boolean withScores) {
        List<Reply> replies = new ArrayList<>();
        for (Scored entry : members) {
            replies.add(Reply.bulk(entry.member().bytes()));
            if (withScores) {
                replies.add(new Reply.Real(entry.score()));
            }
        }
        return replies;
    }

    static Reply replies(Invocation call, List<Scored> members, boolean withScores) {
        return CollectionReplies.pairs(
                toFlatReplies(members, withScores), withScores && call.client().isResp3());
    }
}
