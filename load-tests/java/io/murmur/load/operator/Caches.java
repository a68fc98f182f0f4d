package io.murmur.load.operator;

import io.murmur.load.drill.AdminClient;
import io.murmur.load.target.Caller;
import io.murmur.load.target.RespClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// An application that keeps two caches full: a `passive` namespace, and a database with keys of every [Kind].
///
/// Both must stay within their limits, and an evicted key must not return. The database also has locks, and keys of a
/// namespace that refuses. Those are never used, and must stay. The [Ledger]s check the keys outside the caches.
final class Caches implements Application {

    /// The limit of each cache.
    static final int BYTES_MAX = 256 << 10;

    static final String CONFIGURATION = """
        murmur.namespaces.cache { protocol = passive, conflict = last-writer, size-max = %d, when-full = evict }
        murmur.namespaces.kept { protocol = raft, when-full = refuse }
        murmur.databases.1 { size-max = %d, when-full = evict }
        """.formatted(BYTES_MAX, BYTES_MAX);

    private static final String VALUE = "v".repeat(1 << 10);
    private static final int KEYS_MAX = BYTES_MAX / VALUE.length() * 11 / 10;
    private static final int WRITES = 4;

    /// Keys are probed until this number of later keys has been written, which is well beyond their eviction.
    private static final int PROBED_KEYS = 3 * KEYS_MAX;

    private static final String KEPT = "kept:key";
    private static final List<String> LOCKS =
            Kind.where(Kind::hasLog).stream().map(kind -> kind.key("kept-lock")).toList();
    private static final String LOCK_MILLIS = Long.toString(30L * 24 * 3_600_000);

    private final AtomicLong numbers = new AtomicLong();
    private final AtomicLong refusals = new AtomicLong();
    private final List<String> violations = new ArrayList<>();

    /// The acknowledged keys of synchronous namespaces, oldest first. Each key is written only once.
    private final List<String> written = new ArrayList<>();

    private final Set<String> evicted = new HashSet<>();
    private boolean isSetUp;
    private long evictionsSeen;

    @Override
    public String name() {
        return "the caches";
    }

    /// Only the plain port has numbered databases.
    @Override
    public Caller callerAt(AdminClient nodes, int node) {
        String host = nodes.nodes().site().host(node);
        return new Caller(new InetSocketAddress(host, nodes.plainPorts().get(node)), TIMEOUT_MILLIS);
    }

    @Override
    public void operate(Caller caller, RandomGenerator random) throws IOException {
        try {
            if (isSetUp()) {
                write(caller, random);
            }
        } catch (RespClient.RefusedException refused) {
            // A cache refuses writes while too few nodes are up to evict. Each check requires that it has recovered.
            if (!String.valueOf(refused.getMessage()).startsWith("OOM")) {
                throw refused;
            }
            refusals.incrementAndGet();
        }
    }

    private void write(Caller caller, RandomGenerator random) throws IOException {
        caller.call("SELECT", "0");
        for (int count = 0; count < WRITES; count++) {
            caller.call("SET", "cache:" + numbers.incrementAndGet(), VALUE);
        }
        caller.call("SELECT", "1");
        for (int count = 0; count < WRITES; count++) {
            Kind kind = Kind.all().get(random.nextInt(Kind.all().size()));
            String key = kind.key("cached-" + numbers.incrementAndGet());
            caller.call("SET", key, VALUE);
            if (kind.isSynchronous()) {
                probe(caller, addAndChoose(key, random));
            }
        }
    }

    private void probe(Caller caller, String key) throws IOException {
        boolean wasEvicted = isEvicted(key);
        judge(key, wasEvicted, exists(caller, key));
    }

    private static boolean exists(Caller caller, String key) throws IOException {
        // Unlike GET, EXISTS does not count as a use of the key.
        return "1".equals(caller.call("EXISTS", key));
    }

    @Override
    public void check(Caller caller) throws IOException {
        requireWithinLimit(caller, "0", "cache:*");
        caller.call("SET", "cache:check", "1");
        requireWithinLimit(caller, "1", "*:cached-*");
        caller.call("SET", Kind.TOGETHER.key("cached-" + numbers.incrementAndGet()), VALUE);
        if (!isSetUp()) {
            caller.call("SET", KEPT, VALUE);
            for (String lock : LOCKS) {
                caller.call("KV.LOCK", lock, "drill", LOCK_MILLIS);
            }
            setUp();
        }
        for (String key : Stream.concat(Stream.of(KEPT), LOCKS.stream()).toList()) {
            judgeKept(key, exists(caller, key));
        }
    }

    /// Selects a database, and throws until eviction has brought its cache within the limit.
    private static void requireWithinLimit(Caller caller, String database, String pattern) throws IOException {
        caller.call("SELECT", database);
        long keys = Objects.requireNonNullElse(caller.call("KEYS", pattern), "")
                .lines()
                .count();
        if (keys > KEYS_MAX) {
            throw new IOException(pattern + " has " + keys + " keys, but its limit allows " + KEYS_MAX);
        }
    }

    /// Records an acknowledged key, and returns a recent key to probe.
    synchronized String addAndChoose(String key, RandomGenerator random) {
        written.add(key);
        if (written.size() > PROBED_KEYS) {
            evicted.remove(written.removeFirst());
        }
        return written.get(random.nextInt(written.size()));
    }

    synchronized boolean isEvicted(String key) {
        return evicted.contains(key);
    }

    /// @param wasEvicted whether a read had missed the key before this read began
    synchronized void judge(String key, boolean wasEvicted, boolean exists) {
        if (isSetUp && wasEvicted && exists) {
            violations.add("the evicted key " + key + " has returned, at " + OperatorDrill.timeOfDay());
        } else if (isSetUp && !exists && evicted.add(key)) {
            evictionsSeen++;
        }
    }

    synchronized void judgeKept(String key, boolean exists) {
        if (!exists) {
            violations.add(key + " must never be evicted, but is missing at " + OperatorDrill.timeOfDay());
        }
    }

    synchronized void setUp() {
        isSetUp = true;
    }

    private synchronized boolean isSetUp() {
        return isSetUp;
    }

    @Override
    public synchronized void acceptLoss() {
        isSetUp = false;
        written.clear();
        evicted.clear();
    }

    @Override
    public synchronized List<String> violations() {
        return List.copyOf(violations);
    }

    @Override
    public synchronized String summary() {
        return numbers.get() + " keys of 1 KiB sent; " + evictionsSeen + " evictions seen; " + refusals.get()
                + " times OOM";
    }
}
