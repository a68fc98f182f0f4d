package io.murmur.consensus.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.version.Foreign;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/// The binary form of the messages that moves of replicas need, which must never change.
final class RaftFormatTest {

    private static void assertGolden(String golden, RaftMessage message) {
        assertEquals(golden, HexFormat.of().formatHex(Foreign.bytesOf(out -> RaftFormat.write(message, out))));
        Foreign.assertRoundTrip(message, out -> RaftFormat.write(message, out), RaftFormat::readMessage, golden);
    }

    @Test
    void keepsItsBinaryFormat() {
        assertGolden("0805", new RaftMessage.AskCaughtUp(5));
        assertGolden("0905", new RaftMessage.CaughtUp(5));
        assertGolden("0b05ac0204", new RaftMessage.Acknowledged(5, 300, 4));
        assertGolden("0605", new RaftMessage.Probe(5));
        assertGolden("0aac02" + "0605", new RaftMessage.InEpoch(300, new RaftMessage.Probe(5)));
    }

    @Test
    void refusesAnEpochInsideAnEpoch() {
        byte[] nested = HexFormat.of().parseHex("0a02" + "0a03" + "0605");
        assertThrows(MalformedBytes.class, () -> Foreign.readAll(nested, RaftFormat::readMessage));
    }
}
