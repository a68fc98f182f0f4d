package io.murmur.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.access.rules.Refusal;
import io.murmur.access.rules.User;
import io.murmur.access.rules.UserRights;
import io.murmur.access.rules.UserTable;
import io.murmur.machine.NodeId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Tests how a node stores, changes and authenticates its users. The store is in memory.
class UsersTest {

    private static final class MemoryStore implements UserStore {
        private UserTable written = UserTable.EMPTY;
        private final List<UserTable> told = new ArrayList<>();
        private boolean isFull;
        private boolean supportsRights = true;

        @Override
        public UserTable read() {
            return written;
        }

        @Override
        public void checkChangeAllowed() {}

        @Override
        public void write(UserTable table) throws IOException {
            if (isFull) {
                throw new IOException("the disk is full");
            }
            written = table;
        }

        @Override
        public boolean supportsRights() {
            return supportsRights;
        }

        @Override
        public String clusterId() {
            return "test";
        }

        @Override
        public CompletionStage<Void> onChanged() {
            told.add(written);
            return CompletableFuture.completedFuture(null);
        }
    }

    private final MemoryStore store = new MemoryStore();
    private final AtomicLong millis = new AtomicLong(1_000);

    private Users users(ConfiguredUser... configured) throws IOException {
        return new Users(List.of(configured), store, new NodeId(1), () -> Instant.ofEpochMilli(millis.get()));
    }

    private static @Nullable User logIn(Users users, String name, String password) throws Exception {
        return users.login(name, password.getBytes(StandardCharsets.UTF_8))
                .toCompletableFuture()
                .get(60, TimeUnit.SECONDS);
    }

    @Test
    void defaultUserIsUnrestrictedWithoutConfiguration() throws Exception {
        User open = Objects.requireNonNull(logIn(users(), "default", "anything"));
        assertTrue(open.isUnlimited());
        assertEquals("on nopass ~* &* +@all", open.text());
    }

    @Test
    void persistsChangesAndNotifiesListener() throws Exception {
        Users users = users();
        AtomicInteger noticed = new AtomicInteger();
        users.addChangeListener(noticed::incrementAndGet);
        users.edit("ann", List.of("on", ">secret", "~a*", "+get"));
        users.edit("ann", List.of("+set"));
        assertEquals(2, noticed.get());
        assertEquals(List.of(users.table()), store.told.subList(1, 2));
        User ann = Objects.requireNonNull(users().find("ann"));
        assertEquals("~a*", ann.keyRules());
        assertEquals("-@all +get +set", ann.commandRules());
        users.delete("ann");
        assertNull(users().find("ann"));
    }

    @Test
    void checksPasswords() throws Exception {
        Users users = users();
        String hashOfRedis = Passwords.sha256("old".getBytes(StandardCharsets.UTF_8));
        users.edit("ann", List.of("on", ">secret", "#" + hashOfRedis));
        for (int i = 0; i < 2; i++) {
            assertNotNull(logIn(users, "ann", "secret"));
            assertNotNull(logIn(users, "ann", "old"));
            assertNull(logIn(users, "ann", "Secret"));
            assertNull(logIn(users, "ann", ""));
            assertNull(logIn(users, "bob", "secret"));
        }
        users.edit("ann", List.of("<old"));
        assertNull(logIn(users, "ann", "old"));
        users.edit("ann", List.of("off"));
        assertNull(logIn(users, "ann", "secret"));
    }

    /// When a thousand clients reconnect at once, they must not wait for a thousand password hashes.
    @Test
    void cachesVerifiedPassword() throws Exception {
        Users users = users();
        users.edit("ann", List.of("on", ">secret"));
        byte[] right = "secret".getBytes(StandardCharsets.UTF_8);
        assertFalse(users.login("ann", right).toCompletableFuture().isDone());
        assertNotNull(logIn(users, "ann", "secret"));
        assertTrue(users.login("ann", right).toCompletableFuture().isDone());
        users.edit("bob", List.of("on", ">other"));
        assertTrue(users.login("ann", right).toCompletableFuture().isDone());
    }

    @Test
    void rejectsChangesToConfiguredUsers() throws Exception {
        users().edit("ann", List.of("on", "nopass", "+@all"));
        Users users = users(new ConfiguredUser("ann", List.of("on", ">secret", "~*", "+get")));
        assertEquals("-@all +get", Objects.requireNonNull(users.find("ann")).commandRules());
        IOException refused = assertThrows(IOException.class, () -> users.edit("ann", List.of("off")));
        assertTrue(String.valueOf(refused.getMessage()).contains("murmur.access.users"), refused::getMessage);
        assertThrows(IOException.class, () -> users.delete("ann"));
        assertNotNull(logIn(users, "ann", "secret"));
        assertNull(logIn(users, "ann", "x"));
    }

