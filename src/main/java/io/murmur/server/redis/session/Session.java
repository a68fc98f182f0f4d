package io.murmur.server.redis.session;

import io.murmur.access.rules.User;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import io.murmur.messaging.monitor.MonitorReader;
import io.murmur.messaging.monitor.Monitors;
import io.murmur.messaging.pubsub.Broker;
import io.murmur.messaging.pubsub.Subscriber;
import io.murmur.messaging.pubsub.Topic;
import io.murmur.messaging.tracking.Invalidations;
import io.murmur.messaging.tracking.Reader;
import io.murmur.messaging.tracking.Tracking;
import io.murmur.messaging.tracking.TrackingOptions;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.RespVersion;
import io.murmur.server.redis.causal.CausalSession;
import io.murmur.server.redis.causal.ConnectionWrites;
import io.murmur.server.redis.cluster.MapReader;
import io.murmur.shard.SessionIndexes;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The state of one connection that its client can see or set, such as the user, the name, the protocol version, the
/// selected database and the open transaction. Command handlers get it from their `Call`.
///
/// Only the connection's event loop writes the state, but any thread may read it. The user is an exception: another
/// thread updates it when the user's definition changes.
public final class Session {

    /// The placeholder user of a connection that has not logged in. No real user can have this password hash.
    private static final User NOT_LOGGED_IN = User.parse(User.DEFAULT, "off #nobody");

    private final long id;
    private final String remoteAddress;
    private final String localAddress;
    private final long createdMillis;
    private final SessionLink link;
    private final MapReader mapReader;
    private long commandCount;
    private volatile User user = NOT_LOGGED_IN;
    private volatile @Nullable User restrictedUser = NOT_LOGGED_IN;
    private volatile @Nullable UserUsage usage;
    private boolean isClosed;
    private volatile String name = "";
    private volatile String libraryName = "";
    private volatile String libraryVersion = "";
    private volatile RespVersion protocol = RespVersion.RESP2;
    private volatile ReplyMode replyMode = ReplyMode.ON;
    private volatile boolean isNoTouch;
    private volatile String lastCommand = "NULL";
    private volatile long lastCommandMillis;
    private volatile @Nullable Transaction transaction;
    private boolean isRefusedAtExec;
    private boolean hasIdentifiedItself;
    private volatile boolean isUsedForDiscovery;
    private boolean hasAskedForMaster;
    private volatile @Nullable Subscriber subscriber;
    private volatile @Nullable Reader reader;
    private volatile @Nullable Invalidations invalidations;
    private volatile @Nullable MonitorReader monitor;
    private boolean isCachingMarked;
    private boolean isDisconnecting;
    private @Nullable Runnable disconnectHook;
    private volatile @Nullable CausalSession causalSession;

    /// Receives the stream of a linked cluster, if this connection is a link.
    private @Nullable IncomingLink incomingLink;
    private volatile ReadChoice readChoice = ReadChoice.DEFAULT;
    private @Nullable SessionIndexes staleIndexes;
    private volatile int database;
    private final ConnectionWrites writes = new ConnectionWrites();
    private final GroupOrder groupOrder = new GroupOrder(Safeguards.ALL);
    private volatile WatchedKeys watched = WatchedKeys.NONE;
    private boolean isWatchBroken;
    private final SessionBuffers buffers = new SessionBuffers();
    private volatile boolean isBlocked;
    private String unwatchableHint = "";
    private List<Key> unwatchableKeys = List.of();

    /// @param remoteAddress the client's address as `host:port`
    /// @param localAddress the server's address as `host:port`
    /// @param nowMillis the wall clock time, used only for `CLIENT LIST`
    Session(long id, String remoteAddress, String localAddress, long nowMillis, SessionLink link) {
        this.id = id;
        this.remoteAddress = remoteAddress;
        this.localAddress = localAddress;
        this.createdMillis = nowMillis;
        this.lastCommandMillis = nowMillis;
        this.link = link;
        this.mapReader = new MapReader(
                remoteAddress.substring(0, Math.max(0, remoteAddress.lastIndexOf(':'))), System.nanoTime());
    }

