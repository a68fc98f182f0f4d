package io.murmur.client;

import io.murmur.client.internal.net.EventLoopClient;
import io.murmur.client.internal.routing.Command;
import io.murmur.client.internal.routing.Link;
import io.murmur.client.internal.routing.Outcome;
import io.murmur.client.internal.routing.ReadMode;
import io.murmur.client.internal.routing.Request;
import io.murmur.client.internal.routing.Topology;
import io.murmur.client.reply.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A client of a Murmur cluster. It is thread-safe, so a program needs only one instance.
///
/// ```java
/// try (MurmurClient db = MurmurClient.connect("murmur://db1,db2,db3")) {
///     db.set("session:1", "ann", Duration.ofMinutes(30));
///     long paid = db.increment("orders:paid", 100);
///     db.hset("user:1", Map.of("name", "Ann", "city", "Oslo"));
/// }
/// ```
///
/// The client sends each command to the node that answers it fastest, and retries on other nodes until the timeout. A
/// write takes effect at most once. A failed call throws a [NotExecutedException] or an [OutcomeUnknownException], and
/// a script that ends with an error throws a [ScriptFailedException].
public final class MurmurClient implements Commands, AutoCloseable {
    private static final long CONNECT_POLL_MILLIS = 50;
    private static final Duration MAX_AGE_MIN = Duration.ofMillis(1);
    private static final Duration MAX_AGE_MAX = Duration.ofDays(1);

    private final NearCache cache;
    private final Caller caller;
    private final Subscriptions subscriptions;
    private final Set<Lock> openLocks = ConcurrentHashMap.newKeySet();

    private MurmurClient(ClientSettings settings) {
        cache = new NearCache(settings.cacheBytes, settings.cacheAge.toNanos());
        EventLoopClient loop = new EventLoopClient(settings.routing(), settings.connections(), new PushHandler());
        caller = new Caller(loop, cache, Meters.of(settings), settings);
        subscriptions = new Subscriptions(caller);
    }

    /// Connects with the settings in a [URL][ClientSettings.Builder#url], such as `murmur://db1,db2,db3`.
    public static MurmurClient connect(String url) {
        return connect(ClientSettings.builder().url(url).build());
    }

    /// Connects to the cluster, and waits until one of the seeds has returned the cluster's topology. With
    /// [lazy-connect][ClientSettings.Builder#lazyConnect], it neither waits nor throws.
    ///
    /// @throws NotExecutedException if no seed replies within the connect timeout, or if the login or the database
    ///     is refused
    public static MurmurClient connect(ClientSettings settings) {
        MurmurClient client = new MurmurClient(settings);
        if (!settings.connectsLazily) {
            client.awaitConnection(settings);
        }
        HealthLog.start(settings.name, client.caller);
        return client;
    }

    private void awaitConnection(ClientSettings settings) {
        EventLoopClient loop = caller.loop();
        // Wait a little longer than the connections do, so that the reason for their failure can be reported.
        long deadlineNanos =
                System.nanoTime() + settings.connectTimeout.plusSeconds(1).toNanos();
        // Poll, so that a rejected login is reported at once and not only at the deadline.
        while (!loop.firstTopology()
                .thenApply(topology -> true)
                .completeOnTimeout(false, CONNECT_POLL_MILLIS, TimeUnit.MILLISECONDS)
                .join()) {
            ClientHealth health = health();
            if (health.isRefusedForGood(settings.seeds)
                    || System.nanoTime() - deadlineNanos > 0
                    || Thread.currentThread().isInterrupted()) {
                close();
                throw new NotExecutedException(
                        "cannot connect to " + settings.seeds + ": " + health.detail(), health.refusalCode());
            }
        }
    }

    /// Returns whether the client can reach the cluster. It uses the results of the client's regular probes, so it
    /// sends nothing and never waits. Single keys can be unavailable while the cluster is up, as in an election.
    public ClientHealth health() {
        return caller.health();
    }

    @Override
    public Reply call(Object... words) {
        return caller.call(Command.of(words).requireStateless(), caller.timeoutNanos());
    }

    /// Returns whether a command has keys, and all of them are leaderless. Returns null before the first connection.
    @Nullable
    Boolean isLeaderless(Command command) {
        Topology topology = caller.loop().topology();
        return topology == null
                ? null
                : Boolean.valueOf(!command.keys().isEmpty()
                        && command.keys().stream()
                                .allMatch(key -> topology.namespaceOf(key).isLeaderless()));
    }

    /// Returns the same commands with a different timeout.
    public Commands withTimeout(Duration timeout) {
        long nanos = ClientSettings.validateTimeout(timeout).toNanos();
        return words -> caller.call(Command.of(words).requireStateless(), nanos);
    }

