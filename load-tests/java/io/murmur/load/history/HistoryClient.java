package io.murmur.load.history;

import io.murmur.load.target.Caller;
import io.murmur.load.target.RespClient;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// One client's connection to one node. It executes operations and returns their results as [Event]s. Not
/// thread-safe.
public final class HistoryClient implements AutoCloseable {

    private final Caller caller;
    private final int node;
    private final Values values;
    private final Map<String, Integer> errors = new TreeMap<>();

    /// Creates the client. It connects when the first operation is executed.
    public HistoryClient(Caller caller, int node, Values values) {
        this.caller = caller;
        this.node = node;
        this.values = values;
    }

    /// Executes one operation, and connects first if there is no connection.
    ///
    /// @param value the value to write, if the operation is a SET
    public Event perform(Event.Kind kind, int key, long value) {
        long beginNanos = System.nanoTime();
        if (!caller.connect()) {
            return new Event(kind, key, value, beginNanos, System.nanoTime(), Event.Outcome.REFUSED, node);
        }
        long seen = value;
        Event.Outcome outcome = Event.Outcome.ACKNOWLEDGED;
        try {
            @Nullable String answer = caller.call(words(kind, key, value));
            seen = kind == Event.Kind.READ ? Values.number(answer) : value;
        } catch (RespClient.RefusedException e) {
            errors.merge(e.code(), 1, Integer::sum);
            outcome = e.isNotExecuted() ? Event.Outcome.REFUSED : Event.Outcome.UNKNOWN;
        } catch (IOException e) {
            errors.merge("no answer", 1, Integer::sum);
            outcome = Event.Outcome.UNKNOWN;
        }
        return new Event(kind, key, seen, beginNanos, System.nanoTime(), outcome, node);
    }

    /// Returns how often each error code occurred.
    Map<String, Integer> errors() {
        return errors;
    }

    private String[] words(Event.Kind kind, int key, long value) {
        return switch (kind) {
            case SET -> new String[] {"SET", values.key(key), values.text(value)};
            case DELETE -> new String[] {"DEL", values.key(key)};
            case READ -> new String[] {"GET", values.key(key)};
        };
    }

    @Override
    public void close() {
        caller.close();
    }
}