    /// Resets all settings, for `RESET`. The connection is logged in as the default user afterwards if that user
    /// needs no password.
    public void reset(SessionDirectory directory) {
        stopMonitor();
        switchUser(NOT_LOGGED_IN, null);
        refresh(directory);
        name = "";
        protocol = RespVersion.RESP2;
        // A `CLIENT REPLY SKIP` that came just before still applies to the reply to RESET.
        replyMode = replyMode == ReplyMode.SKIP_THIS ? ReplyMode.SKIP_THIS : ReplyMode.ON;
        isNoTouch = false;
        causalSession = null;
        readChoice = ReadChoice.DEFAULT;
        endTransaction(false);
        watch(WatchedKeys.NONE);
        database = 0;
        stopTracking();
        Subscriber current = subscriber;
        if (current != null) {
            current.reset();
        }
    }

    /// Returns whether the connection is logged in. That includes the automatic login as a default user without a
    /// password.
    public boolean hasLoggedIn() {
        return !user.equals(NOT_LOGGED_IN);
    }

    /// Returns the user. Before login, this is a placeholder that is named `default` and has no permissions.
    public User user() {
        return user;
    }

    /// Returns the user whose permissions must be checked for each command, or null if the user has no restrictions.
    public @Nullable User restrictedUser() {
        return restrictedUser;
    }

    /// Returns the resources that the user occupies on this node, or null if the user has no limits.
    public @Nullable UserUsage usage() {
        return usage;
    }

    /// Logs the connection in as `current`. Returns false if that user has reached its connection limit.
    public boolean logIn(User current, SessionDirectory directory) {
        boolean isAccepted = switchUser(current, directory.usageOf(current.name()));
        // The user may have been changed since the password was checked.
        refresh(directory);
        return isAccepted;
    }

    /// Switches to another user or to a new version of the same user. Returns false if the connection cannot be
    /// counted for that user, because the user's connection limit is reached or the connection is closed.
    private synchronized boolean switchUser(User definition, @Nullable UserUsage newUsage) {
        if (newUsage != usage) {
            if (isClosed || (newUsage != null && !newUsage.tryAddConnection())) {
                return false;
            }
            if (usage != null) {
                usage.removeConnection();
            }
            usage = newUsage;
        }
        user = definition;
        // Null lets every command skip the permission checks.
        restrictedUser =
                definition.isUnlimited() && definition.mayUseAllChannels() && newUsage == null ? null : definition;
        return true;
    }

    /// Applies the current definition of the user. Closes the connection if the user was deleted, or has lost access
    /// to `MONITOR` or to a channel that the connection uses.
    synchronized void refresh(SessionDirectory directory) {
        User definition = directory.users().find(user.name());
        if (definition == null) {
            // The user was deleted. A blank user has no permissions for the commands that are still pending.
            switchUser(User.withoutPermissions(user.name()), usage);
            link.drain();
        } else if (hasLoggedIn() || (definition.isEnabled() && definition.needsNoPassword())) {
            switchUser(definition, directory.usageOf(definition.name()));
            Subscriber current = subscriber;
            if (current != null && !definition.mayUseAllChannels()) {
                // Closes the connection unless the user may still use all subscribed topics.
                current.runIfAnyForbidden(
                        topic -> user.mayUseChannel(topic.name().bytes(), topic.kind() == Topic.Kind.PATTERN),
                        link::close);
            }
        }
        stopMonitorIfForbidden(directory);
    }

    /// Releases the session when its connection is closed. The connection stops counting towards its user's limit.
    synchronized void close() {
        switchUser(NOT_LOGGED_IN, null);
        isClosed = true;
        mapReader.close();
        stopMonitor();
        stopTracking();
        Invalidations pendingInvalidations = invalidations;
        if (pendingInvalidations != null) {
            pendingInvalidations.close();
        }
    }