    @Test
    void rejectsChangeThatCannotBePersisted() throws Exception {
        Users users = users();
        store.isFull = true;
        assertThrows(IOException.class, () -> users.edit("ann", List.of("on")));
        assertNull(users.find("ann"));
        store.isFull = false;
        String longPattern = "~" + "a".repeat(UserTable.BYTES_MAX);
        assertThrows(IOException.class, () -> users.edit("ann", List.of(longPattern)));
        assertNull(users.find("ann"));
        assertEquals(List.of(), store.told);
    }

    @Test
    void appliesChangeAfterClockWasSetBack() throws Exception {
        Users users = users();
        users.edit("ann", List.of("+get"));
        millis.set(5);
        users.edit("ann", List.of("+set"));
        assertEquals(
                "-@all +get +set", Objects.requireNonNull(users.find("ann")).commandRules());
    }

    @Test
    void mergesUsersFromOtherNodes() throws Exception {
        Users users = users();
        Users other = TestUsers.of(List.of());
        other.edit("ann", List.of("on"));
        assertTrue(users.merge(other.table()));
        assertFalse(users.merge(other.table()));
        assertNotNull(users.find("ann"));
        assertEquals(UserTable.EMPTY, store.written);
        users.save();
        assertEquals(other.table(), store.written);
    }

    @Test
    void reportsMissingPermission() throws Exception {
        Users users = users();
        users.edit("ann", List.of("on", "~a*", "+@read", "+config|get"));
        User ann = Objects.requireNonNull(users.find("ann"));
        assertNull(users.refusal(ann, "KV.GET", "a1"));
        assertNull(users.refusal(ann, "CONFIG", "GET", "x"));
        assertEquals(
                Refusal.Reason.KEY,
                Objects.requireNonNull(users.refusal(ann, "KV.GET", "b1")).reason());
        assertEquals(
                Refusal.Reason.COMMAND,
                Objects.requireNonNull(users.refusal(ann, "INFO")).reason());
    }

    @Test
    void keepsTheOldFormUntilAllNodesSupportRights() throws Exception {
        store.supportsRights = false;
        Users users = users();
        users.edit("ann", List.of("on", ">secret"));
        assertFalse(store.written.hasRights());
        Users upgraded = TestUsers.of(List.of());
        upgraded.edit("bob", List.of("on"));
        users.merge(upgraded.table());
        users.edit("ann", List.of("+get"));
        assertInstanceOf(UserRights.class, store.written.records().get("ann"));
        assertNotNull(logIn(users, "ann", "secret"));
    }

    @Test
    void revokesAPasswordThatTwoNodesHaveAddedConcurrently() throws Exception {
        Users users = users();
        Users other = TestUsers.of(List.of());
        users.edit("ann", List.of("on", ">secret"));
        users.edit("ann", List.of("<secret"));
        other.edit("ann", List.of("on", ">secret"));
        users.merge(other.table());
        assertNull(logIn(users, "ann", "secret"));
        assertFalse(new String(users.table().encoded(), StandardCharsets.ISO_8859_1).contains("secret"));
    }

    @Test
    void removesAPasswordWithAllItsSalts() throws Exception {
        Users users = users();
        users.edit("bob", List.of(">secret"));
        String foreign = Objects.requireNonNull(users.find("bob")).passwords().getFirst();
        users.edit("ann", List.of("on", ">secret", "#" + foreign));
        assertEquals(2, Objects.requireNonNull(users.find("ann")).passwords().size());
        users.edit("ann", List.of("<secret"));
        assertNull(logIn(users, "ann", "secret"));
    }

    @Test
    void listenersSeeADeletionThatThisNodeHasMissed() throws Exception {
        Users users = users();
        users.edit("ann", List.of("on"));
        Users other = TestUsers.of(List.of());
        other.merge(users.table());
        List<Boolean> existed = new ArrayList<>();
        users.addChangeListener(() -> existed.add(users.find("ann") != null));
        other.edit("ann", List.of("reset", "on"));
        users.merge(other.table());
        other.delete("ann");
        other.edit("ann", List.of("on"));
        users.merge(other.table());
        assertEquals(List.of(true, false, true), existed);
    }

    @Test
    void doesNotClaimToHaveStoredWhatItCouldNotWrite() throws Exception {
        Users users = users();
        Users other = TestUsers.of(List.of());
        other.edit("ann", List.of("on"));
        users.merge(other.table());
        store.isFull = true;
        assertThrows(IOException.class, users::save);
        assertNotNull(users.find("ann"));
        assertEquals(UserTable.EMPTY, users.savedTable());
    }
}
