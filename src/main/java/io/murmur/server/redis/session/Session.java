package io.murmur.server.redis.session;

import io.murmur.access.rules.User;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.pubsub.Broker;
import io.murmur.pubsub.Subscriber;
import io.murmur.pubsub.Topic;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.RespVersion;
import io.murmur.server.redis.causal.CausalSession;
import io.murmur.server.redis.causal.ConnectionWrites;
import io.murmur.server.redis.cluster.MapReader;
import io.murmur.tracking.Invalidations;
import io.murmur.tracking.Reader;
import io.murmur.tracking.Tracking;
import io.murmur.tracking.TrackingOptions;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The state of one connection that its client can see or set, such as the user, the name, the protocol version, the
/// selected database and the open transaction. Command handlers get it from their `Call`.
///
/// Only the connection's event loop writes the state, but any thread may read it. The user is an exception: another
/// thread updates it when the user's definition changes.
public final class Session {

    /// The placeholder user of a connection that has not logged in. No real user can have this password hash.
    private static final User NOT_LOGGED_IN = User.of(User.DEFAULT, "off #nobody");

    private final long id;
    private final String remote;
    private final String local;
    private final long createdMillis;
    private final SessionLink link;
    private final MapReader mapReader;
    private long commands;
    private volatile User user = NOT_LOGGED_IN;
    private volatile @Nullable User restrictedUser = NOT_LOGGED_IN;
    private volatile @Nullable UserUsage usage;
    private boolean isClosed;
    private volatile String name = "";
    private volatile String libraryName = "";
    private volatile String libraryVersion = "";
    private volatile RespVersion protocol = RespVersion.RESP2;
    private volatile ReplyMode replyMode = ReplyMode.ON;
    private volatile String lastCommand = "NULL";
    private volatile long lastMillis;
    private volatile @Nullable Transaction transaction;
    private boolean isRefusedAtExec;
    private boolean isIntroduced;
    private volatile boolean findsNodes;
    private volatile @Nullable Subscriber subscriber;
    private volatile @Nullable Reader reader;
    private volatile @Nullable Invalidations invalidations;
    private boolean isCachingMarked;
    private boolean isLeaving;
    private @Nullable Runnable leavingHook;
    private volatile @Nullable CausalSession causal;
    private volatile int database;
    private final ConnectionWrites writes = new ConnectionWrites();
    private final GroupOrder order = new GroupOrder();
    private volatile WatchedKeys watched = WatchedKeys.NONE;
    private final SessionBuffers buffers = new SessionBuffers();
    private volatile boolean isBlocked;
    private String unwatchableHint = "";

    /// @param remote the client's address as `host:port`
    /// @param local the server's address as `host:port`
    /// @param nowMillis the wall clock time, used only for `CLIENT LIST`
    Session(long id, String remote, String local, long nowMillis, SessionLink link) {
        this.id = id;
        this.remote = remote;
        this.local = local;
        this.createdMillis = nowMillis;
        this.lastMillis = nowMillis;
        this.link = link;
        this.mapReader = new MapReader(remote.substring(0, Math.max(0, remote.lastIndexOf(':'))), System.nanoTime());
    }

