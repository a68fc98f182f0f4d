package io.murmur.client.internal.routing;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// What the user wants done.
///
/// @param commands one command, or those of a transaction
/// @param lane a lane of [Link], or [#ANY_LANE]
/// @param watchedAt the connection on which the keys of a transaction are watched; null if there are none
/// @param session the token of a session, empty at its start; null outside a session
/// @param isTraced whether to ask the node where the time went
public record Request(
        List<Command> commands,
        boolean isTransaction,
        int lane,
        @Nullable Link watchedAt,
        @Nullable String session,
        boolean isTraced) {

    /// Lets the dispatcher choose a shared lane.
    public static final int ANY_LANE = Integer.MIN_VALUE;

    /// A single command in a shared lane.
    public static Request of(Command command) {
        return new Request(List.of(command), false, ANY_LANE, null, null, false);
    }

    public Request inLane(int other) {
        return new Request(commands, isTransaction, other, watchedAt, session, isTraced);
    }

    /// The only command, or the first.
    public Command command() {
        return commands.get(0);
    }

    public List<byte[]> keys() {
        return isTransaction
                ? commands.stream().flatMap(command -> command.keys().stream()).toList()
                : command().keys();
    }

    /// A transaction counts as a write even if it only reads.
    public boolean isRead() {
        return !isTransaction && command().effect() == Command.Effect.READS;
    }
}
