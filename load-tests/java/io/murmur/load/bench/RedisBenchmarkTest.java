package io.murmur.load.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

final class RedisBenchmarkTest {

    private static final String RESULT = """
        WARNING: Could not fetch server CONFIG
        "test","rps","avg_latency_ms","min_latency_ms","p50_latency_ms","p95_latency_ms","p99_latency_ms","max_latency_ms"
        "SET key:__rand_int__ value","54200.54","14.1","2.5","13.25","20.5","31.75","40.5"
        """;

    @Test
    void readsRateAndLatencies() {
        assertEquals(
                new PipelineRun(8_000, 54_200.54, 13.25, 31.75, 40.5, ""),
                RedisBenchmark.parse(Workload.SET, 8_000, 0, RESULT));
    }

    @Test
    void errorReplyVoidsTheRun() {
        String error = "Error from server: OVERLOADED try later";
        assertEquals(PipelineRun.failed(error), RedisBenchmark.parse(Workload.SET, 800, 1, error + "\n"));
        assertEquals(PipelineRun.failed(error), RedisBenchmark.parse(Workload.SET, 800, 0, RESULT + error));
    }

    @Test
    void rejectsOutputWithoutUsableResult() {
        assertNotEquals("", RedisBenchmark.parse(Workload.SET, 800, 1, RESULT).error());
        assertNotEquals("", RedisBenchmark.parse(Workload.GET, 800, 0, RESULT).error());
        assertNotEquals(
                "",
                RedisBenchmark.parse(Workload.SET, 800, 0, RESULT.replace("54200.54", "inf"))
                        .error());
    }

    @Test
    void sizesRunInWholePipelines() {
        assertEquals(150_400, RedisBenchmark.requests(50_100, 3));
        assertEquals(800, RedisBenchmark.requests(10, 0));
    }

    @Test
    void writesValuesThatChangeAtBothEnds() {
        for (Workload test : List.of(Workload.SET, Workload.LPUSH, Workload.HSET)) {
            String command = RedisBenchmark.command(test, 100);
            assertTrue(command.matches(".* __rand_int__[a-z]{76}__rand_int__"), command);
        }
    }
}
