package io.murmur.access;

import io.murmur.access.rules.Refusal;
import io.murmur.access.rules.RightsEditor;
import io.murmur.access.rules.User;
import io.murmur.access.rules.UserEditor;
import io.murmur.access.rules.UserRecord;
import io.murmur.access.rules.UserTable;
import io.murmur.access.rules.WholeUser;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.CommandTable;
import io.murmur.resp.Request;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The users of this node. Servers call this class to authenticate clients, to check permissions and to change users.
/// Thread-safe.
///
/// Users come from the configuration and from the [UserTable] that all nodes share. A configured user overrides a
/// shared user of the same name, and commands cannot change it. If neither source defines [User#DEFAULT], that user
/// may do everything without a password, as in Redis.
public final class Users {

    private static final Logger LOG = LoggerFactory.getLogger(Users.class);
    private static final int QUEUED_TASKS_MAX = 500;
    private static final long IDLE_SECONDS = 10;
    private static final User OPEN_DEFAULT = User.parse(User.DEFAULT, User.OPEN_RULES);

    /// An immutable view of the users: the shared table, and the effective users, which include the configured
    /// ones.
    private record State(UserTable table, SortedMap<String, User> byName) {}

    private final CommandTable commands = KnownCommands.TABLE;
    private final Passwords passwords = new Passwords();
    private final Audit audit;
    private final SortedMap<String, User> configuredUsers = new TreeMap<>();
    private final SortedMap<String, UserLimits> limits = new TreeMap<>();
    private final UserStore store;
    private final NodeId self;
    private final InstantSource clock;
    private final List<Runnable> changeListeners = new CopyOnWriteArrayList<>();
    /// Held while the table is written to disk, so that an older one never replaces a newer one.
    private final Object writeLock = new Object();

    private final ThreadPoolExecutor worker = new ThreadPoolExecutor(
            1, 1, IDLE_SECONDS, TimeUnit.SECONDS, new ArrayBlockingQueue<>(QUEUED_TASKS_MAX), task -> {
                Thread thread = new Thread(task, "access");
                thread.setDaemon(true);
                return thread;
            });

    private volatile State state;
    private volatile UserTable savedTable;

    /// @throws IOException if the store cannot be read
    public Users(Collection<ConfiguredUser> configuredUsers, UserStore store, NodeId self, InstantSource clock)
            throws IOException {
        for (ConfiguredUser user : configuredUsers) {
            UserEditor editor = new UserEditor(User.withoutPermissions(user.name()), commands);
            String prefix = passwords.newPrefix();
            user.rules().forEach(rule -> applyRule(editor, rule, prefix));
            this.configuredUsers.put(user.name(), editor.build());
            limits.put(user.name(), user.limits());
        }
        this.store = store;
        this.self = self;
        this.clock = clock;
        this.audit = new Audit(clock);
        this.savedTable = store.read();
        this.state = buildState(savedTable);
        worker.allowCoreThreadTimeOut(true);
    }

    /// Warms up password hashing with a dummy check, if any user has a password. The first check in a new JVM takes
    /// up to two seconds, and clients should not have to wait for it.
    public void warmUp() {
        if (all().stream().anyMatch(user -> !user.passwords().isEmpty())) {
            passwords.findMatch(List.of(), Passwords.sha256(new byte[0]));
        }
    }

    /// Applies a rule of `ACL SETUSER`, and returns it with salted hashes in place of its password.
    private static List<String> applyRule(UserEditor editor, String word, String prefix) {
        List<String> rules = Passwords.replacePasswordWithHash(word, editor.passwords(), prefix);
        rules.forEach(editor::apply);
        return rules;
    }

    private State buildState(UserTable table) {
        // Later entries override earlier ones: the built-in default, then shared users, then configured users.
        SortedMap<String, User> byName = new TreeMap<>();
        byName.put(User.DEFAULT, OPEN_DEFAULT);
        table.records().forEach((name, change) -> {
            String text = change.text();
            if (text != null) {
                byName.put(name, parseUser(name, text));
            }
        });
        byName.putAll(configuredUsers);
        return new State(table, Collections.unmodifiableSortedMap(byName));
    }

