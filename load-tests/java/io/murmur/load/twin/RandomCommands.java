package io.murmur.load.twin;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Chooses commands, most of which suit the present [Kind] of their key.
final class RandomCommands {

    /// The elements that single changes use. Only these fields get expiry times.
    static final List<String> FEW_ELEMENTS = List.of("e0", "e1", "e2", "e3");

    /// The expiry times from here on never pass during a run.
    private static final long FAR_MILLIS = 4_102_444_800_000L;

    private static final int KEYS_PER_SLOT = 4;
    private static final int ELEMENTS_MAX = 160;

    /// Strings appear twice, because they include the counters.
    private static final List<Kind> USUAL_KINDS =
            Stream.concat(Stream.of(Kind.STRING), Stream.of(Kind.values())).toList();

    private static final List<String> CONDITIONS = List.of("NX", "XX", "GT", "LT");
    private static final List<String> READS = List.of(
            "TYPE",
            "EXISTS",
            "PEXPIRETIME",
            "HPEXPIRETIME",
            "GET",
            "HGETALL",
            "SMEMBERS",
            "ZRANGE",
            "LRANGE",
            "PFCOUNT");

    private final RandomGenerator random;
    private final int keys;
    private final long horizonMillis;

    /// A command.
    ///
    /// @param keys the numbers of the keys that it names
    /// @param times the expiry times in it that pass during the run
    record Command(List<String> words, List<Integer> keys, List<Long> times) {

        String name() {
            return words.getFirst();
        }

        boolean isRead() {
            return READS.contains(name());
        }

        @Override
        public String toString() {
            return ReplyTexts.abridged(words);
        }
    }

    /// @param horizonMillis how far ahead an expiry time that passes during the run can be
    RandomCommands(RandomGenerator random, int keys, long horizonMillis) {
        this.random = random;
        this.keys = keys;
        this.horizonMillis = horizonMillis;
    }

    static String nameOf(int key) {
        return "{slot-" + key / KEYS_PER_SLOT + "}key-" + key;
    }

    /// Returns a command for a key of this kind, or for a missing key if `kind` is null.
    Command next(int key, @Nullable Kind kind) {
        int dice = random.nextInt(100);
        if (dice < (kind == null ? 5 : 40)) {
            return fill(oneOf(Kind.FOR_ALL), key);
        }
        // A missing key mostly returns with the same kind, so an outdated replica takes it for the earlier key.
        Kind usual = kind != null ? kind : USUAL_KINDS.get(key % USUAL_KINDS.size());
        String template = oneOf((dice >= 90 ? oneOf(USUAL_KINDS) : usual).writes());
        // A HyperLogLog is always dense in Murmur, and so has another length.
        return fill(kind == Kind.HYPERLOGLOG && template.startsWith("APPEND") ? kind.read() : template, key);
    }

    /// Returns the commands that read all there is to know about a key. The first read repairs the replicas, so they
    /// come in random order.
    List<Command> reads(int key, @Nullable Kind kind) {
        List<String> templates = new ArrayList<>(List.of("TYPE @", "PEXPIRETIME @"));
        if (kind != null) {
            templates.add(kind.read());
        }
        if (kind == Kind.HASH) {
            templates.add("HPEXPIRETIME @ FIELDS " + FEW_ELEMENTS.size() + " " + String.join(" ", FEW_ELEMENTS));
        }
        Collections.shuffle(templates, random);
        return templates.stream().map(template -> fill(template, key)).toList();
    }

    private Command fill(String template, int key) {
        Command command = new Command(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (String word : template.split(" ", -1)) {
            if (word.startsWith("@")) {
                command.keys().add(keyFor(word, key));
                command.words().add(nameOf(command.keys().getLast()));
            } else if (word.equals("$time")) {
                command.words().add(Long.toString(time(command.times())));
            } else {
                command.words().addAll(wordsFor(word, key));
            }
        }
        return command;
    }

    private int keyFor(String word, int key) {
        int first = key - key % KEYS_PER_SLOT;
        return switch (word) {
            case "@other" -> random.nextInt(keys);
            case "@neighbour" -> random.nextInt(first, Math.min(keys, first + KEYS_PER_SLOT));
            default -> key;
        };
    }

    private long time(List<Long> passing) {
        if (random.nextBoolean()) {
            return FAR_MILLIS + random.nextInt(1_000_000);
        }
        passing.add(System.currentTimeMillis() + random.nextLong(horizonMillis));
        return passing.getLast();
    }

    private List<String> wordsFor(String word, int key) {
        return switch (word) {
            case "$value" -> List.of("v" + random.nextInt(1_000));
            case "$number" -> List.of(number());
            // Sums of quarters are exact in binary and in decimal, so no rounding differs.
            case "$fraction" -> List.of(Double.toString(random.nextInt(1, 40) / 4.0));
            case "$condition" -> List.of(oneOf(CONDITIONS));
            case "$element" -> List.of(oneOf(FEW_ELEMENTS));
            case "$elements" -> elements(key);
            case "$fields" ->
                elements(key).stream()
                        .flatMap(field -> Stream.of(field, number()))
                        .toList();
            case "$scores" ->
                elements(key).stream()
                        .flatMap(member -> Stream.of(number(), member))
                        .toList();
            default -> List.of(word);
        };
    }

    /// Returns a range of elements. In every third slot, it is often long enough to make a collection large.
    private List<String> elements(int key) {
        if (key / KEYS_PER_SLOT % 3 != 0) {
            return FEW_ELEMENTS;
        }
        int first = random.nextBoolean() ? 0 : random.nextInt(ELEMENTS_MAX / 2);
        return IntStream.rangeClosed(first, random.nextInt(ELEMENTS_MAX / 2, ELEMENTS_MAX))
                .mapToObj(number -> "e" + number)
                .toList();
    }

    private String number() {
        return Integer.toString(random.nextInt(1, 100));
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
