package io.murmur.load.moves;

import io.murmur.load.drill.Findings;
import io.murmur.load.history.Event;
import io.murmur.load.history.HistoryClient;
import io.murmur.load.history.Load;
import io.murmur.load.history.Readback;
import io.murmur.load.history.Workers;
import io.murmur.load.sides.Increments;
import io.murmur.load.target.Fleet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/// The clients of one namespace, across all stages. Some clients write, delete and read plain keys, and others
/// increment counters.
final class Traffic {

    /// The number of counters in each stage. There are several, so that some are in partitions that move.
    private static final int COUNTERS = 16;

    private static final int OPERATIONS_PER_INCREMENT = 4;
    private static final int FILLERS = 16;

    private final String name;
    private final Load load;
    private final AtomicLong values = new AtomicLong();
    private final List<Event> history = Collections.synchronizedList(new ArrayList<>());
    private final List<Workers> workers = new ArrayList<>();
    private final List<Increments> increments = new ArrayList<>();

    /// @param name the prefix of the keys, which determines their namespace
    Traffic(String name, Load load) {
        this.name = name;
        this.load = load.withPrefix(name + ":");
    }

    String name() {
        return name;
    }

    /// Writes each key once.
    void fill(Fleet clients) {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            IntStream.range(0, FILLERS).forEach(filler -> threads.execute(() -> fill(clients, filler)));
        }
    }

    private void fill(Fleet clients, int filler) {
        try (HistoryClient dialogue = load.dialogue(clients, filler % clients.size())) {
            for (int key = filler; key <= load.keys(); key += FILLERS) {
                history.add(dialogue.perform(Event.Kind.SET, key, values.incrementAndGet()));
            }
        }
    }

    /// Begins the load of a stage.
    void start(Fleet clients) {
        List<String> counters = IntStream.range(0, COUNTERS)
                .mapToObj(number -> load.prefix() + "count-" + increments.size() + "-" + number)
                .toList();
        long pauseMillis = TimeUnit.MICROSECONDS.toMillis((long) OPERATIONS_PER_INCREMENT * load.thinkMicros());
        workers.add(new Workers(clients, load, values));
        increments.add(new Increments(clients, counters, pauseMillis, load.timeoutMillis()));
        workers.getLast().start();
        increments.getLast().start();
    }

    /// Stops the load of a stage.
    ///
    /// @return the stage's operations on plain keys
    List<Event> stop() {
        List<Event> events = workers.getLast().stop();
        increments.getLast().close();
        history.addAll(events);
        return events;
    }

    /// Returns how often each error code occurred in the last finished stage.
    Map<String, Integer> errors() {
        Map<String, Integer> errors = new TreeMap<>(workers.getLast().errors());
        increments.getLast().errors().forEach((error, count) -> errors.merge(error, count, Integer::sum));
        return errors;
    }

    /// Reads every key and counter through each of the nodes, and checks all values that clients have read.
    void judge(Fleet nodes, long timeoutMillis, Findings findings) {
        List<Integer> all = IntStream.range(0, nodes.size()).boxed().toList();
        Readback readback = new Readback(nodes, load, timeoutMillis);
        List<Event> reads = readback.through(all);
        if (readback.missing(all, reads) > 0) {
            findings.fault(name + ": " + readback.missing(all, reads) + " reads were not answered");
        }
        history.addAll(reads);
        findings.history(name, history);
        increments.forEach(stage -> findings.faults(stage.faults(nodes, timeoutMillis)));
        findings.say(
                increments.stream().mapToLong(Increments::acknowledged).sum() + " acknowledged increments of " + name);
    }
}
