package io.murmur.backup.load;

import io.murmur.capacity.Evictable;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import io.murmur.resp.WriteLimits;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.tool.Address;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.NodeClient;
import io.murmur.transport.redis.RedisConnection;
import io.murmur.transport.redis.RedisLogin;
import io.murmur.transport.redis.Resp;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Describes the cluster that a restore, import, backup or export works with: its addresses, namespaces and limits.
/// It also creates sessions.
///
/// Sessions connect to the *plain ports*, on which each node behaves like a single Redis server with all keys.
/// Thread-safe.
public final class TargetCluster {

    /// The value limit to assume if the user is not allowed to query it. It is the smallest default of
    /// `murmur.redis.value-bytes-max`.
    private static final int VALUE_BYTES_ASSUMED = 4 << 20;

    private final List<Address> addresses;
    private final RedisLogin login;
    private final Duration retryTimeout;
    private final List<TargetNamespace> namespaces;
    /// The prefix of each namespace, such as `orders:`, in the order of [#namespaces].
    private final List<byte[]> prefixes;
    private final ClusterTime time;
    private final int databases;
    private final int valueBytesMax;
    private final WriteLimits writeLimits;
    private final boolean hasStaleReads;
    private final boolean hasLeaderlessCommands;
    private final boolean hasPipelinedRestore;
    private final long moveRun;

    private TargetCluster(
            Address firstAddress,
            RedisLogin login,
            Duration retryTimeout,
            int databases,
            ClusterTime time,
            Reply topology,
            Reply configReply) {
        this.moveRun = 0;
        this.login = login;
        this.retryTimeout = retryTimeout;
        this.databases = databases;
        this.time = time;
        this.addresses = addressesOf(firstAddress, topology);
        this.namespaces = Resp.elements(Resp.field(topology, "namespaces")).stream()
                .map(TargetCluster::parseNamespace)
                .toList();
        this.hasStaleReads = Resp.elements(Resp.field(topology, "namespaces")).stream()
                .anyMatch(namespace -> Resp.number(Resp.field(namespace, "stale-reads"), 0) == 1);
        this.hasLeaderlessCommands = Resp.elements(Resp.field(topology, "features")).stream()
                .map(Resp::text)
                .anyMatch("leaderless-commands"::equals);
        this.hasPipelinedRestore = Resp.number(Resp.field(topology, "pipelined-restore"), 0) == 1;
        this.writeLimits = parseLimits(Resp.field(topology, "write-limits"));
        this.prefixes = namespaces.stream()
                .map(namespace -> (namespace.name() + ":").getBytes(StandardCharsets.UTF_8))
                .toList();
        this.valueBytesMax = (int) Resp.number(Resp.field(configReply, "proto-max-bulk-len"), VALUE_BYTES_ASSUMED);
    }

    private TargetCluster(TargetCluster visible, TargetNamespace copy, long moveRun) {
        this.moveRun = moveRun;
        this.namespaces = visible.namespaces.stream()
                .map(namespace -> namespace.name().equals(copy.name()) ? copy : namespace)
                .toList();
        this.addresses = visible.addresses;
        this.login = visible.login;
        this.retryTimeout = visible.retryTimeout;
        this.prefixes = visible.prefixes;
        this.time = visible.time;
        this.databases = visible.databases;
        this.valueBytesMax = visible.valueBytesMax;
        this.writeLimits = visible.writeLimits;
        this.hasStaleReads = visible.hasStaleReads;
        this.hasLeaderlessCommands = visible.hasLeaderlessCommands;
        this.hasPipelinedRestore = visible.hasPipelinedRestore;
    }

    /// Returns the cluster as a move of keys writes to it.
    ///
    /// @param copy takes the place of the namespace with its name
    /// @param run the run whose hidden copy [#session] uses, or 0 if the result only serves to check keys
    public TargetCluster withHiddenCopy(TargetNamespace copy, long run) {
        return new TargetCluster(this, copy, run);
    }

