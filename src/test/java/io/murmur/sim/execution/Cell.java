package io.murmur.sim.execution;

import io.murmur.machine.Key;
import org.jspecify.annotations.Nullable;

/// The unit that is checked: a string, or one element of a collection or a HyperLogLog.
///
/// @param element null for a string
public record Cell(Key key, @Nullable String element) {

    @Override
    public String toString() {
        return element == null ? key.toString() : key + "." + element;
    }
}
