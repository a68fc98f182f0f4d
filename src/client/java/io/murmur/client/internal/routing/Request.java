package io.murmur.client.internal.routing;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A command or transaction that the application wants to execute, with its routing options.
///
/// @param commands a single command, or the commands of a transaction
/// @param connectionId the connection id of a [Link], or [#ANY_CONNECTION]
/// @param watchLink the connection on which the transaction's keys are watched, or null if no keys are watched
/// @param session the session token, which is empty for a new session and null outside a session
/// @param isTraced whether to ask the node for a breakdown of the latency
/// @param readMode how fresh the reply must be. It is stale or linearizable only for a single read
public record Request(
        List<Command> commands,
        boolean isTransaction,
        int connectionId,
        @Nullable Link watchLink,
        @Nullable String session,
        boolean isTraced,
        ReadMode readMode) {

    /// The connection id that lets the dispatcher choose a shared connection.
    public static final int ANY_CONNECTION = Integer.MIN_VALUE;

    /// Creates a request with the default read mode.
    public Request(
            List<Command> commands,
            boolean isTransaction,
            int connectionId,
            @Nullable Link watchLink,
            @Nullable String session,
            boolean isTraced) {
        this(commands, isTransaction, connectionId, watchLink, session, isTraced, ReadMode.DEFAULT);
    }

    /// Returns a request for a single command on a shared connection.
    public static Request of(Command command) {
        return new Request(List.of(command), false, ANY_CONNECTION, null, null, false);
    }

    /// Returns a request for a single command on a shared connection. The mode has no effect on a write.
    public static Request of(Command command, ReadMode mode) {
        return command.effect() == Command.Effect.READS
                ? new Request(List.of(command), false, ANY_CONNECTION, null, null, false, mode)
                : of(command);
    }

    /// Returns a request for a command of a session.
    ///
    /// @param mode [ReadMode#DEFAULT] or [ReadMode#LOCAL_SESSION]
    public static Request inSession(Command command, String token, ReadMode mode) {
        return new Request(List.of(command), false, ANY_CONNECTION, null, token, false, mode);
    }

    public Request onConnection(int newConnectionId) {
        return new Request(commands, isTransaction, newConnectionId, watchLink, session, isTraced, readMode);
    }

    /// Returns the only command, or the first command of a transaction.
    public Command command() {
        return commands.get(0);
    }

    public List<byte[]> keys() {
        return isTransaction
                ? commands.stream().flatMap(command -> command.keys().stream()).toList()
                : command().keys();
    }

    /// Returns whether this request is a single read. A transaction counts as a write even if it only reads.
    public boolean isRead() {
        return !isTransaction && command().effect() == Command.Effect.READS;
    }

    boolean hasOnlyReads() {
        return commands.stream().allMatch(command -> command.effect() == Command.Effect.READS);
    }

    boolean isInLocalSession() {
        return readMode.kind() == ReadMode.Kind.LOCAL_SESSION;
    }

    /// Returns whether a replica can answer this request without asking its leader.
    boolean isLocalRead(Topology.Namespace namespace) {
        return switch (readMode.kind()) {
            case DEFAULT -> namespace.readsStale() && session == null && isRead();
            case LINEARIZABLE -> false;
            case STALE, LOCAL_SESSION -> namespace.isRaft() && isRead();
        };
    }
}
