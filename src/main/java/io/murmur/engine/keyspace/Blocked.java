package io.murmur.engine.keyspace;

import io.murmur.machine.Key;
import io.murmur.resp.Request;
import java.util.List;

/// A blocking command has found nothing.
///
/// @param keys a change of one of them may serve it
/// @param timeoutMillis how long its client wants to wait; 0 for ever
/// @param again what to run then: the same command, in which "from now on" may have got a number
public record Blocked(List<Key> keys, long timeoutMillis, Request again) {
    public Blocked {
        keys = List.copyOf(keys);
    }
}
