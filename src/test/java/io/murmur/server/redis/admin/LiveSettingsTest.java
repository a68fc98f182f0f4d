package io.murmur.server.redis.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.resp.CommandError;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LiveSettingsTest {

    private final List<String> levels = new ArrayList<>();
    private final LiveSettings live = new LiveSettings(2_048, 100, "INFO", levels::add);

    @Test
    void takesTheWordsOfRedisAndReturnsToTheConfiguration() {
        live.set(Map.of("loglevel", "WARNING", "slowlog-log-slower-than", "-1"));
        assertEquals(Long.MAX_VALUE, live.slowNanos());

        live.set(Map.of("loglevel", "default", "slowlog-log-slower-than", "default"));
        assertEquals(100_000_000, live.slowNanos());
        assertEquals(List.of("warn", "info"), levels);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "1023", "64mb", "", "99999999999999999999"})
    void changesNothingIfOneValueIsWrong(String rate) {
        assertThrows(CommandError.class, () -> live.set(Map.of("loglevel", "debug", "repair-bytes-per-second", rate)));

        assertEquals(2_048, live.perSecond());
        assertEquals(List.of(), levels);
    }
}