    private static User parseUser(String name, String text) {
        try {
            return User.parse(name, text);
        } catch (MalformedBytes unknown) {
            LOG.error("The user {} has no permissions on this node: {}", name, unknown.getMessage());
            return User.withoutPermissions(name);
        }
    }

    public CommandTable commands() {
        return commands;
    }

    public @Nullable User find(String name) {
        return state.byName().get(name);
    }

    /// Returns how a log may name a user. A name that no user has may be a password that was typed in its place.
    public String nameForLog(String name) {
        return find(name) == null ? "(unknown user)" : name;
    }

    /// Returns all users, sorted by name.
    public List<User> all() {
        return new ArrayList<>(state.byName().values());
    }

    /// Returns the resource limits of a user on this node.
    public UserLimits limitsOf(String name) {
        return limits.getOrDefault(name, UserLimits.NONE);
    }

    public boolean isConfigured(String name) {
        return configuredUsers.containsKey(name);
    }

    /// Authenticates a user. A password that is not cached is checked on the worker thread.
    ///
    /// @return the user, or null if the name or the password is wrong or the user is disabled. Fails with
    ///     [RejectedExecutionException] if too many passwords wait to be checked
    public CompletionStage<@Nullable User> login(String name, byte[] password) {
        String sha256 = Passwords.sha256(password);
        User user = find(name);
        if (user != null
                && user.isEnabled()
                && (user.needsNoPassword() || passwords.isCachedMatch(user.passwords(), sha256))) {
            return CompletableFuture.completedFuture(user);
        }
        return runOnWorker(() -> {
            User currentUser = find(name);
            // An unknown or disabled user is hashed too, so that the time does not reveal which users exist.
            List<String> hashes = currentUser != null && currentUser.isEnabled() ? currentUser.passwords() : List.of();
            // Check the cache again: another client may have sent the same password while this task was queued.
            return passwords.isCachedMatch(hashes, sha256) || passwords.findMatch(hashes, sha256) != null
                    ? currentUser
                    : null;
        });
    }

    /// Runs slow `work` on the worker thread, which checks passwords and changes users. The result fails with
    /// [RejectedExecutionException] if that thread's queue is full.
    public <T extends @Nullable Object> CompletionStage<T> runOnWorker(Supplier<T> work) {
        try {
            return CompletableFuture.supplyAsync(work, worker);
        } catch (RejectedExecutionException full) {
            return CompletableFuture.failedFuture(new RejectedExecutionException(
                    "too many password checks are pending; not executed, try again a little later", full));
        }
    }

    /// Returns why a user may not execute a command, or null if the command is allowed.
    ///
    /// @param words the command and its arguments, such as `KV.GET` and a key
    public @Nullable Refusal refusal(User user, String... words) {
        return refusal(user, Request.of(words));
    }

    /// Returns why a user may not execute a command on a key, or null if the command is allowed.
    public @Nullable Refusal refusal(User user, String command, Key key) {
        return refusal(user, Request.ofBytes(command.getBytes(StandardCharsets.UTF_8), key.name()));
    }

    private @Nullable Refusal refusal(User user, Request request) {
        CommandFacts subcommand = commands.findSubcommand(request);
        CommandFacts facts = subcommand == null ? commands.find(request.text(0)) : subcommand;
        return user.refusal(Objects.requireNonNull(facts, request.text(0)), request);
    }

