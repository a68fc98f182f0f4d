package io.murmur.server.redis;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.resp.GlobPattern;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.ReplyReader;
import io.murmur.server.redis.fixture.ServerFixture;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Replays the commands that client libraries send when they connect, and compares the replies.
///
/// Besides comments, a transcript has these kinds of lines:
///
/// - `> WORD WORD...` is sent as one array. `''` is an empty word. Consecutive `>` lines are sent together.
/// - `>> raw` is sent unchanged, with `\r\n` spelled out.
/// - `< reply` is a pattern for the expected reply, in the format of [ReplyReader]. `\n` stands for a line break.
/// - `!` means that the server closes the connection.
/// - `+` opens another connection.
///
/// Some transcripts were recorded by `load-tests/run clients --record`. A comment in the transcript says so.
@Execution(ExecutionMode.CONCURRENT)
class HandshakeTest {

    private static final Path TRANSCRIPTS = Path.of("src", "test", "resources", "scenarios", "redis");

    static Stream<Path> transcripts() throws IOException {
        try (Stream<Path> files = Files.list(TRANSCRIPTS)) {
            return files.sorted().toList().stream();
        }
    }

    @ParameterizedTest
    @MethodSource("transcripts")
    void repliesMatchTranscript(Path transcript) throws IOException {
        List<String> lines = Files.readAllLines(transcript);
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), ServerFixture.memory(), 3)) {
            int next = 0;
            while (next < lines.size()) {
                try (RawClient client = fixture.connect()) {
                    next = replay(client, lines, next, transcript.getFileName() + ":");
                }
            }
        }
    }

    /// Replays one connection.
    ///
    /// @return index of the line where the next connection begins
    private static int replay(RawClient client, List<String> lines, int from, String name) throws IOException {
        StringBuilder unsent = new StringBuilder();
        for (int i = from; i < lines.size(); i++) {
            String line = lines.get(i);
            String at = name + (i + 1) + ": ";
            if (line.startsWith("> ")) {
                unsent.append(RawClient.command(words(line.substring(2))));
            } else if (line.startsWith(">> ")) {
                unsent.append(line.substring(3).replace("\\r", "\r").replace("\\n", "\n"));
            } else if (line.startsWith("< ")) {
                flush(client, unsent);
                assertShows(line.substring(2), client.read(), at);
            } else if (line.equals("!")) {
                flush(client, unsent);
                assertTrue(client.isClosedByTheServer(), at + "still open");
            } else if (line.equals("+")) {
                return i + 1;
            }
        }
        return lines.size();
    }

    private static void flush(RawClient client, StringBuilder unsent) throws IOException {
        client.send(unsent.toString());
        unsent.setLength(0);
    }

    private static void assertShows(String pattern, String shown, String at) {
        String flat = shown.replace("\r", "").replace("\n", "\\n");
        byte[] escaped = pattern.replace("\\n", "\\\\n").replace("[", "\\[").getBytes(StandardCharsets.UTF_8);
        assertTrue(
                new GlobPattern(escaped).matches(flat.getBytes(StandardCharsets.UTF_8)),
                () -> at + "expected " + pattern + "\n  but was " + flat);
    }

    private static List<String> words(String text) {
        return Arrays.stream(text.split(" ", -1))
                .map(word -> word.equals("''") ? "" : word)
                .toList();
    }
}
