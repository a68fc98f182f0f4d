package io.murmur.resp;

import java.util.Locale;

/// Whether Murmur serves a command.
public enum CommandState {
    SERVED,
    /// Served in `raft` namespaces only, since it needs somebody who decides the order of commands.
    RAFT,
    /// Not served yet.
    PLANNED,
    /// Never served, because it cannot keep its meaning in Murmur. Its row says why, and what to use instead.
    NEVER,
    /// Not served, and libraries send it to find out whether a server has it. They expect the error of a Redis that
    /// lacks it.
    PROBED;

    static CommandState parse(String text) {
        for (CommandState state : values()) {
            if (state.toString().equals(text)) {
                return state;
            }
        }
        throw new IllegalArgumentException("\"" + text + "\" is no state");
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
