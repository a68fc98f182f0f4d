package io.murmur.machine.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Compares transfers with recorded transcripts, which are easy to review.
class TranscriptTest {

    private static final Path FOLDER = Path.of("src/test/resources/scenarios/transfer");

    static List<Path> scenarios() throws IOException {
        try (Stream<Path> files = Files.list(FOLDER)) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void matchesTranscript(Path scenario) throws IOException {
        assertEquals(Files.readString(scenario), Transcript.play(Files.readAllLines(scenario)));
    }

    @Test
    void scenariosExist() throws IOException {
        assertFalse(scenarios().isEmpty());
    }

    /// Prints the current transcripts for the given files. Review the output before you save it.
    public static void main(String[] files) throws IOException {
        for (String file : files) {
            System.out.print(Transcript.play(Files.readAllLines(Path.of(file))));
        }
    }
}