    /// Sets a hook that runs once when the client closes its side, or when the server closes or drains the
    /// connection. If that has already happened, the hook runs at once. This method is called on the connection's
    /// event loop, and the hook runs there too.
    ///
    /// @param hook replaces the previous hook; null removes it
    public void setDisconnectHook(@Nullable Runnable hook) {
        disconnectHook = hook;
        if (isDisconnecting) {
            onDisconnect();
        }
    }

    /// Returns whether a hook is waiting for the client to disconnect.
    public boolean hasDisconnectHook() {
        return disconnectHook != null;
    }

    /// Runs the hook of [#setDisconnectHook]. Called when the client has closed its side, or when the server closes or
    /// drains the connection.
    public void onDisconnect() {
        isDisconnecting = true;
        interruptBlocked();
    }

    public boolean isDisconnecting() {
        return isDisconnecting;
    }

    /// Makes a blocked command end as if it had timed out.
    public void interruptBlocked() {
        Runnable hook = disconnectHook;
        disconnectHook = null;
        if (hook != null) {
            hook.run();
        }
    }

    public long id() {
        return id;
    }

    public String remoteAddress() {
        return remoteAddress;
    }

    /// Returns the client's address without the port.
    String remoteHost() {
        return remoteAddress.substring(0, remoteAddress.lastIndexOf(':'));
    }

    /// Returns whether the name of the connection or of its client library contains `part`.
    public boolean isNamedLike(String part) {
        return name.contains(part) || libraryName.contains(part);
    }

    /// Returns the name of the connection, or else of the client library. The result is empty if neither is known.
    String clientName() {
        return name.isEmpty() ? (libraryName + " " + libraryVersion).strip() : name;
    }

    public String localAddress() {
        return localAddress;
    }

    /// Returns the port to which the client is connected.
    public String localPort() {
        return localAddress.substring(localAddress.lastIndexOf(':') + 1);
    }

    public SessionLink link() {
        return link;
    }

    public String name() {
        return name;
    }

    public void setName(String value) {
        name = value;
    }

    /// Returns whether the client has sent `HELLO` or `CLIENT SETINFO`, as most maintained client libraries do.
    public boolean hasIdentifiedItself() {
        return hasIdentifiedItself;
    }

    /// Returns whether the client has used this connection to discover nodes, with `SENTINEL` or `KV.TOPOLOGY`.
    public boolean isUsedForDiscovery() {
        return isUsedForDiscovery;
    }

    public void markUsedForDiscovery() {
        isUsedForDiscovery = true;
    }

    /// Returns whether the client has asked for the Sentinel master on this connection.
    public boolean hasAskedForMaster() {
        return hasAskedForMaster;
    }

    public void markAskedForMaster() {
        hasAskedForMaster = true;
    }

    public void setLibraryName(String value) {
        hasIdentifiedItself = true;
        libraryName = value;
    }

    public void setLibraryVersion(String value) {
        libraryVersion = value;
    }

    public RespVersion protocol() {
        return protocol;
    }

    /// Sets the protocol version, for `HELLO`.
    public void setProtocol(RespVersion version) {
        hasIdentifiedItself = true;
        protocol = version;
    }

    public ReplyMode replyMode() {
        return replyMode;
    }

    public void setReplyMode(ReplyMode mode) {
        replyMode = mode;
    }

    /// Returns whether `CLIENT NO-TOUCH` is on, so that reads do not protect keys from eviction.
    public boolean isNoTouch() {
        return isNoTouch;
    }

    public void setNoTouch(boolean isOn) {
        isNoTouch = isOn;
    }

    /// Returns the number of the selected database.
    public int database() {
        return database;
    }

    public void select(int newDatabase) {
        database = newDatabase;
    }

    /// Returns the open transaction, or null if there is none.
    public @Nullable Transaction transaction() {
        return transaction;
    }

    public void beginTransaction() {
        transaction = new Transaction(database);
    }

    /// Ends the open transaction, if there is one.
    ///
    /// @param rejectedByExec whether the transaction ends because `EXEC` rejected it
    public void endTransaction(boolean rejectedByExec) {
        transaction = null;
        isRefusedAtExec = rejectedByExec;
    }

