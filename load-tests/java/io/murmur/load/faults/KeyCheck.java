package io.murmur.load.faults;

import io.murmur.load.target.Pause;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Reads every key of a [WriteSchedule] from one node, with R = 1, and checks each reply.
final class KeyCheck {

    private static final int TIMEOUT_MILLIS = 10_000;
    private static final int RETRY_MILLIS = 50;
    private static final int SHOWN_MAX = 20;
    private static final String UNREAD = "(unread)";

    /// The result of reading one key.
    enum Verdict {
        /// The key has exactly its last value.
        RIGHT,
        /// The key was deleted and has no value.
        RIGHTLY_GONE,
        /// The key has extra siblings or another state, which a write without a reply can explain.
        EXPLAINED,
        /// The key has no value, although it was not deleted. A late write cannot explain that.
        LOST,
        /// The key has a value that was overwritten.
        STALE,
        /// The key has a value, although it was deleted.
        CAME_BACK,
        /// The key has a value that no client wrote.
        INVENTED,
        /// The node did not reply to the read.
        UNREAD;

        boolean isWrong() {
            return switch (this) {
                case RIGHT, RIGHTLY_GONE, EXPLAINED -> false;
                case LOST, STALE, CAME_BACK, INVENTED, UNREAD -> true;
            };
        }
    }

    private final WriteSchedule story;
    private final boolean usesRaft;
    private final Set<Long> doubtful;
    private final Map<Verdict, LongAdder> counts = new ConcurrentHashMap<>();
    private final Queue<String> examples = new ConcurrentLinkedQueue<>();

    /// @param doubtful keys with a write that may have taken effect late
    KeyCheck(WriteSchedule story, Set<Long> doubtful) {
        this(story, doubtful, false);
    }

    /// @param usesRaft whether the keys are in a `raft` namespace, and must therefore be read with `GET`
    KeyCheck(WriteSchedule story, Set<Long> doubtful, boolean usesRaft) {
        this.usesRaft = usesRaft;
        this.story = story;
        this.doubtful = doubtful;
    }

    /// Reads and checks every key.
    ///
    /// @param window the number of reads in flight on one connection
    void checkAll(InetSocketAddress address, int connections, int window, long timeoutMillis) throws IOException {
        List<Future<?>> running = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int index = 0; index < connections; index++) {
                long first = index;
                running.add(threads.submit(() -> {
                    try (PipelinedConnection wire = new PipelinedConnection(address, TIMEOUT_MILLIS)) {
                        read(wire, first, connections, window, timeoutMillis);
                    }
                }));
            }
            for (Future<?> each : running) {
                each.get();
            }
        } catch (ExecutionException | InterruptedException e) {
            throw new IOException("a reader failed: " + e.getCause(), e);
        }
    }

    private void read(PipelinedConnection wire, long first, int step, int window, long timeoutMillis) {
        List<Long> keys = new ArrayList<>(window);
        for (long key = first; key < story.keys(); key += step) {
            keys.add(key);
            if (keys.size() == window || key + step >= story.keys()) {
                readAll(wire, keys, timeoutMillis);
                keys.clear();
            }
        }
    }

    private void readAll(PipelinedConnection wire, List<Long> keys, long timeoutMillis) {
        long limitNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        List<Long> left = readOnce(wire, keys);
        while (!left.isEmpty() && System.nanoTime() < limitNanos) {
            Pause.millis(RETRY_MILLIS);
            left = readOnce(wire, left);
        }
        left.forEach(key -> count(Verdict.UNREAD, key, UNREAD));
    }

    /// Reads the keys once, and returns those that got no reply.
    private List<Long> readOnce(PipelinedConnection wire, List<Long> keys) {
        List<List<String>> commands = keys.stream()
                .map(key -> usesRaft
                        ? List.of("GET", WriteSchedule.name(key))
                        : List.of("KV.GET", WriteSchedule.name(key), "R", "1", "WEAK"))
                .toList();
        Function<@Nullable String, String> shown =
                usesRaft ? value -> "values\n" + (value == null ? "" : value + "\n") + "context" : String::valueOf;
        List<String> answers = wire.callAll(commands, shown, _ -> UNREAD, UNREAD);
        List<Long> left = new ArrayList<>();
        for (int index = 0; index < keys.size(); index++) {
            long key = keys.get(index);
            String answer = answers.get(index);
            if (answer.equals(UNREAD)) {
                left.add(key);
            } else {
                count(judge(key, values(answer)), key, answer);
            }
        }
        return left;
    }

    /// Returns the values in a reply to KV.GET, which are the lines between "values" and "context". A value that
    /// was written twice may occur twice in the reply.
    static Set<String> values(String answer) {
        List<String> lines = answer.lines().toList();
        return lines.subList(lines.indexOf("values") + 1, lines.indexOf("context")).stream()
                .filter(line -> !line.isEmpty())
                .collect(Collectors.toSet());
    }

    /// Compares the values that were read for a key with the expected value.
    Verdict judge(long key, Set<String> values) {
        int last = story.lastGeneration(key);
        List<Integer> generations = List.of(WriteSchedule.FIRST, WriteSchedule.SECOND);
        Set<String> written = generations.stream()
                .map(generation -> story.value(key, generation))
                .collect(Collectors.toSet());
        boolean isLastShown =
                last == WriteSchedule.DELETED ? values.isEmpty() : values.contains(story.value(key, last));
        if (!written.containsAll(values)) {
            return Verdict.INVENTED;
        }
        if (isLastShown && values.size() <= 1) {
            return last == WriteSchedule.DELETED ? Verdict.RIGHTLY_GONE : Verdict.RIGHT;
        }
        if (values.isEmpty()) {
            return Verdict.LOST;
        }
        if (doubtful.contains(key)) {
            return Verdict.EXPLAINED;
        }
        return last == WriteSchedule.DELETED ? Verdict.CAME_BACK : Verdict.STALE;
    }

    /// Records the result for a key.
    ///
    /// @param answer the node's reply
    void count(Verdict verdict, long key, String answer) {
        counts.computeIfAbsent(verdict, _ -> new LongAdder()).increment();
        if (verdict.isWrong() && examples.size() < SHOWN_MAX) {
            examples.add(verdict + ": " + WriteSchedule.name(key) + " shows " + answer.replace('\n', ' '));
        }
    }

    long count(Verdict verdict) {
        LongAdder counted = counts.get(verdict);
        return counted == null ? 0 : counted.sum();
    }

    /// Returns the total number of checked keys.
    long judged() {
        return counts.values().stream().mapToLong(LongAdder::sum).sum();
    }

    /// Returns a message for each kind of wrong result, followed by examples.
    List<String> faults() {
        List<String> faults = new ArrayList<>();
        if (judged() != story.keys()) {
            faults.add("only " + judged() + " of " + story.keys() + " keys were checked");
        }
        for (Verdict verdict : Verdict.values()) {
            if (verdict.isWrong() && count(verdict) > 0) {
                faults.add(count(verdict) + " keys are " + verdict);
            }
        }
        faults.addAll(examples);
        return faults;
    }

    /// Returns messages that describe some of the wrong results.
    List<String> examples() {
        return List.copyOf(examples);
    }
}
