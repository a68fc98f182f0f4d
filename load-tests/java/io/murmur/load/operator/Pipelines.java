package io.murmur.load.operator;

import io.murmur.load.target.Caller;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An application whose clients send pipelines to the `active` namespace, so that the nodes form runs of many keys and
/// combine the writes of one hash. Each number is written once, to a key and to a field. Until its deletion begins,
/// both must have that number at every node.
final class Pipelines implements Application {

    private static final int PIPELINE_NUMBERS = 8;

    /// Enough fields for the hash to have a row for each.
    private static final int KEPT_NUMBERS = 300;

    private static final String HASH = Kind.ACTIVE.key("piped");

    private final AtomicLong lastNumber = new AtomicLong();
    private final List<String> violations = new ArrayList<>();

    /// The acknowledged numbers that no client has begun to delete.
    private final NavigableSet<Long> live = new TreeSet<>();

    private boolean isOpen;
    private long reads;

    @Override
    public String name() {
        return "the pipelines in " + Kind.ACTIVE.namespace();
    }

    @Override
    public void operate(Caller caller, RandomGenerator random) throws IOException {
        if (isOpen()) {
            write(caller);
            read(caller, choose(random));
            send(caller, takeSurplus(), Pipelines::deletionsOf);
        }
    }

    @Override
    public void check(Caller caller) throws IOException {
        open();
        write(caller);
        read(caller, liveNumbers());
    }

    private void write(Caller caller) throws IOException {
        long last = lastNumber.addAndGet(PIPELINE_NUMBERS);
        List<Long> numbers = LongStream.rangeClosed(last - PIPELINE_NUMBERS + 1, last)
                .boxed()
                .toList();
        send(caller, numbers, Pipelines::writesOf);
        acknowledge(numbers);
    }

    private void read(Caller caller, List<Long> numbers) throws IOException {
        List<@Nullable String> replies = send(caller, numbers, Pipelines::readsOf);
        for (int index = 0; index < replies.size(); index++) {
            judge(numbers.get(index / 2), replies.get(index));
        }
    }

    private static List<@Nullable String> send(
            Caller caller, List<Long> numbers, Function<String, Stream<List<String>>> commandsOf) throws IOException {
        return caller.callAll(
                numbers.stream().map(Object::toString).flatMap(commandsOf).toList());
    }

    private static Stream<List<String>> writesOf(String number) {
        return Stream.of(List.of("SET", HASH + number, number), List.of("HSET", HASH, number, number));
    }

    private static Stream<List<String>> readsOf(String number) {
        return Stream.of(List.of("GET", HASH + number), List.of("HGET", HASH, number));
    }

    private static Stream<List<String>> deletionsOf(String number) {
        return Stream.of(List.of("DEL", HASH + number), List.of("HDEL", HASH, number));
    }

    synchronized void open() {
        isOpen = true;
    }

    private synchronized boolean isOpen() {
        return isOpen;
    }

    synchronized void acknowledge(List<Long> numbers) {
        if (isOpen) {
            live.addAll(numbers);
        }
    }

    private synchronized List<Long> liveNumbers() {
        return List.copyOf(live);
    }

    /// Returns the newest numbers, which a replica is most likely to lack, or else some older ones.
    private List<Long> choose(RandomGenerator random) {
        List<Long> numbers = liveNumbers().reversed();
        int skipped = random.nextBoolean() ? 0 : random.nextInt(KEPT_NUMBERS);
        return numbers.stream().skip(skipped).limit(2 * PIPELINE_NUMBERS).toList();
    }

    synchronized List<Long> takeSurplus() {
        List<Long> surplus = new ArrayList<>();
        while (live.size() > KEPT_NUMBERS) {
            surplus.add(live.removeFirst());
        }
        return surplus;
    }

    /// @param number a number that was acknowledged before the read began
    synchronized void judge(long number, @Nullable String reply) {
        boolean isLive = live.contains(number);
        reads += isLive ? 1 : 0;
        if (reply == null ? isLive : !reply.equals(Long.toString(number))) {
            violations.add("a pipeline has read " + reply + " instead of " + number + " in " + HASH + ", at "
                    + OperatorDrill.timeOfDay());
        }
    }

    @Override
    public synchronized void acceptLoss() {
        isOpen = false;
        live.clear();
    }

    @Override
    public synchronized List<String> violations() {
        return List.copyOf(violations);
    }

    @Override
    public synchronized String summary() {
        return reads + " reads judged";
    }
}
