package io.murmur.load.history;

import java.util.Locale;

/// A violated guarantee, and the read that shows the violation.
public record Violation(Kind kind, Event read) {

    public enum Kind {
        /// A read found no value, although a write was acknowledged and the key was not deleted afterwards.
        LOST,
        /// A read found a value that an acknowledged delete had removed.
        DELETED_CAME_BACK,
        /// A read found a value that an acknowledged write had replaced.
        SUPERSEDED_CAME_BACK,
        /// A read found a value that no client had written by then, or a value of another key.
        INVENTED
    }

    @Override
    public String toString() {
        String what = kind.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return what + ": key " + read.key() + " shows "
                + (read.value() == Event.NOTHING ? "nothing" : "value " + read.value()) + " through node "
                + read.node();
    }
}
