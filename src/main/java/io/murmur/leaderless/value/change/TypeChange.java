package io.murmur.leaderless.value.change;

import io.murmur.bytes.BytesWriter;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Safeguard;

/// A change that follows the rules of one data type, such as `INCR` or `SADD`. It adds events beside the existing
/// siblings, and supersedes only some of them.
public non-sealed interface TypeChange extends Mutation {

    /// Writes the kind and then the rest of the change, in the form that `leaderless.value.type.DataTypes` reads.
    void writeTo(BytesWriter out);

    /// Returns [Lifetime#KEPT], because the added event expires together with the existing contents of the key.
    @Override
    default long end() {
        return Lifetime.KEPT;
    }

    /// Returns the number for the client's reply.
    ///
    /// @param before the state of the key without this change
    long replyNumber(StoredObject before, Terms terms);

    /// Returns whether the replica must know the state of a quorum before it makes this change. That is so if the
    /// change removes a pending deadline: other replicas may have elements that still need it.
    default boolean needsQuorum(StoredObject before, StoredObject after, Terms terms) {
        return !before.expiries().isEmpty()
                && !before.deadlines().pending(terms.wallMillis()).stream().allMatch(event -> after.holds(event.dot()))
                && terms.isEnabled(Safeguard.END_DEADLINE_AFTER_QUORUM);
    }
}
