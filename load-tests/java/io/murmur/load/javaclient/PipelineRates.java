package io.murmur.load.javaclient;

import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import io.murmur.client.AsyncCommands;
import io.murmur.client.reply.Reply;
import io.murmur.load.drill.Findings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Measures pipelines of `RPUSH` in the default namespace. The variants take turns, and each turn fills new lists.
final class PipelineRates {

    private static final int COMMANDS = 100_000;
    private static final int MANY_LISTS = 1_000;
    private static final double RATIO_MIN = 0.8;
    private static final String VALUE = "v".repeat(100);

    /// The most commands without a reply. It is the default `max-in-flight` of Murmur's client.
    private static final int WINDOW = 4_096;

    private static final int COMMANDS_PER_FLUSH = 1_000;

    /// @param turn fills lists whose names begin with its argument, and returns the commands per second
    private record Variant(String name, Function<String, Double> turn, List<Double> rates) {
        Variant(String name, Function<String, Double> turn) {
            this(name, turn, new ArrayList<>());
        }

        double median() {
            return Throughput.median(rates.stream().mapToDouble(rate -> rate).toArray());
        }
    }

    private final Driver.Murmur murmur;
    private final StatefulRedisClusterConnection<String, String> lettuce;
    private final Findings findings;

    PipelineRates(Driver.Murmur murmur, Driver.Lettuce lettuce, Findings findings) {
        this.murmur = murmur;
        this.lettuce = lettuce.connection();
        this.findings = findings;
    }

    void measure(int warmUps, int rounds) {
        Variant oneList = new Variant("Murmur, one list", name -> pushWithMurmur(name, 1));
        Variant manyLists = new Variant("Murmur, 1,000 lists", name -> pushWithMurmur(name, MANY_LISTS));
        Variant automatic = new Variant("Lettuce, one list", name -> pushWithLettuce(name, true));
        Variant manual = new Variant("Lettuce, one list, manual flush", name -> pushWithLettuce(name, false));
        List<Variant> variants = List.of(oneList, automatic, manyLists, manual);
        int turns = 0;
        for (int round = -warmUps; round < rounds; round++) {
            for (Variant variant : round % 2 == 0 ? variants : variants.reversed()) {
                long cpuBefore = cpuNanos();
                double rate = variant.turn().apply(Namespace.RAFT.key("list:" + turns++ + ":"));
                System.err.printf(
                        Locale.ROOT,
                        "%s: %,.0f/s, %.1f us of CPU per command in the client and the nodes%n",
                        variant.name(),
                        rate,
                        (cpuNanos() - cpuBefore) / 1e3 / COMMANDS);
                if (round >= 0) {
                    variant.rates().add(rate);
                }
            }
        }
        variants.forEach(this::report);
        requireRatio("Lettuce's faster way", oneList.median() / Math.max(automatic.median(), manual.median()));
        requireRatio("1,000 lists", oneList.median() / manyLists.median());
    }

    private static long cpuNanos() {
        ProcessHandle self = ProcessHandle.current();
        return Stream.concat(Stream.of(self), self.descendants())
                .flatMap(process -> process.info().totalCpuDuration().stream())
                .mapToLong(Duration::toNanos)
                .sum();
    }

    private void report(Variant variant) {
        List<Double> sorted = variant.rates().stream().sorted().toList();
        findings.say(String.format(
                Locale.ROOT,
                "raft    %,d pipelined RPUSH, %-32s %,9.0f/s (rounds: %,.0f to %,.0f)",
                COMMANDS,
                variant.name(),
                variant.median(),
                sorted.getFirst(),
                sorted.getLast()));
    }

    private void requireRatio(String other, double ratio) {
        String line = String.format(Locale.ROOT, "raft    Murmur on one list beside %s: ratio %.2f", other, ratio);
        findings.say(line);
        if (ratio < RATIO_MIN) {
            findings.fault(line + " is below " + RATIO_MIN);
        }
    }

    private double pushWithMurmur(String name, int lists) {
        AsyncCommands pipeline = murmur.client().pipeline();
        return push(name, lists, (key, _) -> pipeline.call("RPUSH", key, VALUE), Reply::asLong);
    }

    private double pushWithLettuce(String name, boolean flushesEachCommand) {
        lettuce.setAutoFlushCommands(flushesEachCommand);
        try {
            BiFunction<String, Integer, CompletableFuture<Long>> command = (key, index) -> {
                CompletableFuture<Long> length =
                        lettuce.async().rpush(key, VALUE).toCompletableFuture();
                if (!flushesEachCommand && (index + 1) % COMMANDS_PER_FLUSH == 0) {
                    lettuce.flushCommands();
                }
                return length;
            };
            return push(name, 1, command, Function.identity());
        } finally {
            lettuce.setAutoFlushCommands(true);
        }
    }

    /// Returns the commands per second. Each reply is the length of its list, which shows the order of execution.
    private <R> double push(
            String name,
            int lists,
            BiFunction<String, Integer, CompletableFuture<R>> command,
            Function<R, Long> lengthOf) {
        List<String> keys =
                IntStream.range(0, lists).mapToObj(list -> name + list).toList();
        List<CompletableFuture<R>> replies = new ArrayList<>(COMMANDS);
        long startNanos = System.nanoTime();
        for (int i = 0; i < COMMANDS; i++) {
            if (i >= WINDOW) {
                var _ = replies.get(i - WINDOW).join();
            }
            replies.add(command.apply(keys.get(i % lists), i));
        }
        replies.forEach(CompletableFuture::join);
        double rate = COMMANDS * 1e9 / (System.nanoTime() - startNanos);
        if (IntStream.range(0, COMMANDS)
                .anyMatch(i -> lengthOf.apply(replies.get(i).join()) != i / lists + 1)) {
            findings.fault("the commands on " + name + " were not executed once and in order");
        }
        return rate;
    }
}
