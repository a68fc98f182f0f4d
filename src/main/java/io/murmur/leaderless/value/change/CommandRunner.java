package io.murmur.leaderless.value.change;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Key;
import io.murmur.machine.Now;
import io.murmur.machine.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Executes commands, transactions and scripts on the keys of a replica. The protocol does not interpret them or their
/// replies. `leaderless.execution` implements this interface with the engine. Each lane has its own runner.
public interface CommandRunner {
    /// The most elements that one command may change. Five replicas that each fill a list reach this size together.
    int ELEMENTS_MAX = 50_000;

    /// The most [counted bytes][#countedBytes] of those elements.
    int BYTES_MAX = 24 << 20;

    /// Returns how much an element with a name and a value of this total length counts towards [#BYTES_MAX]. A short
    /// name is free, so that the values can use the whole limit.
    static long countedBytes(long length) {
        return Math.max(0, length - 32);
    }

    /// The elements of a large collection, in a form that only the engine knows.
    interface Tree {}

    /// The keys of one execution.
    interface Keys {

        /// Returns the keys that the program has declared, and those that it has used in trial runs (see
        /// `isTrial`). There is at least one.
        List<Key> declared();

        /// Makes an undeclared key usable like a declared one. Returns false if it is in another slot, namespace or
        /// database. If the keys are then too many or too large, [#objectOf] returns null for it.
        boolean open(Key key);

        /// Returns whether the program will run again, so that this run must have no effect.
        boolean isTrial();

        /// Asks for the longer time limit of a large program, and returns whether it is granted. If not, the
        /// program must end at once, and will run again.
        boolean claimTime();

        /// Returns the object of a declared key with the changes so far, or null if it was too large to load together
        /// with the other keys.
        @Nullable
        StoredObject objectOf(Key key);

        /// Returns whether the program is a read, whose result is a `QueryResult`.
        boolean areReadOnly();

        /// Returns the elements of a large collection before the program, and null for any other key.
        @Nullable
        Tree treeOf(Key key);

        /// Returns whether the head of a large collection stands for rows that this replica may not have.
        boolean lacksRows(Key key);

        /// Returns whether the program may remove the elements of a key. It may not while this replica lacks the
        /// sums of some counters in the key, because their increments would be lost. The program must then end
        /// at once, and will run again.
        boolean mayTake(Key key);

        /// Returns the history of a declared key that the program can see.
        CausalPast pastOf(Key key);

        /// Returns the namespace of all keys.
        Namespace namespace();

        /// Returns whether all members can read scores with a condition.
        boolean allowsScoreConditions();

        /// Returns whether all members support [#open].
        boolean allowsUndeclaredKeys();

        /// Changes a declared key.
        ///
        /// @return false if the replica refuses the change, and so the whole execution
        boolean apply(Key key, Mutation mutation);

        /// Writes a page of a copy to a declared key.
        ///
        /// @return the first event of the copy, or null if the copy cannot continue or the replica refuses it
        @Nullable
        Dot copy(Key key, CopiedPage page);

        /// Drops all changes.
        void discardChanges();
    }

    /// Marks the start of a batch of the lane.
    void beginBatch();

    /// Returns whether the executions of this batch have taken so long that further ones should wait for another batch.
    boolean isBatchFull();

    /// Executes a program once, and applies its effects to `keys`.
    ///
    /// @return the encoded result for the client's node
    Value run(Value program, Keys keys, Now now);
}
