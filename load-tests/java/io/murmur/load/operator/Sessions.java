package io.murmur.load.operator;

import io.murmur.load.target.Caller;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// An application whose clients pass a local session from node to node. They increment and read a counter, and must
/// never see a lower value than the session has seen before.
final class Sessions implements Application {
    /// A token, and the highest value that its session has seen.
    private record Progress(String token, long value) {}

    private final Kind kind;
    private final List<String> violations = new ArrayList<>();

    /// Null until the first [#check], and from a data loss until the next one.
    private @Nullable Progress progress;

    private long reads;

    Sessions(Kind kind) {
        this.kind = kind;
    }

    @Override
    public String name() {
        return "the local session in " + kind.namespace();
    }

    @Override
    public void operate(Caller caller, RandomGenerator random) throws IOException {
        Progress earlier = progress();
        if (earlier != null) {
            advance(use(caller, earlier, random.nextBoolean()));
        }
    }

    @Override
    public void check(Caller caller) throws IOException {
        Progress earlier = progress();
        if (earlier == null) {
            caller.call("KV.SESSION", "BEGIN", "LOCAL", "SYNC");
            earlier = new Progress(Objects.requireNonNull(caller.call("KV.SESSION", "TOKEN")), 0);
        }
        Progress next = use(caller, earlier, true);
        synchronized (this) {
            progress = next;
        }
    }

    private Progress use(Caller caller, Progress earlier, boolean writes) throws IOException {
        caller.call("KV.SESSION", "BEGIN", earlier.token());
        long value = read(caller, earlier.value());
        if (writes) {
            value = read(caller, Long.parseLong(Objects.requireNonNull(caller.call("INCR", kind.key("session")))));
        }
        return new Progress(Objects.requireNonNull(caller.call("KV.SESSION", "TOKEN")), value);
    }

    private long read(Caller caller, long seen) throws IOException {
        long value = Long.parseLong(Objects.requireNonNullElse(caller.call("GET", kind.key("session")), "0"));
        judge(value, seen);
        return value;
    }

    private synchronized void judge(long value, long seen) {
        reads++;
        if (value < seen && progress != null) {
            violations.add("a session has read " + value + " after " + seen + ", at " + OperatorDrill.timeOfDay());
        }
    }

    private synchronized @Nullable Progress progress() {
        return progress;
    }

    private synchronized void advance(Progress next) {
        progress = progress == null ? null : next;
    }

    @Override
    public synchronized void acceptLoss() {
        progress = null;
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