    /// Creates or changes a user on all nodes, with the rules of `ACL SETUSER`. Returns after this node has persisted
    /// the change. Hashing takes milliseconds for each password.
    ///
    /// @return a stage that completes when the change may be acknowledged
    /// @throws MalformedBytes if a rule is invalid. Nothing has changed in that case
    /// @throws IOException if the change cannot be persisted or the table is full. Nothing has changed in that case
    public CompletionStage<Void> edit(String name, List<String> words) throws IOException {
        State known = state;
        User original = known.byName().getOrDefault(name, User.withoutPermissions(name));
        UserEditor editor = new UserEditor(original, commands);
        String prefix = Passwords.prefixFor(original.passwords(), store.clusterId() + " " + name);
        List<String> rules = new ArrayList<>();
        words.forEach(word -> rules.addAll(applyRule(editor, word, prefix)));
        UserRecord record = known.table().records().get(name);
        // A table with rights proves that all members support them, even if this node has not heard from each.
        return change(
                name,
                store.supportsRights() || known.table().hasRights()
                        ? RightsEditor.edit(name, record, rules, clock.millis(), Safeguards.ALL)
                        : WholeUser.replacing(record, editor.build().text(), clock.millis(), self));
    }

    /// Deletes a user on all nodes. The result and the failures are as for [#edit].
    public CompletionStage<Void> delete(String name) throws IOException {
        return change(name, WholeUser.replacing(table().records().get(name), null, clock.millis(), self));
    }

    private CompletionStage<Void> change(String name, UserRecord change) throws IOException {
        if (isConfigured(name)) {
            throw new IOException(
                    "the user " + name + " is defined in murmur.access.users of this node's configuration,"
                            + " which commands do not change");
        }
        store.checkChangeAllowed();
        synchronized (writeLock) {
            UserTable newTable = table().withChange(name, change);
            if (change.text() != null && newTable.definitionBytes() > UserTable.BYTES_MAX) {
                throw new IOException("the definitions of all users together exceed " + UserTable.BYTES_MAX / 1024
                        + " KiB: use fewer or shorter rules, or put users into the configuration");
            }
            write(newTable);
            merge(newTable);
        }
        return store.onChanged();
    }

    /// Returns the users that commands have set on any node.
    public UserTable table() {
        return state.table();
    }

    /// Returns the part of [#table] that is on this node's disk.
    public UserTable savedTable() {
        return savedTable;
    }

    /// Merges a table from another node into this node's table. Does not write to disk, so call [#save] afterwards.
    ///
    /// @return whether `other` had a new change
    public boolean merge(UserTable other) {
        // The list of listeners also serves as the lock for replacing the state.
        synchronized (changeListeners) {
            UserTable merged = table().merge(other);
            if (merged.equals(table())) {
                return false;
            }
            State next = buildState(merged);
            announceMissedDeletions(next);
            state = next;
            passwords.retainCached(
                    all().stream().flatMap(user -> user.passwords().stream()).toList());
        }
        changeListeners.forEach(Runnable::run);
        return true;
    }

    /// Shows the listeners a state without the users that were deleted and created again on another node. Otherwise
    /// the connections of a deleted user would stay open, with the rights of the new one.
    private void announceMissedDeletions(State next) {
        SortedMap<String, User> remaining = new TreeMap<>(state.byName());
        table().records().forEach((name, record) -> {
            if (!isConfigured(name)
                    && next.byName().containsKey(name)
                    && next.table().records().getOrDefault(name, record).hasDeletionOf(record)) {
                remaining.remove(name);
            }
        });
        if (remaining.size() < state.byName().size()) {
            state = new State(table(), remaining);
            changeListeners.forEach(Runnable::run);
        }
    }

    /// Persists the current table, including the changes from [#merge].
    public void save() throws IOException {
        synchronized (writeLock) {
            write(table());
        }
    }

    private void write(UserTable table) throws IOException {
        store.write(table);
        savedTable = table;
    }

    /// Returns the audit log, to which all servers report denials.
    public Audit audit() {
        return audit;
    }

    /// Calls `action` after each change, on the thread that made it.
    public void addChangeListener(Runnable action) {
        changeListeners.add(action);
    }
}