    /// Returns commands that do not wait for their replies. Commands that are in flight at the same time can take
    /// effect in any order.
    public AsyncCommands async() {
        return words -> caller.callAsync(Command.of(words).requireStateless(), caller.timeoutNanos());
    }

    /// Returns commands that do not wait for their replies, and that take effect in order on each key, even across
    /// retries.
    ///
    /// Commands on different keys are sent concurrently. The near cache is not used. After a write with an unknown
    /// outcome, this pipeline rejects further commands on the keys of that write.
    ///
    /// The waiting commands of `raft` keys are sent in batches of up to 2,048. So are leaderless commands that
    /// increment, add elements, trim or expire, unless R exceeds W. The commands of a batch see the same time,
    /// and a size limit judges their net effect. A refused batch is split until each command has its own reply.
    ///
    /// A batch whose reply was lost cannot be split. If it contains an invalid or forbidden command, or exceeds the
    /// user's `commands-max`, all its writes then have an unknown outcome, also after `retry()`.
    public AsyncCommands pipeline() {
        return new Pipeline(caller);
    }

    /// Returns commands that pass a breakdown of their latency to `receiver` before they return. The near cache is
    /// not used.
    public Commands traced(Consumer<Delays> receiver) {
        return words -> {
            Command command = Command.of(words).requireStateless();
            Request request = new Request(List.of(command), false, Request.ANY_CONNECTION, null, null, true);
            long startNanos = System.nanoTime();
            Outcome outcome = caller.await(request, caller.deadline());
            Reply reply = caller.replyOrThrow(request, outcome);
            receiver.accept(Delays.of(command.name(), outcome, System.nanoTime() - startNanos));
            return reply;
        };
    }

    /// Executes the writes of `body` atomically and at most once, in one `raft` namespace. Returns their replies.
    /// Keys of `active` and `passive` namespaces must share a slot, and reads need `conditions = best-effort`.
    ///
    /// If a key that the body has read changes before the commit, the body runs again, until the timeout. So the
    /// body must have no other side effects. If the body throws, nothing is written. As in Redis, a command that
    /// fails does not undo the others: its reply has the type [Reply.Type#ERROR].
    public List<Reply> transaction(Consumer<Transaction> body) {
        return Transaction.run(caller, body);
    }

    /// Acquires a lock in a `raft` or `paxos` namespace, and waits for as long as another holder has it.
    ///
    /// @param lease how long the lock stays taken after its holder has died. It must be longer than a failover, so
    ///     use at least ten seconds
    public Lock lock(String key, Duration lease) {
        Lock lock = Lock.acquire(caller, key, lease, BlockingTime.FOREVER_NANOS, openLocks);
        if (lock == null) {
            throw new NotExecutedException("KV.LOCK", "the thread was interrupted", "");
        }
        return lock;
    }

    /// Acquires a lock like [#lock], but returns null if the lock does not become free within `wait`. If the
    /// cluster does not reply, this method throws after at most `wait` plus the client's timeout.
    public @Nullable Lock tryLock(String key, Duration lease, Duration wait) {
        return Lock.acquire(
                caller,
                key,
                lease,
                Math.min(TimeUnit.NANOSECONDS.convert(wait), BlockingTime.FOREVER_NANOS),
                openLocks);
    }

    /// Returns the [JobQueue] with this name. It needs no setup, and all programs that use the name share its jobs.
    ///
    /// @param name the name, such as `emails`. As for a key, a prefix such as `jobs:` selects the namespace
    /// @throws IllegalArgumentException if the namespace does not have `protocol = raft`, or if a size limit may
    ///     evict the keys of the queue
    public <T> JobQueue<T> queue(String name, Codec<T> codec) {
        return JobQueue.open(caller, name, codec);
    }

    /// Follows the change feed of a namespace from now on.
    public ChangeFeed changes(String namespace) {
        return new ChangeFeed(this, namespace, null);
    }

    /// Follows the change feed of a namespace after a [ChangeFeed#position], or from [ChangeFeed#OLDEST].
    public ChangeFeed changes(String namespace, String position) {
        return new ChangeFeed(this, namespace, Objects.requireNonNull(position));
    }

    /// Starts a new [Session].
    public Session session() {
        return session("");
    }

    /// Continues the session that has returned this [token][Session#token]. A local session stays local, but only
    /// [#localSession(String)] sends its reads to the nearest replica.
    public Session session(String token) {
        return new Session(caller, token, ReadMode.DEFAULT);
    }

    /// Starts a [Session] that reads `raft` keys from the nearest replica. Its reads see its own writes and never go
    /// back, also after a failover. They can miss recent writes of others.
    ///
    /// @throws NotExecutedException with the code `NOTSUPPORTED` if a node of the cluster is too old
    public Session localSession() {
        return localSession("");
    }

    /// Continues any session that has returned this [token][Session#token] as a [local session][#localSession()].
    public Session localSession(String token) {
        caller.requireLocalReads("local sessions");
        return new Session(caller, token, ReadMode.LOCAL_SESSION);
    }

