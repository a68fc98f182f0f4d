package io.murmur.load.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Tests which values a [StoreLedger] accepts, and which it reports.
final class StoreLedgerTest {
    private final StoreLedger ledger = new StoreLedger();

    private List<String> accepted() {
        return Stream.of(StoreLedger.ABSENT, "a", "b", "c")
                .filter(value -> ledger.judge("k", value).isEmpty())
                .toList();
    }

    @Test
    void rejectsLostWriteAndRevivedValue() {
        ledger.acknowledge("k", "a");
        ledger.acknowledge("k", "b");
        assertEquals(List.of("b"), accepted());
        ledger.acknowledge("k", StoreLedger.ABSENT);
        assertEquals(List.of(StoreLedger.ABSENT), accepted());
        assertEquals(Optional.of("k is b, not [-]"), ledger.judge("k", "b"));
    }

    @Test
    void allowsEitherOfTwoConcurrentWritesUntilTheNextWrite() {
        ledger.acknowledge("k", "a");
        ledger.acknowledgeConcurrent("k", "b");
        assertEquals(List.of("a", "b"), accepted());
        ledger.acknowledge("k", "c");
        assertEquals(List.of("c"), accepted());
    }

    @Test
    void allowsOnlyAnUnacknowledgedWriteToReappear() {
        ledger.acknowledge("k", "a");
        ledger.attempt("k", "b");
        assertEquals(List.of("a", "b"), accepted());
        ledger.acknowledge("k", StoreLedger.ABSENT);
        assertEquals(List.of(StoreLedger.ABSENT, "b"), accepted());
    }

    @Test
    void rejectsLostAndDoubledIncrements() {
        ledger.count("k", 1, 0);
        ledger.count("k", 1, 1);
        assertEquals(
                List.of("2", "3"),
                Stream.of(StoreLedger.ABSENT, "1", "2", "3", "4")
                        .filter(total -> ledger.judgeTotal("k", total).isEmpty())
                        .toList());
    }
}
