package io.murmur.load.operator;

import io.murmur.load.target.Caller;
import io.murmur.load.target.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.random.RandomGenerator;

/// An application that replaces a function every few seconds, and calls it in every namespace that runs functions. The
/// function returns its version.
///
/// A call must run the last version that was acknowledged before the call, or a later one. It may also run a version
/// whose replacement got no clear reply, because that command may take effect late. It must never run a version that
/// was refused.
final class Functions implements Application {

    /// The version that stands for the reply "Function not found".
    static final long MISSING = -1;

    /// Each replacement is an epoch, so they are rare enough for the nodes to agree in between.
    private static final long REPLACE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final List<Kind> KINDS = Kind.where(Kind::hasLog);

    /// Lets one client at a time replace the function, so that the versions are loaded in order.
    private final ReentrantLock replacing = new ReentrantLock();

    private final Set<Long> unknown = new TreeSet<>();
    private final Set<Long> refused = new TreeSet<>();
    private final List<String> violations = new ArrayList<>();
    private volatile long nextReplacementNanos = System.nanoTime();
    private long lastVersion;
    private long acknowledged;
    private long replacements;
    private long calls;

    /// Whether the function must exist. It need not before the first check, and after an accepted loss.
    private boolean isLoaded;

    @Override
    public String name() {
        return "the function";
    }

    @Override
    public void operate(Caller caller, RandomGenerator random) throws IOException {
        if (!isLoaded()) {
            return;
        }
        if (replacing.tryLock()) {
            try {
                if (System.nanoTime() - nextReplacementNanos >= 0) {
                    replace(caller);
                }
            } finally {
                replacing.unlock();
            }
        }
        call(caller, KINDS.get(random.nextInt(KINDS.size())));
    }

    @Override
    public void check(Caller caller) throws IOException {
        if (!isLoaded()) {
            replacing.lock();
            try {
                replace(caller);
            } finally {
                replacing.unlock();
            }
            settle();
        }
        for (Kind kind : KINDS) {
            call(caller, kind);
        }
    }

    private void replace(Caller caller) throws IOException {
        long version = beginReplacement();
        try {
            caller.call("FUNCTION", "LOAD", "REPLACE", library(version));
            acknowledge(version);
        } catch (RespClient.RefusedException error) {
            if (error.isNotExecuted()) {
                refuse(version);
            }
            throw error;
        } finally {
            nextReplacementNanos = System.nanoTime() + REPLACE_NANOS;
        }
    }

    private static String library(long version) {
        return """
            #!lua name=drill
            redis.register_function('version', function(keys)
              redis.call('incr', keys[1])
              return %d
            end)
            """.formatted(version);
    }

    private void call(Caller caller, Kind kind) throws IOException {
        long earlier = acknowledged();
        try {
            judge(Long.parseLong(String.valueOf(caller.call("FCALL", "version", "1", kind.key("calls")))), earlier);
        } catch (RespClient.RefusedException error) {
            if (!String.valueOf(error.getMessage()).contains("Function not found")) {
                throw error;
            }
            judge(MISSING, earlier);
        }
    }

    synchronized long beginReplacement() {
        unknown.add(++lastVersion);
        return lastVersion;
    }

    synchronized void acknowledge(long version) {
        unknown.remove(version);
        acknowledged = version;
        replacements++;
    }

    synchronized void refuse(long version) {
        refused.add(version);
    }

    private synchronized long acknowledged() {
        return acknowledged;
    }

    private synchronized boolean isLoaded() {
        return isLoaded;
    }

    /// @param earlier the last version that was acknowledged before the call
    synchronized void judge(long version, long earlier) {
        if (!isLoaded) {
            return;
        }
        calls++;
        if (refused.contains(version)) {
            violate("a call ran version " + version + ", which was refused");
        } else if (version < earlier && !unknown.contains(version)) {
            violate((version == MISSING ? "a call found no function" : "a call ran version " + version)
                    + " after version " + earlier + " was acknowledged");
        }
    }

    private void violate(String message) {
        violations.add(message + ", at " + OperatorDrill.timeOfDay());
    }

    @Override
    public synchronized void acceptLoss() {
        isLoaded = false;
    }

    /// Starts to judge calls, after a check has loaded the function.
    synchronized void settle() {
        isLoaded = true;
    }

    @Override
    public synchronized List<String> violations() {
        return List.copyOf(violations);
    }

    @Override
    public synchronized String summary() {
        return replacements + " replacements acknowledged, " + calls + " calls judged";
    }
}
