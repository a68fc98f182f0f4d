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

/// An application whose clients send pipelines to one namespace, so that the nodes form runs of many keys and combine
/// writes. Each number is written once, to a key and to a field. Until its deletion begins, both must have that number
/// at every node.
final class Pipelines implements Application {

    static final List<Kind> KINDS = List.of(Kind.ACTIVE, Kind.TOGETHER);

    private static final int PIPELINE_NUMBERS = 8;

    /// Enough fields for the hash to have a row for each.
    private static final int KEPT_NUMBERS = 300;

    private record CommandPair(List<String> forKey, List<String> forField) {}

    private final Kind kind;
    private final String hash;
    private final AtomicLong lastNumber = new AtomicLong();
    private final List<String> violations = new ArrayList<>();

    /// The acknowledged numbers that no client has begun to delete.
    private final NavigableSet<Long> live = new TreeSet<>();

    private boolean isOpen;
    private long reads;

    Pipelines(Kind kind) {
        this.kind = kind;
        hash = kind.key("piped");
    }

    @Override
    public String name() {
        return "the pipelines in " + kind.namespace();
    }

    @Override
    public void operate(Caller caller, RandomGenerator random) throws IOException {
        if (isOpen()) {
            write(caller);
            read(caller, choose(random));
            send(caller, takeSurplus(), this::deletionsOf);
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
        send(caller, numbers, this::writesOf);
        acknowledge(numbers);
    }

    private void read(Caller caller, List<Long> numbers) throws IOException {
        List<@Nullable String> replies = send(caller, numbers, this::readsOf);
        for (int index = 0; index < replies.size(); index++) {
            judge(numbers.get(index % numbers.size()), replies.get(index));
        }
    }

    /// Sends the commands for all keys, and then those for all fields. Only equal commands form a burst.
    private static List<@Nullable String> send(
            Caller caller, List<Long> numbers, Function<String, CommandPair> commandsOf) throws IOException {
        List<CommandPair> pairs =
                numbers.stream().map(Object::toString).map(commandsOf).toList();
        return caller.callAll(Stream.concat(
                        pairs.stream().map(CommandPair::forKey), pairs.stream().map(CommandPair::forField))
                .toList());
    }

    private CommandPair writesOf(String number) {
        return new CommandPair(List.of("SET", hash + number, number), List.of("HSET", hash, number, number));
    }

    private CommandPair readsOf(String number) {
        return new CommandPair(List.of("GET", hash + number), List.of("HGET", hash, number));
    }

    private CommandPair deletionsOf(String number) {
        return new CommandPair(List.of("DEL", hash + number), List.of("HDEL", hash, number));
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
            violations.add("a pipeline has read " + reply + " instead of " + number + " in " + hash + ", at "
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
