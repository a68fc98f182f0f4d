package io.murmur.consensus.group.locks;

import io.murmur.consensus.group.message.TransactionId;
import io.murmur.resp.Reply;

/// Signals that a command has to wait for a transaction across groups. The command has changed nothing, and the
/// leader executes it again when the transaction has ended. This is control flow, so the exception has no stack
/// trace.
public final class KeyLocked extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final transient TransactionId holder;

    public KeyLocked(TransactionId holder) {
        super("a key is locked", null, false, false);
        this.holder = holder;
    }

    public TransactionId holder() {
        return holder;
    }

    /// Returns the error for a command that cannot wait any longer.
    public Reply reply() {
        return new Reply.Failure(
                "TRYAGAIN",
                "a key is locked by transaction " + holder
                        + "; not executed. If this persists, run murmur transactions");
    }
}
