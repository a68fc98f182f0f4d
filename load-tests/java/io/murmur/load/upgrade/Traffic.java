package io.murmur.load.upgrade;

import io.murmur.load.history.Event;
import io.murmur.load.history.Load;
import io.murmur.load.history.Workers;
import io.murmur.load.sides.BothSides;
import io.murmur.load.sides.Increments;
import io.murmur.load.sides.Members;
import io.murmur.load.sides.Written;
import io.murmur.load.target.Fleet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/// The load of one stage. It uses plain keys, counters and sets in the synchronous namespace, and plain keys and a
/// set in the asynchronous namespace.
final class Traffic implements AutoCloseable {

    /// The pause between passive writes. It limits the number of keys, all of which are read at the end.
    private static final int PASSIVE_PAUSE_MILLIS = 250;

    private final Workers workers;
    private final BothSides passive;
    private final Increments increments;
    private final Members members;

    /// @param stage a part of the key names that no other stage uses
    /// @param values the last value that an earlier stage has written to the keys of `load`
    Traffic(Fleet clients, Load load, String stage, AtomicLong values) {
        workers = new Workers(clients, load, values);
        passive = new BothSides(clients, "passive:" + stage + ":", PASSIVE_PAUSE_MILLIS, load.timeoutMillis());
        increments = new Increments(clients, stage, load.timeoutMillis());
        members = new Members(clients, stage, load.timeoutMillis());
    }

    void start() {
        workers.start();
        passive.start();
        increments.start();
        members.start();
    }

    /// Stops all clients and waits for their last operations.
    ///
    /// @return the history of the plain keys in the synchronous namespace
    List<Event> stop() {
        List<Event> history = workers.stop();
        close();
        return history;
    }

    /// Returns how often the clients of the plain keys got each error code.
    Map<String, Integer> errors() {
        return workers.errors();
    }

    /// Returns the number of acknowledged writes that are not part of the history.
    long acknowledged() {
        return increments.acknowledged()
                + passive.stop().stream().filter(Written::isAcknowledged).count();
    }

    /// Returns one message for each wrong value that a node returns.
    List<String> faults(long millis) {
        List<String> faults = new ArrayList<>(passive.faults(millis));
        faults.addAll(increments.faults(millis));
        faults.addAll(members.faults(millis));
        return faults;
    }

    @Override
    public void close() {
        workers.close();
        passive.close();
        increments.close();
        members.close();
    }
}
