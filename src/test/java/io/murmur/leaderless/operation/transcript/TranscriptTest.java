package io.murmur.leaderless.operation.transcript;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs every transcript, and checks that its commands produce the recorded results.
///
/// `-Dmurmur.rewrite=true` writes the actual results into the files. Check the difference, and the comments.
class TranscriptTest {

    private static final Path TRANSCRIPTS = Path.of("src", "test", "resources", "scenarios", "active");

    static Stream<Path> transcripts() throws IOException {
        try (Stream<Path> files = Files.list(TRANSCRIPTS)) {
            return files.sorted().toList().stream();
        }
    }

    @ParameterizedTest
    @MethodSource("transcripts")
    void producesRecordedResults(Path transcript) throws IOException {
        if (Boolean.getBoolean("murmur.rewrite")) {
            Files.writeString(transcript, Script.played(Files.readAllLines(transcript)));
        }
        String written = Files.readString(transcript);
        assertEquals(written, Script.played(written.lines().toList()), transcript.toString());
    }
}
