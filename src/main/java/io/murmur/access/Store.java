package io.murmur.access;

import io.murmur.access.rules.UserTable;
import java.io.IOException;

/// Keeps the table of users on disk, and tells other nodes of changes.
public interface Store {

    /// The table that was written last; [UserTable#EMPTY] if there is none.
    UserTable read() throws IOException;

    /// Called before a command changes a user on this node.
    ///
    /// @throws IOException when it may not; [NotNow] if it may soon
    void admitChange() throws IOException;

    /// A command may not change users yet. Nothing has changed, so it can be repeated.
    final class NotNow extends IOException {

        private static final long serialVersionUID = 1L;

        public NotNow(String sentence) {
            super(sentence);
        }
    }

    /// Returns when the table is on disk. Never called by two threads at the same time.
    void write(UserTable table) throws IOException;

    /// This node has changed a user. The table is on disk already.
    void changed(UserTable table);
}
