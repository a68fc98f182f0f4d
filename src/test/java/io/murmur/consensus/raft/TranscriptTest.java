package io.murmur.consensus.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Plays each file in `scenarios/raft` and compares the output with the file. [Transcript] lists the commands.
///
/// `-Dmurmur.rewrite=true` writes the actual output into the files. Check the difference against the Raft paper
/// before you commit it.
class TranscriptTest {

    private static final Path DIRECTORY = Path.of("src", "test", "resources", "scenarios", "raft");

    static List<Path> transcripts() throws IOException {
        try (Stream<Path> files = Files.list(DIRECTORY)) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("transcripts")
    void producesTheRecordedOutput(Path file) throws IOException {
        String played = Transcript.play(Files.readAllLines(file));
        if (Boolean.getBoolean("murmur.rewrite")) {
            Files.writeString(file, played);
        }
        assertEquals(Files.readString(file), played, file.toString());
    }
}