    /// Resets all settings, for `RESET`. The connection is logged in as the default user afterwards if that user
    /// needs no password.
    public void reset(SessionDirectory directory) {
        switchUser(NOT_LOGGED_IN, null);
        refresh(directory);
        name = "";
        protocol = RespVersion.RESP2;
        // A `CLIENT REPLY SKIP` that came just before still applies to the reply to RESET.
        replyMode = replyMode == ReplyMode.SKIP_THIS ? ReplyMode.SKIP_THIS : ReplyMode.ON;
        causal = null;
        endTransaction(false);
        watch(WatchedKeys.NONE);
        database = 0;
        stopTracking();
        Subscriber known = subscriber;
        if (known != null) {
            known.reset();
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

    /// Logs the connection in as `known`. Returns false if that user has reached its connection limit.
    public boolean logIn(User known, SessionDirectory directory) {
        boolean isAccepted = switchUser(known, directory.usageOf(known.name()));
        // The user may have been changed since the password was checked.
        refresh(directory);
        return isAccepted;
    }

    /// Switches to another user or to a new version of the same user. Returns false if the connection cannot be
    /// counted for that user, because the user's connection limit is reached or the connection is closed.
    private synchronized boolean switchUser(User now, @Nullable UserUsage newUsage) {
        if (newUsage != usage) {
            if (isClosed || (newUsage != null && !newUsage.tryAddConnection())) {
                return false;
            }
            if (usage != null) {
                usage.removeConnection();
            }
            usage = newUsage;
        }
        user = now;
        // Null lets every command skip the permission checks.
        restrictedUser = now.isUnlimited() && now.mayUseAllChannels() && newUsage == null ? null : now;
        return true;
    }

    /// Applies the current definition of the user. Closes the connection if the user was deleted, or has lost access
    /// to a channel that the connection subscribes to.
    synchronized void refresh(SessionDirectory directory) {
        User now = directory.users().find(user.name());
        if (now == null) {
            // The user was deleted. A blank user has no permissions for the commands that are still pending.
            switchUser(User.blank(user.name()), usage);
            link.drain();
        } else if (hasLoggedIn() || (now.isOn() && now.needsNoPassword())) {
            switchUser(now, directory.usageOf(now.name()));
            Subscriber known = subscriber;
            if (known != null && !now.mayUseAllChannels()) {
                // Closes the connection unless the user may still use all subscribed topics.
                known.unlessAll(
                        topic -> user.mayUseChannel(topic.name().bytes(), topic.kind() == Topic.Kind.PATTERN),
                        link::close);
            }
        }
    }

    /// Releases the session when its connection is closed. The connection stops counting towards its user's limit.
    synchronized void close() {
        switchUser(NOT_LOGGED_IN, null);
        isClosed = true;
        mapReader.close();
        stopTracking();
        Invalidations waiting = invalidations;
        if (waiting != null) {
            waiting.close();
        }
    }

    /// Sets a hook that runs once when the client closes its side, or when the server closes or drains the
    /// connection. If that has already happened, the hook runs at once. This method is called on the connection's
    /// event loop, and the hook runs there too.
    ///
    /// @param hook replaces the previous hook; null removes it
    public void whenLeaving(@Nullable Runnable hook) {
        leavingHook = hook;
        if (isLeaving) {
            leave();
        }
    }

    /// Returns whether a hook is waiting for the client to disconnect.
    public boolean hasLeavingHook() {
        return leavingHook != null;
    }

    /// Runs the hook of [#whenLeaving]. Called when the client has closed its side, or when the server closes or
    /// drains the connection.
    public void leave() {
        isLeaving = true;
        Runnable hook = leavingHook;
        leavingHook = null;
        if (hook != null) {
            hook.run();
        }
    }

    public long id() {
        return id;
    }

    public String remote() {
        return remote;
    }

    /// Returns the client's address without the port.
    String remoteHost() {
        return remote.substring(0, remote.lastIndexOf(':'));
    }

    /// Returns whether the name of the connection or of its client library contains `part`.
    public boolean isNamedLike(String part) {
        return name.contains(part) || libraryName.contains(part);
    }

    /// Returns the name of the connection, or else of the client library. The result is empty if neither is known.
    String clientName() {
        return name.isEmpty() ? (libraryName + " " + libraryVersion).strip() : name;
    }

    public String local() {
        return local;
    }

    /// Returns the port to which the client is connected.
    public String localPort() {
        return local.substring(local.lastIndexOf(':') + 1);
    }

    public SessionLink link() {
        return link;
    }

    public String name() {
        return name;
    }

    public void rename(String to) {
        name = to;
    }

    /// Returns whether the client has sent `HELLO` or `CLIENT SETINFO`, as most maintained client libraries do.
    public boolean isIntroduced() {
        return isIntroduced;
    }

    /// Returns whether the client has used this connection to discover nodes, with `SENTINEL` or `KV.TOPOLOGY`.
    public boolean findsNodes() {
        return findsNodes;
    }

    public void noteFindsNodes() {
        findsNodes = true;
    }

    public void setLibraryName(String to) {
        isIntroduced = true;
        libraryName = to;
    }

    public void setLibraryVersion(String to) {
        libraryVersion = to;
    }

    public RespVersion protocol() {
        return protocol;
    }

    /// Sets the protocol version, for `HELLO`.
    public void setProtocol(RespVersion in) {
        isIntroduced = true;
        protocol = in;
    }

    public ReplyMode replyMode() {
        return replyMode;
    }

    public void setReplyMode(ReplyMode mode) {
        replyMode = mode;
    }

    /// Returns the number of the selected database.
    public int database() {
        return database;
    }

    public void select(int chosen) {
        database = chosen;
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
    /// @param atExec whether the transaction ends because `EXEC` rejected it
    public void endTransaction(boolean atExec) {
        transaction = null;
        isRefusedAtExec = atExec;
    }

    /// Returns whether the last transaction was rejected by `EXEC`.
    public boolean wasRefusedAtExec() {
        return isRefusedAtExec;
    }

    /// Counts a command that cannot be part of a transaction, and returns `QUEUED`. `EXEC` will reject the open
    /// transaction because of this command.
    public Reply queue(@Nullable CommandFacts facts) {
        Transaction open = transaction;
        if (open != null && facts != null && !facts.keys().hasAny()) {
            open.addUnsupported(facts.name());
        } else if (open != null) {
            open.add();
        }
        return Replies.QUEUED;
    }

    /// Adds a command to the open transaction, to be executed at `EXEC`, and returns `QUEUED`.
    ///
    /// @param group the group of the command's keys; null if it has no keys
    public Reply queue(Transaction.Queued command, @Nullable GroupId group) {
        Transaction open = transaction;
        if (open != null) {
            open.add(command, group);
        }
        return Replies.QUEUED;
    }

    /// Returns the reply for a command that is rejected with `error`. An open transaction stores the error for
    /// `EXEC`, and the reply may then be `QUEUED` (see [Transaction]).
    public Reply refuse(Reply error) {
        Transaction open = transaction;
        if (open == null || !(error instanceof Reply.Failure failure)) {
            return error;
        }
        open.refuse(failure);
        return Transaction.isReportedAtOnce(failure) ? failure : Replies.QUEUED;
    }

    /// Returns what this node knows about the client's slot map.
    public MapReader mapReader() {
        return mapReader;
    }

    /// Returns the number of commands that the connection has started.
    public long commands() {
        return commands;
    }

    /// Returns the object that orders this connection's commands on keys of `raft` and `paxos` namespaces.
    public GroupOrder order() {
        return order;
    }

    /// Records that `WATCH` or the open transaction uses a key without a leader, so that `EXEC` can name the key's
    /// namespace in its error.
    ///
    /// @param namespaceHint the text that names the namespace
    public void noteLeaderless(String namespaceHint) {
        Transaction open = transaction;
        if (open != null) {
            open.noteLeaderless(namespaceHint);
        } else {
            unwatchableHint = " " + namespaceHint;
        }
    }

    /// Returns the text that names the namespace of the last watched key without a leader. It is appended to error
    /// messages.
    public String unwatchableHint() {
        return unwatchableHint;
    }

    /// Returns the watched keys, which must not change before `EXEC`.
    public WatchedKeys watched() {
        return watched;
    }

    public void watch(WatchedKeys keys) {
        watched = keys;
    }

    /// Returns the causal session, which holds the events that this client has seen. Returns null unless the client
    /// has started one.
    public @Nullable CausalSession causal() {
        return causal;
    }

    /// Starts a causal session, or ends it if `session` is null.
    public void setCausalSession(@Nullable CausalSession session) {
        causal = session;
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
    public Subscriber subscriberAt(Broker broker) {
        Subscriber known = subscriber;
        if (known == null) {
            known = broker.subscriber(link.outlet());
            subscriber = known;
        }
        return known;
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
                invalidationsAt(tracking),
                target.invalidationsAt(tracking),
                name -> user.mayRead(name.bytes()),
                isNamedLike("Lettuce"));
        if (!isClosed) {
            reader = tracking.start(reader, options, outlet);
        }
    }

    public void stopTracking() {
        Reader known = reader;
        reader = null;
        isCachingMarked = false;
        if (known != null) {
            known.stop();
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

    private synchronized Invalidations invalidationsAt(Tracking tracking) {
        Invalidations known = invalidations;
        if (known == null) {
            known = tracking.invalidations(link::wake);
            invalidations = known;
        }
        if (isClosed) {
            known.close();
        }
        return known;
    }

    /// Returns the id of the connection that receives this connection's invalidations. The result is 0 without a
    /// redirect, and -1 if tracking is off.
    public long redirect() {
        Reader known = reader;
        return known == null ? -1 : known.options().redirect();
    }

    private String trackingFlags() {
        Reader known = reader;
        return known == null
                ? ""
                : "t" + (known.isRedirectBroken() ? "R" : "")
                        + (known.options().mode() == TrackingOptions.Mode.BCAST ? "B" : "");
    }

    public boolean isSubscribed() {
        Subscriber known = subscriber;
        return known != null && known.isSubscribed();
    }

    /// Returns whether the connection accepts only the commands for subscribers.
    public boolean isInSubscriberMode() {
        return isSubscribed() && protocol == RespVersion.RESP2;
    }

    private int subscriptions(Topic.Kind kind) {
        Subscriber known = subscriber;
        return known == null ? 0 : known.count(kind);
    }

    /// Records the last command, for `CLIENT LIST`.
    public void recordCommand(String shownName, long nowMillis) {
        commands++;
        // Reading first avoids a volatile write when the client repeats a command.
        if (!Objects.equals(lastCommand, shownName)) {
            lastCommand = shownName;
        }
        lastMillis = nowMillis;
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
        Transaction open = transaction;
        String flags =
                (isSubscribed() ? "P" : "") + (open == null ? "" : "x") + (isBlocked ? "b" : "") + trackingFlags();
        return "id=" + id + " addr=" + remote + " laddr=" + local + " fd=-1 name=" + name + " age="
                + (nowMillis - createdMillis) / 1000 + " idle=" + (nowMillis - lastMillis) / 1000
                + " flags=" + (flags.isEmpty() ? "N" : flags) + " db=" + database + " sub="
                + subscriptions(Topic.Kind.CHANNEL) + " psub=" + subscriptions(Topic.Kind.PATTERN) + " ssub="
                + subscriptions(Topic.Kind.SHARD_CHANNEL) + " multi="
                + (open == null ? -1 : open.queued()) + " watch="
                + watched.keys().size() + " " + buffers.describe() + " cmd=" + lastCommand
                + " user=" + user.name() + " redir=" + redirect() + " resp=" + protocol.number() + " lib-name="
                + libraryName
                + " lib-ver=" + libraryVersion;
    }

    /// Checks the name of a connection or client library. Returns the error message, or null if the name is valid. An
    /// invalid name would break the format of `CLIENT LIST`.
    ///
    /// @param what the subject of the error message
    public static @Nullable String validateName(String text, String what) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < '!' || text.charAt(i) > '~') {
                return what + " cannot contain spaces, newlines or special characters.";
            }
        }
        return text.length() > 256 ? what + " cannot be longer than 256 characters." : null;
    }
}
