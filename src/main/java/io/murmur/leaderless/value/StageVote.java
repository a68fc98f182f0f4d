package io.murmur.leaderless.value;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.version.Dot;
import java.util.List;

/// Says that a replica still had a [RowStage] when it knew that the stage's writer was gone. A head that has the stage
/// and the votes of all replicas therefore proves that the last page of that copy exists nowhere.
///
/// @param stage the event of the stage
/// @param freedUpTo the last of the hidden events that this replica has removed from its row, or 0
public record StageVote(KeyType type, Dot stage, long freedUpTo) implements Part {
    public static final int KIND = 18;

    /// Returns the siblings of a head that are votes on a stage.
    public static List<Sibling> allIn(StoredObject head, Sibling stage) {
        return head.siblings().stream()
                .filter(sibling -> sibling.part() instanceof StageVote vote && vote.stage.equals(stage.dot()))
                .toList();
    }

    @Override
    public int kind() {
        return KIND;
    }

    @Override
    public boolean isValue() {
        return false;
    }

    @Override
    public Element element() {
        return new Element(type, null);
    }

    @Override
    public int length() {
        return 0;
    }

    @Override
    public void writeTo(Sibling sibling, BytesWriter out) {
        stage.writeTo(out.u8(KIND).u8(Element.codeOf(type)));
        out.varint(freedUpTo);
    }

    /// Reads the bytes that follow [#KIND], and returns `event` with that content.
    public static Sibling read(Sibling event, BytesReader in) {
        var vote = new StageVote(Element.typeOf(in.u8()), Dot.readFrom(in), in.varint());
        if (vote.freedUpTo < 0 || vote.freedUpTo >= vote.stage.counter()) {
            throw new MalformedBytes("the vote " + event.dot() + " on a stage of rows is not valid");
        }
        return event.with(null, null, vote);
    }
}