    /// Discovers the cluster that a node belongs to. Sessions use the login and the timeout of the given client.
    ///
    /// @param warnings receives a warning if the node's disk is full, because commands may then have to wait
    /// @throws CommandFailed if the node has no plain port, or that port cannot be used
    public static TargetCluster discover(NodeClient node, Consumer<String> warnings)
            throws CommandFailed, InterruptedException {
        NodeStatus status = node.status();
        Integer port = status.node().singlePort();
        String name = status.node().name();
        if (port == null) {
            String reason = status.node().isReady()
                    ? " has no plain Redis port, which this command needs; set murmur.ports.single"
                    : " is " + status.node().state() + "; retry when bin/murmur status shows it as ready";
            throw new CommandFailed(ExitCode.FAILURE, name + reason);
        } else if (!status.disk().hasRoom()) {
            warnings.accept("Warning: the disk of " + name
                    + " is full. If most disks are, this command may wait, and fail after --timeout.");
        }
        int databases = status.databases() != null && status.databases().on() ? Key.DATABASES : 1;
        return discoverAt(new Address(node.address().host(), port), node.redisLogin(), node.timeout(), databases);
    }

    /// Discovers the cluster behind a plain port.
    ///
    /// @param retryTimeout how long a session retries while none of its commands succeeds
    /// @param databases the number of databases that clients can select
    public static TargetCluster discoverAt(Address plainPort, RedisLogin login, Duration retryTimeout, int databases)
            throws CommandFailed, InterruptedException {
        ClusterTime time = new ClusterTime();
        try (TargetSession session = new TargetSession(List.of(plainPort), login, retryTimeout, false, time)) {
            Reply topology = session.sendOrThrow(0, "KV.TOPOLOGY");
            time.read(topology, session);
            // The user may lack the permission for CONFIG. The constructor then assumes a default limit.
            Reply configReply = session.sendWithoutRetry(
                            List.of(new TargetCommand(0, Resp.request("CONFIG", "GET", "proto-*"))))
                    .getFirst();
            return new TargetCluster(plainPort, login, retryTimeout, databases, time, topology, configReply);
        }
    }

    /// Returns the plain ports of all nodes. For the node that replied, the address that reached it replaces the
    /// address that it announces.
    private static List<Address> addressesOf(Address firstAddress, Reply topology) {
        List<Address> addresses = new ArrayList<>(List.of(firstAddress));
        List<Reply> nodes = Resp.elements(Resp.field(topology, "nodes"));
        long selfIndex = Resp.number(Resp.field(topology, "self"), -1);
        for (int i = 0; i < nodes.size(); i++) {
            int port = (int) Resp.number(Resp.field(nodes.get(i), "port"), 0);
            if (i != selfIndex && port > 0) {
                addresses.add(new Address(Resp.text(Resp.field(nodes.get(i), "host")), port));
            }
        }
        return List.copyOf(addresses);
    }

    private static WriteLimits parseLimits(Reply fields) {
        return new WriteLimits(
                Resp.number(Resp.field(fields, "request-bytes"), WriteLimits.ASSUMED.requestBytes()),
                Resp.number(Resp.field(fields, "arguments"), WriteLimits.ASSUMED.arguments()),
                Resp.number(Resp.field(fields, "change-bytes"), WriteLimits.ASSUMED.changeBytes()),
                Resp.number(Resp.field(fields, "passive-bytes"), WriteLimits.ASSUMED.passiveBytes()));
    }

    private static TargetNamespace parseNamespace(Reply fields) {
        return new TargetNamespace(
                Resp.text(Resp.field(fields, "name")),
                Resp.text(Resp.field(fields, "protocol")),
                Resp.number(Resp.field(fields, "together"), 0) == 1,
                Resp.text(Resp.field(fields, "conflict")).equals("last-writer"),
                Resp.elements(Resp.field(fields, "evictable")).stream()
                        .map(keys -> Evictable.valueOf(Resp.text(keys).toUpperCase(Locale.ROOT)))
                        .toList());
    }

    /// Returns the plain ports of the nodes.
    public List<Address> addresses() {
        return addresses;
    }

    /// Returns whether the sessions write to the hidden copy of a move.
    boolean isHiddenCopy() {
        return moveRun != 0;
    }

    /// Returns a new session, which connects on first use.
    public TargetSession session() {
        return sessionFrom(0);
    }

    /// Returns sessions like [#session], each of which begins on another node.
    List<TargetSession> sessionsOnAllNodes() {
        return IntStream.range(0, addresses.size()).mapToObj(this::sessionFrom).toList();
    }

