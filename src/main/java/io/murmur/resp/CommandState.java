package io.murmur.resp;

import java.util.Locale;

/// Whether Murmur supports a command. This is the column `state` of `commands.txt`.
public enum CommandState {
    /// The command is supported.
    SERVED,
    /// The command decides on a value that it has read. For leaderless keys it needs `conditions = best-effort`.
    CONDITIONAL,
    /// The command is not supported for leaderless keys, because it needs a protocol that puts all commands on a key
    /// in one order.
    RAFT,
    /// The command is not supported yet.
    PLANNED,
    /// The command will never be supported, because it cannot keep its meaning in Murmur. Its row says why, and what
    /// to use instead.
    NEVER,
    /// The command is not supported, and client libraries send it to probe whether the server has it. They expect the
    /// error that a Redis without this command returns.
    PROBED;

    static CommandState parse(String text) {
        for (CommandState state : values()) {
            if (state.toString().equals(text)) {
                return state;
            }
        }
        throw new IllegalArgumentException("\"" + text + "\" is not a command state");
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
