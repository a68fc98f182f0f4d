package io.murmur.consensus.group.message;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.state.Caller;
import io.murmur.consensus.raft.Witness;
import io.murmur.machine.NodeId;
import io.murmur.resp.Reply;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Bytes that `src/main/java/io/murmur/consensus/FORMATS.md` describes. Nodes of different releases must agree on them.
final class GroupFormatTest {

    @Test
    void keepsBinaryFormatOfProposerReply() {
        var name = new GroupMessage.AttemptId(new Caller(new NodeId(0xAB), 2), 3, 1);
        var decided = new GroupMessage.Decided(name, Reply.number(7), 100, 4, 5, 6, 70);
        BytesWriter out = new BytesWriter(32);
        GroupFormat.write(decided, out);
        assertEquals(
                "15" + "00000000000000ab020301" + "010000000000000007" + "6404050646",
                HexFormat.of().formatHex(out.toByteArray()));
        assertEquals(decided, GroupFormat.read(new BytesReader(out.toByteArray())));
    }

    @Test
    void keepsBinaryFormatOfEarlyReply() {
        var name = new GroupMessage.AttemptId(new Caller(new NodeId(0xAB), 2), 3, 1);
        var answered = new GroupMessage.Answered(name, Reply.number(7), 100, 4, 5, 9);
        var early = new GroupMessage.EarlyReply(new Witness(6, 1), 10, answered);
        BytesWriter out = new BytesWriter(32);
        GroupFormat.write(early, out);
        assertEquals(
                "1706010a" + "16" + "00000000000000ab020301" + "010000000000000007" + "64040509",
                HexFormat.of().formatHex(out.toByteArray()));
        assertEquals(early, GroupFormat.read(new BytesReader(out.toByteArray())));
    }

    @Test
    void keepsBinaryFormatOfVerdictsAboutRows() {
        assertFormat(
                "ab060a01" + "020000002a",
                new GroupMessage.Dispute(6, 10, List.of(new GroupMessage.RowVersion(2, 42))));
        assertFormat("ad060a", new GroupMessage.Overruled(6, 10));
        assertFormat("ac0a", new GroupMessage.Outvoted(10));
    }

    private static void assertFormat(String hex, GroupMessage message) {
        BytesWriter out = new BytesWriter(32);
        GroupFormat.write(message, out);
        assertEquals(hex, HexFormat.of().formatHex(out.toByteArray()));
        assertEquals(message, GroupFormat.read(new BytesReader(out.toByteArray())));
    }
}
