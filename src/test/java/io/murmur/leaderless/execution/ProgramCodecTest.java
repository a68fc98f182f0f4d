package io.murmur.leaderless.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.MalformedBytes;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.Notice;
import io.murmur.leaderless.version.Foreign;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/// The binary formats of programs and their results. Nodes of different versions exchange them.
final class ProgramCodecTest {

    private static final Program PROGRAM = new Program(
            List.of(Request.of("GET", "k"), Request.of("SET", "k", "")),
            true,
            new Client(3, true, "ann", "+get"),
            List.of(new WatchedKey(Key.of("k"), 7, true)),
            new Program.Origin("g", 5, 9));
    private static final String PROGRAM_BYTES = "0102" + "0203474554016b" + "0303534554016b00" + "0301" + "03616e6e"
            + "042b676574" + "01016b000000000000000701" + "0167" + "0000000000000005" + "0000000000000009";

    private static final ProgramResult RESULT = new ProgramResult(
            List.of(
                    new Notice.Published(Value.of("channel"), Value.of("text"), false),
                    new Notice.KeyEvent(Notice.GENERIC, "del", Key.of("k"))),
            Reply.array(
                    Reply.number(-1),
                    Reply.bulk("v"),
                    Replies.NULL,
                    Reply.error("no"),
                    Reply.map(Replies.OK, new Reply.Real(0.5))));

    @Test
    void keepsTheFormatOfPrograms() {
        assertEquals(PROGRAM_BYTES, HexFormat.of().formatHex(PROGRAM.encode().bytes()));
        assertEquals(PROGRAM.encode(), Program.decode(PROGRAM.encode()).encode());
    }

    @Test
    void decodesTheResultThatItEncoded() {
        assertEquals(RESULT, ProgramResult.decode(RESULT.encode()));
    }

    @Test
    void decodesChangedBytesOrRefusesThemAsMalformed() {
        Random random = new Random(1);
        assertDecodesOrRefuses(PROGRAM.encode(), bytes -> Program.decode(bytes).encode(), random);
        assertDecodesOrRefuses(
                RESULT.encode(), bytes -> ProgramResult.decode(bytes).encode(), random);
    }

    /// Whatever is accepted must survive another round trip.
    private static void assertDecodesOrRefuses(Value encoded, UnaryOperator<Value> recode, Random random) {
        int refused = 0;
        for (int round = 0; round < 5_000; round++) {
            Value accepted;
            try {
                accepted = recode.apply(Value.ofOwned(Foreign.changed(encoded.bytes(), random)));
            } catch (MalformedBytes _) {
                refused++;
                continue;
            }
            assertEquals(accepted, recode.apply(accepted));
        }
        assertTrue(refused > 0);
    }
}
