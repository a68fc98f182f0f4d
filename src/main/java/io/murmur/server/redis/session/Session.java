package io.murmur.server.redis.session;

import io.murmur.access.rules.User;
import io.murmur.consensus.group.GroupId;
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

/// The state of a connection that its client can see or set: name, library, protocol version, transaction.
/// Written by the connection's event loop only, read by any thread; the user also changes when somebody changes
/// it.
public final class Session {

    /// Stands for the user of a connection that has not logged in. No other user has such a hash.
    private static final User NOBODY = User.of(User.DEFAULT, "off #nobody");

    private final long id;
    private final String remote;
    private final String local;
    private final long createdMillis;
    private final SessionLink link;
    private final MapReader mapReader;
    private long commands;
    private volatile User user = NOBODY;
    private volatile @Nullable User checked = NOBODY;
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
    private String unwatchable = "";

    /// A new session.
    ///
    /// @param remote the client's address as `host:port`
    /// @param local the server's address
    /// @param nowMillis wall milliseconds, for `CLIENT LIST` only
    Session(long id, String remote, String local, long nowMillis, SessionLink link) {
        this.id = id;
        this.remote = remote;
        this.local = local;
        this.createdMillis = nowMillis;
        this.lastMillis = nowMillis;
        this.link = link;
        this.mapReader = new MapReader(remote.substring(0, Math.max(0, remote.lastIndexOf(':'))), System.nanoTime());
    }

