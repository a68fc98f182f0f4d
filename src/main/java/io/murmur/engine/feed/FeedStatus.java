package io.murmur.engine.feed;

import io.murmur.resp.Reply;
import java.util.List;

/// The state of one stream of a change feed, as `KV.CHANGES` reports it.
///
/// @param first the position before the oldest entry
/// @param last the position after the newest entry
/// @param completeMillis all changes up to this time are in the stream, at or before `last`
/// @param nowMillis the time of the group
public record FeedStatus(String stream, String first, String last, long completeMillis, long nowMillis) {

    public Reply toReply() {
        return new Reply.Map(List.of(
                Reply.bulk("stream"),
                Reply.bulk(stream),
                Reply.bulk("first"),
                Reply.bulk(first),
                Reply.bulk("last"),
                Reply.bulk(last),
                Reply.bulk("complete"),
                Reply.number(completeMillis),
                Reply.bulk("time"),
                Reply.number(nowMillis)));
    }

    /// Reads the result of [#toReply], which RESP2 has turned into an array.
    public static FeedStatus of(Reply reply) {
        List<Reply> words = reply instanceof Reply.Map(var entries) ? entries : ((Reply.Array) reply).elements();
        return new FeedStatus(
                words.get(1).toString(),
                words.get(3).toString(),
                words.get(5).toString(),
                ((Reply.Int) words.get(7)).value(),
                ((Reply.Int) words.get(9)).value());
    }
}