    private TargetSession sessionFrom(int firstNode) {
        List<Address> rotated = new ArrayList<>(addresses);
        Collections.rotate(rotated, -firstNode);
        return new TargetSession(rotated, login, retryTimeout, hasStaleReads, time, moveRun);
    }

    /// Returns the time on the reachable node whose clock is furthest behind, in microseconds since 1970.
    public long earliestClockMicros() throws CommandFailed, InterruptedException {
        long earliestMicros;
        // The first request is retried, so that at least one node's time is known. The others are sent only once.
        try (TargetSession anySession = session()) {
            earliestMicros = ClusterTime.microsOf(anySession.sendOrThrow(0, "TIME"));
        }
        for (TargetSession nodeSession : sessionPerNode()) {
            earliestMicros =
                    Math.min(earliestMicros, readClockMicros(nodeSession).orElse(Long.MAX_VALUE));
        }
        return earliestMicros;
    }

    /// Returns the time by which the cluster lets keys expire, in milliseconds since 1970.
    public long nowMillis() {
        return time.millis();
    }

    /// Asks a node for its time once, and closes the session. The result is empty if the node fails or refuses.
    private static OptionalLong readClockMicros(TargetSession nodeSession) throws CommandFailed, InterruptedException {
        try (nodeSession) {
            Reply time = nodeSession
                    .sendWithoutRetry(List.of(new TargetCommand(0, Resp.request("TIME"))))
                    .getFirst();
            return time instanceof Reply.Failure ? OptionalLong.empty() : OptionalLong.of(ClusterTime.microsOf(time));
        }
    }

    /// Returns one session for each node. These sessions do not fail over to other nodes.
    public List<TargetSession> sessionPerNode() {
        return addresses.stream()
                .map(port -> new TargetSession(List.of(port), login, retryTimeout, hasStaleReads, time))
                .toList();
    }

    /// Opens a connection to the first node for a subscription. The connection has no retries and no read timeout.
    public RedisConnection connect() throws IOException {
        return new RedisConnection(
                addresses.getFirst().host(), addresses.getFirst().port(), login, Duration.ZERO);
    }

    /// Returns all namespaces, starting with the default namespace.
    public List<TargetNamespace> namespaces() {
        return namespaces;
    }

    /// Returns the namespace that the prefix of a key selects.
    public TargetNamespace namespaceOf(Key key) {
        // Start at 1, because the default namespace has no prefix.
        for (int i = 1; i < prefixes.size(); i++) {
            byte[] prefix = prefixes.get(i);
            int prefixEnd = key.nameOffset() + prefix.length;
            if (key.length() >= prefixEnd
                    && Arrays.equals(key.bytes(), key.nameOffset(), prefixEnd, prefix, 0, prefix.length)) {
                return namespaces.get(i);
            }
        }
        return namespaces.getFirst();
    }

    /// Returns whether a size limit may evict a key, depending on its expiry time.
    public boolean mayEvict(DumpedKey key) {
        return evictableFor(key.key()).includes(key.expiresAt() != DumpedKey.NEVER);
    }

    /// Returns whether a size limit may evict a key, at least while it has an expiry time.
    public boolean mayEvictWithExpiry(Key key) {
        return evictableFor(key).includes(true);
    }

    private Evictable evictableFor(Key key) {
        // An RDB file can have more databases than a cluster.
        return key.database() < databases ? namespaceOf(key).evictableIn(key.database()) : Evictable.NONE;
    }

    /// Returns the number of databases that clients can select: 1 or 16.
    public int databases() {
        return databases;
    }

    /// Returns the size of the largest command argument that the cluster accepts.
    public int valueBytesMax() {
        return valueBytesMax;
    }

    public WriteLimits writeLimits() {
        return writeLimits;
    }

    /// Returns whether the first node overlaps the leaderless `RESTORE` commands of one connection. Nodes before 0.8
    /// execute one at a time.
    boolean hasPipelinedRestore() {
        return hasPipelinedRestore;
    }

    /// Returns whether all members run a version that has leaderless lists and expiring fields.
    public boolean hasLeaderlessCommands() {
        return hasLeaderlessCommands;
    }
}