    /// Returns whether the last transaction was rejected by `EXEC`.
    public boolean wasRefusedAtExec() {
        return isRefusedAtExec;
    }

    /// Adds a command to the open transaction, to be executed at `EXEC`, and returns `QUEUED`.
    ///
    /// @param group the group of the command's keys; null if it has no keys
    public Reply queue(Transaction.Queued command, @Nullable GroupId group) {
        Transaction openTransaction = transaction;
        if (openTransaction != null) {
            openTransaction.add(command, group);
        }
        return Replies.QUEUED;
    }

    /// Returns the reply for a command that is rejected with `error`. An open transaction stores the error for
    /// `EXEC`, and the reply may then be `QUEUED` (see [Transaction]).
    public Reply refuse(Reply error) {
        Transaction openTransaction = transaction;
        if (openTransaction == null || !(error instanceof Reply.Failure failure)) {
            return error;
        }
        openTransaction.refuse(failure);
        return Transaction.isReportedImmediately(failure) ? failure : Replies.QUEUED;
    }

    /// Returns what this node knows about the client's slot map.
    public MapReader mapReader() {
        return mapReader;
    }

    /// Returns the number of commands that the connection has started.
    public long commandCount() {
        return commandCount;
    }

    /// Returns the object that orders this connection's commands on keys of `raft` and `paxos` namespaces.
    public GroupOrder groupOrder() {
        return groupOrder;
    }

    /// Records that `WATCH` or the open transaction uses a key without a leader, so that `EXEC` can name the key's
    /// namespace in its error.
    ///
    /// @param namespaceHint the text that names the namespace
    public void recordLeaderlessKey(String namespaceHint) {
        Transaction openTransaction = transaction;
        if (openTransaction != null) {
            openTransaction.recordLeaderlessKey(namespaceHint);
        } else if (!watched().equals(WatchedKeys.UNWATCHABLE)) {
            unwatchableHint = " " + namespaceHint;
        }
    }

    /// Returns the text that names the namespace of a watched key without a leader. It is appended to error
    /// messages.
    public String unwatchableHint() {
        return unwatchableHint;
    }

    /// Makes the next `EXEC` fail, because these keys cannot be watched.
    ///
    /// @param samples a few of the keys, which decide what the operator is advised to change
    public void refuseWatch(List<Key> samples) {
        unwatchableKeys = List.copyOf(samples);
        watch(WatchedKeys.UNWATCHABLE);
    }

    /// Returns the keys of the last call of [#refuseWatch].
    public List<Key> unwatchableKeys() {
        return unwatchableKeys;
    }

    /// Returns the watched keys, which must not change before `EXEC`.
    public WatchedKeys watched() {
        return watched;
    }

    public void watch(WatchedKeys keys) {
        watched = keys;
        isWatchBroken &= !keys.equals(WatchedKeys.NONE);
    }

    /// Makes the next `EXEC` reply with nil if any key is watched, as if that key had changed.
    public void breakWatch() {
        if (!watched.equals(WatchedKeys.NONE) && !watched.equals(WatchedKeys.UNWATCHABLE)) {
            watched = WatchedKeys.NONE;
            isWatchBroken = true;
        }
    }

    public boolean isWatchBroken() {
        return isWatchBroken;
    }

    /// Returns the causal session, which holds the events that this client has seen. Returns null unless the client
    /// has started one.
    public @Nullable CausalSession causalSession() {
        return causalSession;
    }

    /// Starts a causal session, or ends it if `session` is null.
    public void setCausalSession(@Nullable CausalSession session) {
        causalSession = session;
    }

    /// Returns the log indexes of this connection's local session, or null if it has no such session.
    public @Nullable SessionIndexes localIndexes() {
        CausalSession session = causalSession;
        return session == null ? null : session.localIndexes();
    }

    /// Returns the log indexes that this connection's stale reads have seen outside a local session.
    public SessionIndexes staleIndexes() {
        if (staleIndexes == null) {
            staleIndexes = new SessionIndexes();
        }
        return staleIndexes;
    }

