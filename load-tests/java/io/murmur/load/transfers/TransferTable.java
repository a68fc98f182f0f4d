package io.murmur.load.transfers;

import io.murmur.load.bench.Measurement;
import io.murmur.load.bench.Results;
import java.util.List;
import java.util.Locale;

/// Compares the results with the goal, and formats them as Markdown.
record TransferTable(Results<Shape> results) {

    /// The required rate for loads that have a goal, as a multiple of etcd's rate.
    private static final double REQUIRED = 1.5;

    private static final double AIM = 3;

    String text() {
        StringBuilder text = new StringBuilder("""
            | load | store | op/s | p50 ms | p99 ms | CPU us/op | other cores | failed | times etcd |
            |---|---|--:|--:|--:|--:|--:|--:|--:|
            """);
        for (Shape shape : results.steps()) {
            results.of(shape).keySet().forEach(bank -> text.append(line(shape, bank)));
        }
        return text.toString();
    }

    private String line(Shape shape, String bank) {
        return String.format(
                Locale.ROOT,
                "| %s | %s | %,.0f | %.1f | %.1f | %,.0f | %.2f | %,d | %.2f |\n",
                shape.title(),
                bank,
                results.median(shape, bank, Measurement::perSecond),
                results.median(shape, bank, Measurement::p50Millis),
                results.median(shape, bank, Measurement::p99Millis),
                results.median(shape, bank, Measurement::serverMicrosPerOperation),
                results.median(shape, bank, Measurement::otherCores),
                failures(shape, bank),
                ratio(shape, bank));
    }

    /// Returns whether a store reached the required ratio, without a failed operation in either that store or etcd.
    boolean passes(Shape shape, String bank) {
        return isValid(shape, bank) && ratio(shape, bank) >= REQUIRED;
    }

    String verdict(Shape shape, String bank) {
        String reached =
                ratio(shape, bank) >= AIM ? "aim reached" : passes(shape, bank) ? "required reached" : "MISSED";
        return bank + ", " + shape.title() + " (required " + REQUIRED + " times etcd, aim " + AIM + "): "
                + (isValid(shape, bank) ? reached : "NO RESULT");
    }

    private boolean isValid(Shape shape, String bank) {
        return failures(shape, bank) + failures(shape, EtcdBank.NAME) == 0;
    }

    private double ratio(Shape shape, String bank) {
        return results.median(shape, bank, Measurement::perSecond)
                / results.median(shape, EtcdBank.NAME, Measurement::perSecond);
    }

    private long failures(Shape shape, String bank) {
        return results.of(shape).getOrDefault(bank, List.of()).stream()
                .mapToLong(Measurement::failures)
                .sum();
    }
}
