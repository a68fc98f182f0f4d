package io.murmur.load.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.murmur.load.drill.Findings;
import io.murmur.load.target.Ports;
import io.murmur.load.target.RespClient;
import io.murmur.server.redis.fixture.RealRedis;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests that the check accepts a real Redis, and rejects it if a command has a wrong side effect.
final class ExpiringKeysTest {

    private static final long HOUR_MILLIS = 3_600_000;

    @TempDir
    private Path folder;

    @Test
    void acceptsRedis() throws IOException {
        assertEquals(List.of("0 faults: all guarantees held"), run("", "").report());
    }

    @ParameterizedTest
    @CsvSource({"INCR, PERSIST", "INCR, INCR", "SADD, PERSIST"})
    void findsWrongValuesAndExpiryTimes(String after, String bug) throws IOException {
        assertFalse(run(after, bug).allKept());
    }

    private Findings run(String after, String bug) throws IOException {
        Findings findings = new Findings();
        try (RealRedis server = new RealRedis(folder);
                RespClient redis = new RespClient(Ports.loopback(server.port()), 60_000)) {
            ExpiringKeys keys =
                    new ExpiringKeys((_, commands) -> ask(redis, commands[0], after, bug), HOUR_MILLIS, findings);
            for (int stage = 0; stage < 7; stage++) {
                keys.advance(List.of(""), List.of(0));
                keys.check("stage " + stage, List.of(0));
            }
        }
        return findings;
    }

    private static String ask(RespClient redis, String[] command, String after, String bug) {
        try {
            String reply = String.valueOf(redis.call(command));
            if (command[0].equals(after)) {
                redis.call(bug, command[1]);
            }
            return reply;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
