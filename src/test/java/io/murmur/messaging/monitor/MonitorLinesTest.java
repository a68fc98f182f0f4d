package io.murmur.messaging.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.resp.Request;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MonitorLinesTest {

    private static final String PREFIX = "+17.000042 [3 lua] ";

    private static String lineOf(Request request) {
        byte[] line = new MonitorLines(Instant.ofEpochSecond(17, 42_999))
                .add(3, "lua", request)
                .toByteArray();
        return new String(line, StandardCharsets.ISO_8859_1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        auth secret                             | auth *
        AUTH ann secret more                    | AUTH * * *
        HELLO                                   | HELLO
        HELLO 9 SETNAME auth AUTH ann secret    | HELLO 9 SETNAME auth AUTH * *
        HELLO 3 AUTH setname secret SETNAME app | HELLO 3 AUTH * * SETNAME app
        HELLO AUTH secret                       | HELLO AUTH *
        HELLO 3 ATUH ann secret                 | HELLO 3 * * *
        KV.DELAYS KV.ONCE id SEQ 7 AUTH secret  | KV.DELAYS KV.ONCE * SEQ 7 AUTH *
        KV.ONCE id KV.FENCE 5 SET auth value    | KV.ONCE * KV.FENCE 5 SET auth value
        KV.ONCE id                              | KV.ONCE *
        KV.SESSION BEGIN LOCAL token SYNC       | KV.SESSION BEGIN LOCAL * SYNC
        KV.SET id context CONTEXT c ID i FIRST  | KV.SET id context CONTEXT * ID * FIRST
        KV.DEL id W 2 ID i                      | KV.DEL id W 2 ID *
        """)
    void hidesSecrets(String command, String shown) {
        String expected = '"' + shown.replace(" ", "\" \"").replace("*", "(redacted)") + '"';
        assertEquals(PREFIX + expected + "\r\n", lineOf(Request.of(command.split(" ", -1))));
    }

    @Test
    void shortensALongArgumentAndKeepsTheNextOnes() {
        String shown = "v".repeat(MonitorLines.ARGUMENT_BYTES_MAX);
        assertEquals(
                PREFIX + "\"SET\" \"" + shown + "\" \"" + shown + "... (3 more bytes)\" \"NX\"\r\n",
                lineOf(Request.of("SET", shown, shown + "abc", "NX")));
    }

    @Test
    void boundsTheLengthOfALine() {
        for (int argumentBytes : new int[] {0, 1 << 20}) {
            byte[][] arguments = new byte[100_000][];
            Arrays.fill(arguments, new byte[argumentBytes]);
            String line = lineOf(Request.ofBytes(arguments));
            assertTrue(line.endsWith(" more arguments)\"\r\n"));
            assertTrue(line.length() < 50 << 10);
        }
    }
}
