package io.murmur.client;

import io.murmur.client.internal.routing.Command;
import io.murmur.client.internal.routing.ReadMode;
import io.murmur.client.internal.routing.Request;
import io.murmur.client.reply.Reply;

/// Commands whose reads of `raft` keys are [stale][MurmurClient#staleReads()] or
/// [linearizable][MurmurClient#linearizableReads], whatever their namespace says. Writes, and keys of other protocols,
/// behave as usual.
///
/// A view is thread-safe. It does not use the near cache, and does not hold a connection.
public final class ReadView implements Commands {
    private final Caller caller;
    private final ReadMode mode;

    ReadView(Caller caller, ReadMode mode) {
        this.caller = caller;
        this.mode = mode;
    }

    @Override
    public Reply call(Object... words) {
        return caller.call(requestOf(words));
    }

    /// Returns the same commands with futures. Commands that are in flight at the same time can take effect in any
    /// order.
    public AsyncCommands async() {
        return words -> caller.callAsync(requestOf(words), caller.timeoutNanos());
    }

    private Request requestOf(Object... words) {
        return caller.requestOf(Command.of(words).requireStateless(), mode);
    }
}