    /// Resets all settings (`RESET`). The connection has the default user again if that needs no password.
    public void reset(SessionDirectory directory) {
        become(NOBODY, null);
        refresh(directory);
        name = "";
        protocol = RespVersion.RESP2;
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

    /// Whether the connection has a user, be it the default one that needs no password.
    public boolean hasLoggedIn() {
        return !user.equals(NOBODY);
    }

    /// The user; one called default that may do nothing before the connection has logged in.
    public User user() {
        return user;
    }

    /// The user whose permissions each command needs; null for one that may do everything.
    public @Nullable User checked() {
        return checked;
    }

    /// What the user takes up on this node; null if it has no limits.
    public @Nullable UserUsage usage() {
        return usage;
    }

    /// Makes `known` the user of this connection, unless that has as many connections as it may.
    public boolean logIn(User known, SessionDirectory directory) {
        boolean hasRoom = become(known, directory.usageOf(known.name()));
        // A change since the password was checked is not lost.
        refresh(directory);
        return hasRoom;
    }

    private synchronized boolean become(User now, @Nullable UserUsage itsUsage) {
        if (itsUsage != usage) {
            if (isClosed || (itsUsage != null && !itsUsage.enter())) {
                return false;
            }
            if (usage != null) {
                usage.leave();
            }
            usage = itsUsage;
        }
        user = now;
        checked = now.isUnlimited() && now.mayUseAllChannels() && itsUsage == null ? null : now;
        return true;
    }

    /// Takes over what was changed of the user. Closes the connection if the user was deleted.
    synchronized void refresh(SessionDirectory directory) {
        User now = directory.users().find(user.name());
        if (now == null) {
            become(User.blank(user.name()), usage);
            link.drain();
        } else if (hasLoggedIn() || (now.isOn() && now.needsNoPassword())) {
            become(now, directory.usageOf(now.name()));
            Subscriber known = subscriber;
            if (known != null && !now.mayUseAllChannels()) {
                known.unlessAll(
                        topic -> user.mayUseChannel(topic.name().bytes(), topic.kind() == Topic.Kind.PATTERN),
                        link::close);
            }
        }
    }

    /// The connection is closed, and no longer one of its user.
    synchronized void close() {
        become(NOBODY, null);
        isClosed = true;
        mapReader.close();
        stopTracking();
        Invalidations waiting = invalidations;
        if (waiting != null) {
            waiting.close();
        }
    }

    /// Sets what runs, once, when the client closes its side, or the connection is cut or drained. If that has
    /// happened already, it runs at once. Called and run on the event loop of the connection.
    ///
    /// @param hook replaces the one that was set before; null for none
    public void whenLeaving(@Nullable Runnable hook) {
        leavingHook = hook;
        if (isLeaving) {
            leave();
        }
    }

    /// Whether something waits for the client to leave.
    public boolean hasLeavingHook() {
        return leavingHook != null;
    }

    /// The client has closed its side, or the connection is cut or drained.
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

    /// The client's address without its port.
    String remoteHost() {
        return remote.substring(0, remote.lastIndexOf(':'));
    }

    /// Whether the name of the connection or of its library contains `part`.
    public boolean isNamedLike(String part) {
        return name.contains(part) || libraryName.contains(part);
    }

    /// The name of the connection, or else of the client library; empty if neither is known.
    String clientName() {
        return name.isEmpty() ? (libraryName + " " + libraryVersion).strip() : name;
    }

    public String local() {
        return local;
    }

    /// The port to which the client is connected.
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

    /// Whether the client has sent `HELLO` or `CLIENT SETINFO`, as most do that are maintained.
    public boolean isIntroduced() {
        return isIntroduced;
    }

    /// Whether the client has asked on this connection which nodes to use, with `SENTINEL` or `KV.TOPOLOGY`.
    public boolean findsNodes() {
        return findsNodes;
    }

    public void noteFindsNodes() {
        findsNodes = true;
    }

    public void nameLibrary(String to) {
        isIntroduced = true;
        libraryName = to;
    }

    public void versionLibrary(String to) {
        libraryVersion = to;
    }

    public RespVersion protocol() {
        return protocol;
    }

    /// The client has sent `HELLO`.
    public void speak(RespVersion in) {
        isIntroduced = true;
        protocol = in;
    }

    public ReplyMode replyMode() {
        return replyMode;
    }

    public void want(ReplyMode mode) {
        replyMode = mode;
    }

    /// The number of the database that holds the keys of this connection's commands.
    public int database() {
        return database;
    }

    public void select(int chosen) {
        database = chosen;
    }

    /// The open transaction; null if there is none.
    public @Nullable Transaction transaction() {
        return transaction;
    }

    public void beginTransaction() {
        transaction = new Transaction(database);
    }

    /// Ends the open transaction, if there is one.
    ///
    /// @param atExec whether `EXEC` refused it
    public void endTransaction(boolean atExec) {
        transaction = null;
        isRefusedAtExec = atExec;
    }

    /// Whether the last transaction ended with a refused `EXEC`.
    public boolean wasRefusedAtExec() {
        return isRefusedAtExec;
    }

    /// Adds a command to the open transaction, which `EXEC` will refuse for it.
    public Reply queue(@Nullable CommandFacts facts) {
        Transaction open = transaction;
        if (open != null && facts != null && !facts.keys().hasAny()) {
            open.addForeign(facts.name());
        } else if (open != null) {
            open.add();
        }
        return Replies.QUEUED;
    }

    /// Adds a command to the open transaction, to be carried out at `EXEC`.
    ///
    /// @param group of its keys; null if it has none
    public Reply queue(Transaction.Queued command, @Nullable GroupId group) {
        Transaction open = transaction;
        if (open != null) {
            open.add(command, group);
        }
        return Replies.QUEUED;
    }

    /// What to answer to a command that is refused with `error`. An open transaction keeps the error for `EXEC`.
    public Reply refuse(Reply error) {
        Transaction open = transaction;
        if (open == null || !(error instanceof Reply.Failure failure)) {
            return error;
        }
        open.refuse(failure);
        return Transaction.isToldAtOnce(failure) ? failure : Replies.QUEUED;
    }

    /// What is known about the slot map of the client.
    public MapReader mapReader() {
        return mapReader;
    }

    /// How many commands the connection has begun.
    public long commands() {
        return commands;
    }

    /// The order of commands on keys of `raft` namespaces.
    public GroupOrder order() {
        return order;
    }

    /// Notes that a key of `WATCH`, or of the open transaction, has no leader.
    ///
    /// @param sentence names its namespace
    public void noteLeaderless(String sentence) {
        Transaction open = transaction;
        if (open != null) {
            open.noteLeaderless(sentence);
        } else {
            unwatchable = " " + sentence;
        }
    }

    /// The end of an error about the last watched key without a leader.
    public String unwatchable() {
        return unwatchable;
    }

    /// The keys that must not change before `EXEC`.
    public WatchedKeys watched() {
        return watched;
    }

    public void watch(WatchedKeys keys) {
        watched = keys;
    }

    /// The events that this client has seen; null unless it asked for a causal session.
    public @Nullable CausalSession causal() {
        return causal;
    }

    /// Begins a causal session, or ends it if `session` is null.
    public void follow(@Nullable CausalSession session) {
        causal = session;
    }

    /// What this connection has written, for `WAIT`.
    public ConnectionWrites writes() {
        return writes;
    }

    /// The subscriptions of this connection; null if it never had any.
    public @Nullable Subscriber subscriber() {
        return subscriber;
    }

    /// The subscriptions of this connection, which `broker` keeps from the first call on.
    public Subscriber subscriberAt(Broker broker) {
        Subscriber known = subscriber;
        if (known == null) {
            known = broker.subscriber(link.outlet());
            subscriber = known;
        }
        return known;
    }

    /// The state of `CLIENT TRACKING`; null while it is off.
    public @Nullable Reader reader() {
        return reader;
    }

    /// Turns tracking on, or changes its options.
    ///
    /// @param target gets the invalidations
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

    /// Whether `CLIENT CACHING` applies to the next command.
    public boolean isCachingMarked() {
        return isCachingMarked;
    }

    public void markCaching(boolean isMarked) {
        isCachingMarked = isMarked;
    }

    /// What waits to be written to this connection; null if no tracking connection has ever named it.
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

    /// The id of the connection that gets its invalidations; 0 for itself, and -1 if it does not track.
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

    /// Whether the connection takes only the commands of subscribers.
    public boolean isInSubscriberMode() {
        return isSubscribed() && protocol == RespVersion.RESP2;
    }

    private int subscriptions(Topic.Kind kind) {
        Subscriber known = subscriber;
        return known == null ? 0 : known.count(kind);
    }

    /// Records the last command, for `CLIENT LIST`.
    public void noteCommand(String shownName, long nowMillis) {
        commands++;
        if (!Objects.equals(lastCommand, shownName)) {
            lastCommand = shownName;
        }
        lastMillis = nowMillis;
    }

    /// The current command waits for something that may never happen, like `BLPOP` on an empty list. It is the only
    /// open command of the connection. Called on any thread, before the command is answered.
    public void block() {
        isBlocked = true;
    }

    /// A command was answered.
    ///
    /// @return whether it had been blocked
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

    /// The line of `CLIENT LIST`, without its line end. Java does not reveal file descriptors, so `fd` is -1.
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

    /// Why `text` is not a valid name of a connection or library; null if it is. An invalid one would break the
    /// lines of `CLIENT LIST`.
    public static @Nullable String faultOfName(String text, String what) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < '!' || text.charAt(i) > '~') {
                return what + " cannot contain spaces, newlines or special characters.";
            }
        }
        return text.length() > 256 ? what + " cannot be longer than 256 characters." : null;
    }
}
