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

/// Replays inputs that fuzzing has found, to the decoder and to a server. Also checks that the fuzz target
/// notices an internal error.
class FuzzCorpusTest {

    /// Reads the inputs for `target`, one in Base64 on each line.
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
    void answersInputsAndServesOtherClients() throws IOException {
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