    /// Sends the local session's next read of each Raft group to the leader. A command calls this if it changes
    /// groups whose replies do not pass the session.
    public void requireLeaders() {
        SessionIndexes indexes = localIndexes();
        if (indexes != null) {
            indexes.requireLeaders();
        }
    }

    /// Returns whether the client has asked for stale reads without a bound, which work on a node that is cut off.
    public boolean usesStaleReads() {
        ReadChoice choice = readChoice;
        return choice.kind() == ReadChoice.Kind.STALE && choice.maxAgeMillis() == 0;
    }

    public ReadChoice readChoice() {
        return readChoice;
    }

    public void setReadChoice(ReadChoice choice) {
        readChoice = choice;
    }

    /// Returns the record of this connection's leaderless writes, for `WAIT`.
    public ConnectionWrites writes() {
        return writes;
    }

    /// Returns the subscriptions of this connection, or null if it has never had any.
    public @Nullable Subscriber subscriber() {
        return subscriber;
    }

    /// Returns the subscriptions of this connection. The first call registers the connection with `broker`.
    public Subscriber getOrCreateSubscriber(Broker broker) {
        Subscriber current = subscriber;
        if (current == null) {
            current = broker.subscriber(link.outlet());
            subscriber = current;
        }
        return current;
    }

    /// Returns the unread lines of `MONITOR`, or null if the connection does not monitor.
    public @Nullable MonitorReader monitor() {
        return monitor;
    }

    /// Begins to collect the lines of `MONITOR`.
    public synchronized void startMonitor(Monitors monitors, boolean showsAllNodes, SessionDirectory directory) {
        if (!isClosed) {
            monitor = monitors.add(showsAllNodes, link::wake);
            // The user may have been changed since the permission was checked.
            stopMonitorIfForbidden(directory);
        }
    }

    private void stopMonitorIfForbidden(SessionDirectory directory) {
        if (monitor != null && directory.users().refusal(user, "MONITOR") != null) {
            stopMonitor();
            link.drain();
        }
    }

    private synchronized void stopMonitor() {
        MonitorReader current = monitor;
        monitor = null;
        if (current != null) {
            current.stop();
        }
    }

    /// Returns the state of `CLIENT TRACKING`, or null while tracking is off.
    public @Nullable Reader reader() {
        return reader;
    }

    /// Turns tracking on, or changes its options.
    ///
    /// @param target the session that receives the invalidations
    public void track(Tracking tracking, TrackingOptions options, Session target) {
        var outlet = new Reader.Outlet(
                getOrCreateInvalidations(tracking),
                target.getOrCreateInvalidations(tracking),
                name -> user.mayRead(name.bytes()),
                isNamedLike("Lettuce"));
        if (!isClosed) {
            reader = tracking.start(reader, options, outlet);
        }
    }

    public void stopTracking() {
        Reader current = reader;
        reader = null;
        isCachingMarked = false;
        if (current != null) {
            current.stop();
        }
    }

    /// Returns whether `CLIENT CACHING` applies to the next command.
    public boolean isCachingMarked() {
        return isCachingMarked;
    }

    public void markCaching(boolean isMarked) {
        isCachingMarked = isMarked;
    }

    /// Returns the invalidations that wait to be written to this connection. Returns null if the connection has never
    /// used tracking and has never been the target of a redirect.
    public @Nullable Invalidations invalidations() {
        return invalidations;
    }

    private synchronized Invalidations getOrCreateInvalidations(Tracking tracking) {
        Invalidations current = invalidations;
        if (current == null) {
            current = tracking.invalidations(link::wake);
            invalidations = current;
        }
        if (isClosed) {
            current.close();
        }
        return current;
    }

    /// Returns the id of the connection that receives this connection's invalidations. The result is 0 without a
    /// redirect, and -1 if tracking is off.
    public long redirectTargetId() {
        Reader current = reader;
        return current == null ? -1 : current.options().redirect();
    }

