package io.murmur.access;

import io.murmur.access.rules.UserTable;
import io.murmur.machine.NodeId;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Creates [Users] that are not persisted, for tests.
public final class TestUsers {

    private static final UserStore NOWHERE = new UserStore() {
        @Override
        public UserTable read() {
            return UserTable.EMPTY;
        }

        @Override
        public void checkChangeAllowed() {}

        @Override
        public void write(UserTable table) {}

        @Override
        public boolean supportsRights() {
            return true;
        }

        @Override
        public String clusterId() {
            return "test";
        }

        @Override
        public CompletionStage<Void> onChanged() {
            return CompletableFuture.completedFuture(null);
        }
    };

    private TestUsers() {}

    /// Returns the users of a node that has the given users in its configuration.
    public static Users of(List<ConfiguredUser> configured) throws IOException {
        return new Users(configured, NOWHERE, new NodeId(1), InstantSource.system());
    }
}
