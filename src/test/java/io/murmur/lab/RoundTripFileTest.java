package io.murmur.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests parsing files of round-trip times in the various formats and encodings that users save.
final class RoundTripFileTest {

    private static final String PLAIN = "Paris, São Paulo, 18.5\nParis, Oslo, 30\nOslo, São Paulo, 40\n";

    @TempDir
    private Path folder = Path.of("");

    private Network read(byte[] bytes) throws IOException, CommandFailed {
        return RoundTripFile.read(Files.write(folder.resolve("pings.csv"), bytes));
    }

    private static void assertIsThePlainOne(Network network) {
        assertEquals(List.of("Paris", "São Paulo", "Oslo"), network.locations());
        assertEquals(
                List.of(List.of(0.0, 18.5, 30.0), List.of(18.5, 0.0, 40.0), List.of(30.0, 40.0, 0.0)),
                network.roundTripMillis());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                PLAIN,
                "\uFEFFfrom,to,ms,\r\n\"Paris\",\"São Paulo\",\"18,5\",\r\nParis,Oslo,30,\r\n,,,\r\nOslo,São Paulo,40,",
                "von;nach;Zeit\rParis;São Paulo;18,5\rParis;Oslo;30\rOslo;São Paulo;40\r",
                "# pings\n\nParis\tSão Paulo\t18.5ms\nParis\t\tOslo\t30 ms  # at night\nOslo\tSão Paulo\t0.04s\n",
                """
                Paris  "São Paulo" 18
                "São Paulo" Paris 19 ms
                Paris Paris 0.1
                  Paris Oslo 30
                Oslo "São Paulo"\u00A040
                """
            })
    void readsEverySupportedFormat(String text) throws Exception {
        assertIsThePlainOne(read(text.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void readsUtf16AndRejectsOtherEncodings() throws Exception {
        assertIsThePlainOne(read(("\uFEFF" + PLAIN).getBytes(StandardCharsets.UTF_16LE)));
        assertIsThePlainOne(read(("\uFEFF" + PLAIN).getBytes(StandardCharsets.UTF_16BE)));
        assertIsRefused(PLAIN.getBytes(StandardCharsets.ISO_8859_1), "save it as UTF-8");
        assertIsRefused("a b 1".getBytes(StandardCharsets.UTF_16LE), "line 1 has control characters");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''                              | it has no round trips
        a b 1                           | it has 2 locations (a, b); the lab needs 3 to 5
        a b 1/c d 1/e f 1               | it has 6 locations
        a b 1/b c 2                     | no round trip between a and c
        a b 1/a b 2                     | line 2 repeats the round trip from a to b
        a b 1/New York c 2              | line 2 must have two locations and a round trip
        a b 1/b c fast                  | line 2: "fast" is not a time
        a b -1                          | line 1: "-1" is not a time
        a b 501                         | from 0ms to 500ms
        """)
    void errorDescribesInvalidInput(String lines, String sentence) {
        assertIsRefused(lines.replace('/', '\n').getBytes(StandardCharsets.UTF_8), sentence);
    }

    private void assertIsRefused(byte[] bytes, String sentence) {
        CommandFailed failed = assertThrows(CommandFailed.class, () -> read(bytes));
        assertTrue(String.valueOf(failed.getMessage()).contains(sentence), failed::getMessage);
        assertEquals(ExitCode.USAGE, failed.exitCode());
    }

    @Test
    void damagedFileCausesNoUnexpectedException() throws IOException {
        RandomGenerator random = new SplittableRandom(1);
        byte[] others = "\",;\t #\n.-e0".getBytes(StandardCharsets.UTF_8);
        int refused = 0;
        for (int i = 0; i < 500; i++) {
            byte[] bytes = PLAIN.getBytes(StandardCharsets.UTF_8);
            bytes[random.nextInt(bytes.length)] = others[random.nextInt(others.length)];
            try {
                assertTrue(read(bytes).longestRoundTrip() <= Network.ROUND_TRIP_MILLIS_MAX);
            } catch (CommandFailed expected) {
                refused++;
            }
        }
        assertTrue(refused > 0 && refused < 500);
        assertIsRefused(("a b " + "\" ".repeat(100_000)).getBytes(StandardCharsets.UTF_8), "line 1 is too long");
    }
}
