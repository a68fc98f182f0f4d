package io.murmur.load.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.load.drill.Findings;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Tests that the drill rejects a cache that misses its limit, and a disk that keeps filling.
final class ChurnSamplesTest {

    private static final long LIMIT = 100;

    private static long atTheLimit(long written) {
        return Math.min(written, LIMIT + 5);
    }

    private static long sawtooth(long written) {
        return 300 + written % 400;
    }

    /// Returns the faults of a run. Both functions take the bytes that were written so far.
    private static List<String> faults(LongUnaryOperator cache, LongUnaryOperator disk) {
        List<ChurnSamples.Sample> samples = LongStream.iterate(
                        0, written -> written <= 20 * LIMIT, written -> written + 50)
                .mapToObj(written -> new ChurnSamples.Sample(
                        0, "", written, cache.applyAsLong(written), disk.applyAsLong(written), 0))
                .toList();
        Findings findings = new Findings();
        new ChurnSamples(LIMIT, samples).judge(findings);
        return findings.report().stream()
                .filter(line -> line.startsWith("BROKEN"))
                .toList();
    }

    @Test
    void acceptsACacheAtItsLimitWhoseDiskUseRisesAndFalls() {
        assertEquals(List.of(), faults(ChurnSamplesTest::atTheLimit, ChurnSamplesTest::sawtooth));
    }

    @Test
    void rejectsOneSampleThatIsFarFromTheLimit() {
        assertEquals(
                1,
                faults(written -> written == 900 ? 111 : LIMIT, ChurnSamplesTest::sawtooth)
                        .size());
        assertEquals(
                1,
                faults(written -> written == 900 ? 89 : LIMIT, ChurnSamplesTest::sawtooth)
                        .size());
    }

    @Test
    void rejectsADiskThatKeepsFilling() {
        assertEquals(
                List.of("BROKEN: the disk use has not levelled off"),
                faults(ChurnSamplesTest::atTheLimit, written -> 300 + written));
    }
}