    /// Returns commands that read `raft` keys from the nearest replica, however old its data is. The reads keep working
    /// in a region that is cut off. They can miss this client's own writes, and can go back in time.
    ///
    /// @throws NotExecutedException with the code `NOTSUPPORTED` if a node of the cluster is too old
    public ReadView staleReads() {
        return staleView(0);
    }

    /// Returns commands like [#staleReads()], whose reads see all writes that are older than `maxAge`. A replica that
    /// cannot guarantee this asks its leader.
    public ReadView staleReads(Duration maxAge) {
        if (maxAge.compareTo(MAX_AGE_MIN) < 0 || maxAge.compareTo(MAX_AGE_MAX) > 0) {
            throw new IllegalArgumentException("maxAge must be between 1 ms and 1 day, not " + maxAge);
        }
        return staleView(maxAge.toMillis());
    }

    private ReadView staleView(long maxAgeMillis) {
        // A client that has not connected yet leaves this check to the nodes, which refuse each read.
        if (caller.loop().topology() != null) {
            caller.requireLocalReads("stale reads");
        }
        return new ReadView(caller, ReadMode.stale(maxAgeMillis));
    }

    /// Returns commands whose reads of `raft` keys are linearizable, even in a namespace with `reads = stale` and with
    /// a near cache.
    public ReadView linearizableReads() {
        return new ReadView(caller, ReadMode.LINEARIZABLE);
    }

    /// Subscribes to a channel. The subscriber receives all messages that are published after this method returns,
    /// unless a node fails.
    public Subscription subscribe(String channel, Subscriber subscriber) {
        return subscriptions.subscribe(channel, false, Objects.requireNonNull(subscriber, "subscriber"));
    }

    /// Subscribes to all channels that match a pattern, such as `news.*`.
    public Subscription subscribePattern(String pattern, Subscriber subscriber) {
        return subscriptions.subscribe(pattern, true, Objects.requireNonNull(subscriber, "subscriber"));
    }

    /// Reports changes of the cluster's membership, beginning with a `JOINED` event for each current member.
    ///
    /// The events show the view of the nodes, which this client asks in turn every two seconds. A shorter change
    /// can be missed, and there are no events while no node replies. The listener runs on a thread of its own, and
    /// may use this client. The watch ends when it or the client is closed.
    public MemberWatch watchMembers(Consumer<MemberEvent> listener) {
        EventLoopClient loop = caller.loop();
        return new MemberWatch(caller::members, Objects.requireNonNull(listener, "listener"), loop::isClosed);
    }

    /// Returns typed access to keys in a namespace that does not keep concurrent values.
    ///
    /// @param prefix the common prefix of the keys, such as `users:`
    /// @throws IllegalArgumentException if the namespace keeps concurrent values
    public <T> Keys<T> keys(String prefix, Codec<T> codec) {
        return new Keys<>(caller, prefix, codec, null);
    }

    /// Returns typed access to keys in any namespace.
    ///
    /// @param prefix the common prefix of the keys, such as `carts:`
    /// @param merge combines two concurrent values. It must be commutative, associative and idempotent
    public <T> Keys<T> keys(String prefix, Codec<T> codec, BinaryOperator<T> merge) {
        return new Keys<>(caller, prefix, codec, Objects.requireNonNull(merge));
    }

    /// Refuses new calls, waits until the calls under way have finished, and closes all connections. Open locks are
    /// lost, and expire with their leases.
    ///
    /// It waits at most for the client's timeout, and one second for blocking commands such as `BLPOP`. Calls that
    /// are still under way then fail. If the thread is interrupted, it stops waiting and stays interrupted.
    @Override
    public void close() {
        closeWithin(Duration.ofNanos(caller.timeoutNanos()));
    }

    /// Closes the client like [#close], but waits at most `grace` for the calls under way. With zero, they fail at
    /// once.
    public void closeWithin(Duration grace) {
        subscriptions.close();
        caller.close(Math.max(0, Math.min(TimeUnit.NANOSECONDS.convert(grace), BlockingTime.FOREVER_NANOS)));
        openLocks.forEach(Lock::abandon);
    }

    private final class PushHandler implements EventLoopClient.PushListener {
        @Override
        public void onPush(Link link, List<Reply> message) {
            String kind = message.isEmpty() ? "" : message.get(0).toString();
            if (kind.equals("invalidate")) {
                cache.invalidate(message.get(1));
            } else if (kind.equals("message") || kind.equals("pmessage")) {
                subscriptions.onPush(link, message);
            }
        }

        @Override
        public void closed(Link link) {
            if (link.connectionId() == Link.SUBSCRIPTIONS) {
                subscriptions.onConnectionClosed(link);
            }
        }
    }
}
