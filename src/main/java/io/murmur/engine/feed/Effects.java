package io.murmur.engine.feed;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.engine.stream.Effect;
import java.util.ArrayList;
import java.util.List;

/// The effects that a transaction across groups has in one group.
///
/// @param millis the time of the transaction. While that is not chosen yet, it is a lower bound
public record Effects(long millis, List<Effect> list) {

    public Effects {
        list = List.copyOf(list);
    }

    public void writeTo(BytesWriter out) {
        out.i64(millis).varint(list.size());
        list.forEach(effect -> effect.writeTo(out));
    }

    public static Effects readFrom(BytesReader in) {
        long millis = in.i64();
        List<Effect> list = new ArrayList<>();
        for (int left = in.count(in.remaining()); left > 0; left--) {
            list.add(Effect.readFrom(in));
        }
        return new Effects(millis, list);
    }
}
