package io.murmur.access;

import io.murmur.access.rules.UserTable;
import java.io.IOException;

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

    /// Reports that this node has changed a user. The table is already on disk.
    void onChanged(UserTable table);
}
