package io.murmur.load.faults;

import io.murmur.load.target.Pause;
import io.murmur.load.target.RespClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// A group of connections that each execute a [WriteSchedule.Script], one window of writes at a time. A write is
/// retried until it is acknowledged or times out. Each failed attempt is counted.
final class ScriptClients {

    private static final int TIMEOUT_MILLIS = 5_000;
    private static final int RETRY_MILLIS = 50;
    private static final String ACKNOWLEDGED = "";
    private static final String NO_ANSWER = "(no answer)";

    /// The settings of the clients.
    ///
    /// @param addresses the nodes to write to, which are assigned to the connections round-robin
    /// @param window the number of writes in flight on one connection
    /// @param timeoutMillis the timeout for one window, including all retries
    record Style(List<InetSocketAddress> addresses, int connections, int window, long timeoutMillis) {}

    private final WriteSchedule story;
    private final Style style;
    private final LongAdder acknowledged = new LongAdder();
    private final LongAdder givenUp = new LongAdder();
    private final Map<String, LongAdder> failed = new ConcurrentSkipListMap<>();
    private final Set<Long> doubtful = new ConcurrentSkipListSet<>();

    ScriptClients(WriteSchedule story, Style style) {
        this.story = story;
        this.style = style;
    }

    /// Executes one script on each connection, and waits for all of them.
    ///
    /// @param scripts returns the script for a connection number
    void write(IntFunction<WriteSchedule.Script> scripts) throws IOException {
        List<Future<?>> running = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int index = 0; index < style.connections(); index++) {
                InetSocketAddress address =
                        style.addresses().get(index % style.addresses().size());
                WriteSchedule.Script script = scripts.apply(index);
                running.add(threads.submit(() -> work(address, script)));
            }
            for (Future<?> each : running) {
                each.get();
            }
        } catch (ExecutionException | InterruptedException e) {
            throw new IOException("a writer failed: " + e.getCause(), e);
        }
    }

    private void work(InetSocketAddress address, WriteSchedule.Script script) {
        try (PipelinedConnection wire = new PipelinedConnection(address, TIMEOUT_MILLIS)) {
            List<WriteSchedule.Write> window = script.window(style.window());
            while (!window.isEmpty()) {
                carryOut(wire, window);
                window = script.window(style.window());
            }
        }
    }

    private void carryOut(PipelinedConnection wire, List<WriteSchedule.Write> window) {
        long limitNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(style.timeoutMillis());
        List<WriteSchedule.Write> left = attempt(wire, window);
        while (!left.isEmpty() && System.nanoTime() < limitNanos) {
            Pause.millis(RETRY_MILLIS);
            left = attempt(wire, left);
        }
        givenUp.add(left.size());
        left.forEach(write -> doubtful.add(write.key()));
    }

    /// Sends the writes once, and returns those that were not acknowledged.
    private List<WriteSchedule.Write> attempt(PipelinedConnection wire, List<WriteSchedule.Write> writes) {
        List<String> failures = wire.callAll(
                writes.stream().map(story::command).toList(),
                ScriptClients::failure,
                ScriptClients::refusal,
                NO_ANSWER);
        List<WriteSchedule.Write> left = new ArrayList<>();
        for (int index = 0; index < writes.size(); index++) {
            String failure = failures.get(index);
            if (failure.equals(ACKNOWLEDGED)) {
                acknowledged.increment();
            } else {
                left.add(writes.get(index));
                note(failure, writes.get(index));
            }
        }
        return left;
    }

    private static String failure(@Nullable String answer) {
        return answer == null ? "(nothing)" : ACKNOWLEDGED;
    }

    private static String refusal(RespClient.RefusedException refusal) {
        return String.valueOf(refusal.getMessage()).split(" ", 2)[0] + (refusal.isNotExecuted() ? "" : "?");
    }

    private void note(String failure, WriteSchedule.Write write) {
        failed.computeIfAbsent(failure, _ -> new LongAdder()).increment();
        if (failure.endsWith("?") || failure.equals(NO_ANSWER)) {
            doubtful.add(write.key());
        }
    }

    /// Returns the number of acknowledged writes.
    long acknowledged() {
        return acknowledged.sum();
    }

    /// Returns the number of writes that were not acknowledged before the timeout.
    long givenUp() {
        return givenUp.sum();
    }

    /// Returns the number of failed attempts by error code. The code ends with a question mark if the write may
    /// have taken effect.
    Map<String, LongAdder> failed() {
        return failed;
    }

    /// Returns the keys with an attempt that may have taken effect without being acknowledged. The value of that
    /// attempt may appear as a sibling of the later value.
    Set<Long> doubtful() {
        return doubtful;
    }
}
