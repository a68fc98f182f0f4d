package io.murmur.access;

import io.murmur.access.rules.UserTable;
import java.io.IOException;
import java.util.concurrent.CompletionStage;

/// Persists the table of users, and notifies other nodes of changes.
public interface UserStore {

    /// Returns the last table that was written, or [UserTable#EMPTY] if there is none.
    UserTable read() throws IOException;

    /// Checks that a command may change a user on this node. Called before each such change.
    ///
    /// @throws IOException if changes are not allowed; [TemporarilyUnavailable] if they may be allowed soon
    void checkChangeAllowed() throws IOException;

    /// Users cannot be changed yet. Nothing has changed, so the command can be retried.
    final class TemporarilyUnavailable extends IOException {

        private static final long serialVersionUID = 1L;

        public TemporarilyUnavailable(String message) {
            super(message);
        }
    }

    /// Writes the table durably. Never called by two threads at the same time.
    void write(UserTable table) throws IOException;

    /// Returns whether all members can read a table that [UserTable#hasRights].
    boolean supportsRights();

    /// Returns a text that is the same on all members, and differs between clusters.
    String clusterId();

    /// Reports that this node has changed a user. The change is already on disk.
    ///
    /// @return a stage that completes when the change may be acknowledged
    CompletionStage<Void> onChanged();
}
