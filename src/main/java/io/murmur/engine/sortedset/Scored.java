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
    static List<Reply> flat(List<Scored> members, boolean withScores) {
        List<Reply> shown = new ArrayList<>();
        for (Scored entry : members) {
            shown.add(Reply.bulk(entry.member().bytes()));
            if (withScores) {
                shown.add(new Reply.Real(entry.score()));
            }
        }
        return shown;
    }

    static Reply shown(Invocation call, List<Scored> members, boolean withScores) {
        return CollectionReplies.pairs(
                flat(members, withScores), withScores && call.client().isResp3());
    }
}