    private String trackingFlags() {
        Reader current = reader;
        return current == null
                ? ""
                : "t" + (current.isRedirectBroken() ? "R" : "")
                        + (current.options().mode() == TrackingOptions.Mode.BCAST ? "B" : "");
    }

    public boolean isSubscribed() {
        Subscriber current = subscriber;
        return current != null && current.isSubscribed();
    }

    /// Returns whether the connection accepts only the commands for subscribers.
    public boolean isInSubscriberMode() {
        return isSubscribed() && protocol == RespVersion.RESP2;
    }

    private int subscriptions(Topic.Kind kind) {
        Subscriber current = subscriber;
        return current == null ? 0 : current.count(kind);
    }

    /// Records the last command, for `CLIENT LIST`.
    public void recordCommand(String shownName, long nowMillis) {
        commandCount++;
        // Reading first avoids volatile writes for most commands of a pipeline.
        if (!Objects.equals(lastCommand, shownName)) {
            lastCommand = shownName;
        }
        if (lastCommandMillis != nowMillis) {
            lastCommandMillis = nowMillis;
        }
    }

    /// Marks the connection as blocked: its command waits for something that may never happen, like `BLPOP` on an
    /// empty list. A blocked command is the only pending command of its connection. May be called from any thread,
    /// before the command gets its reply.
    public void block() {
        isBlocked = true;
    }

    /// Clears the blocked state. Called whenever a command gets its reply.
    ///
    /// @return whether the command had been blocked
    public boolean unblock() {
        boolean wasBlocked = isBlocked;
        if (wasBlocked) {
            isBlocked = false;
        }
        return wasBlocked;
    }

    boolean isBlocked() {
        return isBlocked;
    }

    public SessionBuffers buffers() {
        return buffers;
    }

    /// Returns this connection's line of `CLIENT LIST`, without the line ending. Java does not expose file
    /// descriptors, so `fd` is -1.
    public String describe(long nowMillis) {
        Transaction openTransaction = transaction;
        String flags = (monitor == null ? "" : "O")
                + (isSubscribed() ? "P" : "")
                + (openTransaction == null ? "" : "x")
                + (isBlocked ? "b" : "")
                + trackingFlags()
                + (isNoTouch ? "T" : "");
        return "id=" + id + " addr=" + remoteAddress + " laddr=" + localAddress + " fd=-1 name=" + name + " age="
                + ageSeconds(nowMillis) + " idle=" + (nowMillis - lastCommandMillis) / 1000
                + " flags=" + (flags.isEmpty() ? "N" : flags) + " db=" + database + " sub="
                + subscriptions(Topic.Kind.CHANNEL) + " psub=" + subscriptions(Topic.Kind.PATTERN) + " ssub="
                + subscriptions(Topic.Kind.SHARD_CHANNEL) + " multi="
                + (openTransaction == null ? -1 : openTransaction.queuedCount()) + " watch="
                + watched.keys().size() + " " + buffers.describe() + " cmd=" + lastCommand
                + " user=" + user.name() + " redir=" + redirectTargetId() + " resp=" + protocol.number() + " lib-name="
                + libraryName
                + " lib-ver=" + libraryVersion;
    }

    /// Returns the whole seconds since the connection was opened.
    public long ageSeconds(long nowMillis) {
        return (nowMillis - createdMillis) / 1000;
    }

    /// Checks the name of a connection or client library. Returns the error message, or null if the name is valid. An
    /// invalid name would break the format of `CLIENT LIST`.
    ///
    /// @param subject the subject of the error message
    public static @Nullable String validateName(String text, String subject) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < '!' || text.charAt(i) > '~') {
                return subject + " cannot contain spaces, newlines or special characters.";
            }
        }
        return text.length() > 256 ? subject + " cannot be longer than 256 characters." : null;
    }

    /// Returns the receiver of this connection's stream of link messages, which the first call opens.
    public IncomingLink incomingLink(Supplier<IncomingLink> opener) {
        if (incomingLink == null) {
            incomingLink = opener.get();
        }
        return incomingLink;
    }
}
