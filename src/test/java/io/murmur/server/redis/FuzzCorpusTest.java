package io.murmur.server.redis;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.leaderless.operation.message.Failure;
import io.murmur.resp.DecoderFuzz;
import io.murmur.server.redis.fixture.MemoryOperations;
import io.murmur.server.redis.fixture.ServerFixture;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Replays inputs found by fuzzing against the decoder and against a server. Also checks that the fuzz target detects
/// an internal error.
class FuzzCorpusTest {

    /// Reads the inputs for `target`. Each line of the file is one input in Base64.
    private static List<byte[]> inputs(String target) throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/fuzz", target + ".txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(Base64.getDecoder()::decode)
                .toList();
    }

    @Test
    void decodesTheSameHoweverInputIsSplit() throws IOException {
        List<byte[]> inputs = inputs("decoder");
        assertTrue(!inputs.isEmpty());
        for (byte[] input : inputs) {
            DecoderFuzz.fuzzerTestOneInput(input);
        }
    }

    @Test
    void repliesToInputsAndServesOtherClients() throws IOException {
        List<byte[]> inputs = inputs("door");
        assertTrue(!inputs.isEmpty());
        try (ServerFuzz server = new ServerFuzz(ServerFixture.memory())) {
            for (byte[] input : inputs) {
                server.feed(input);
            }
        }
    }

    @Test
    void fuzzTargetNoticesInternalErrors() throws IOException {
        MemoryOperations memory = ServerFixture.memory();
        memory.fail(Failure.OVERLOADED, _ -> {
            throw new IllegalStateException("a defect");
        });
        try (ServerFuzz server = new ServerFuzz(memory)) {
            assertThrows(AssertionError.class, () -> server.feed("GET a\r\n".getBytes(StandardCharsets.UTF_8)));
        }
    }
}
