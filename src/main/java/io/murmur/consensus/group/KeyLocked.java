package io.murmur.consensus.group;

import io.murmur.resp.Reply;

/// A command has to wait for a transaction across groups. It has changed nothing, and runs again when that has ended.
final class KeyLocked extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final transient TransactionId holder;

    KeyLocked(TransactionId holder) {
        super("a key is locked", null, false, false);
        this.holder = holder;
    }

    TransactionId holder() {
        return holder;
    }

    /// The reply to a command that has waited long enough.
    Reply reply() {
        return new Reply.Failure(
                "TRYAGAIN",
                "a key is locked by transaction " + holder + "; not executed. If that lasts, see murmur transactions");
    }
}
