package io.murmur.load.history;

import io.murmur.load.target.Fleet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// Reads all keys of a load through several nodes at once, and retries reads that fail.
public final class Readback {

    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final Fleet fleet;
    private final Load load;
    private final long timeoutMillis;

    /// @param timeoutMillis the total timeout for all reads through one node
    public Readback(Fleet fleet, Load load, long timeoutMillis) {
        this.fleet = fleet;
        this.load = load;
        this.timeoutMillis = timeoutMillis;
    }

    /// Reads every key through each of the nodes.
    ///
    /// @return the reads that succeeded
    public List<Event> through(List<Integer> nodes) {
        List<Event> pass = Collections.synchronizedList(new ArrayList<>());
        nodes.parallelStream().forEach(node -> readThrough(node, pass));
        return List.copyOf(pass);
    }

    /// Returns how many reads of a pass did not succeed in time.
    public long missing(List<Integer> nodes, List<Event> pass) {
        return (long) nodes.size() * (load.keys() + 1) - pass.size();
    }

    private void readThrough(int node, List<Event> pass) {
        long limitNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        try (HistoryClient dialogue = load.dialogue(fleet, node)) {
            for (int key = 0; key <= load.keys(); key++) {
                Event read = dialogue.perform(Event.Kind.READ, key, Event.NOTHING);
                while (!read.isAcknowledged() && System.nanoTime() < limitNanos) {
                    LockSupport.parkNanos(RETRY_NANOS);
                    read = dialogue.perform(Event.Kind.READ, key, Event.NOTHING);
                }
                if (read.isAcknowledged()) {
                    pass.add(read);
                }
            }
        }
    }

    /// Returns a message for each read of a pass that differs from another read of the same key. There must be none
    /// after every key has been read and repaired once.
    public static List<String> disagreements(List<Event> pass) {
        Map<Integer, Event> first = new HashMap<>();
        List<String> found = new ArrayList<>();
        for (Event read : pass) {
            Event other = first.putIfAbsent(read.key(), read);
            if (other != null && other.value() != read.value()) {
                found.add("nodes " + other.node() + " and " + read.node() + " disagree about key " + read.key()
                        + ": values " + other.value() + " and " + read.value());
            }
        }
        return found;
    }
}
