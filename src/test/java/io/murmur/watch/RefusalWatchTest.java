package io.murmur.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.RefusedCommand;
import io.murmur.cluster.namespace.Remedy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RefusalWatchTest {

    private final List<String> lines = new ArrayList<>();
    private final RefusalWatch watch = new RefusalWatch(lines::add);

    private void check(int minute, String... commands) {
        watch.check(
                Stream.of(commands)
                        .map(name -> new RefusedCommand("jobs", name, Remedy.RAFT, 1, 0))
                        .toList(),
                Duration.ofMinutes(minute).toNanos());
    }

    @Test
    void logsEachCommandOnceAnHour() {
        check(0, "XADD", "BLPOP");
        check(1, "XADD", "BLPOP");
        check(2, "XADD", "BLPOP", "LSET");
        check(59, "XADD", "LSET");
        check(60, "XADD", "LSET");
        assertEquals(
                List.of("BLPOP and XADD", "LSET", "XADD"),
                lines.stream()
                        .map(line -> line.replaceAll(".* refused |, most .*", ""))
                        .toList());
    }

    @Test
    void shortensALongListOfCommands() {
        check(0, IntStream.range(10, 30).mapToObj(number -> "C" + number).toArray(String[]::new));
        assertEquals(1, lines.size());
        assertTrue(lines.getFirst().contains("C21 and 8 more, "), lines::toString);
    }
}
