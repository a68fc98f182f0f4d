package io.murmur.load.javaclient;

import io.murmur.client.MurmurException;
import io.murmur.load.drill.Findings;
import io.murmur.load.scene.NodeFault;
import io.murmur.load.target.Caller;
import io.murmur.load.target.Pause;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// Measures for how long the near cache returns an old value after another client's write was acknowledged.
///
/// Each key has a thread that caches it, overwrites it through a healthy node, and reads until the new value appears.
/// It writes again only then, so a later invalidation cannot hide a missed one.
///
/// The caching client reads `raft` keys from their leader. The other keys are spread over all nodes, so each fault
/// hits the node that some of them were read from.
final class Staleness {

    private static final int KEYS = 12;
    private static final long CACHE_BYTES = 1 << 20;
    private static final long FAULT_MILLIS = 4_000;
    private static final long CALM_MILLIS = 1_000;
    private static final int WRITE_PAUSE_MILLIS_MAX = 200;
    private static final int WRITE_TIMEOUT_MILLIS = 6_000;
    private static final long POLL_NANOS = TimeUnit.MICROSECONDS.toNanos(100);
    private static final long GIVE_UP_NANOS = TimeUnit.SECONDS.toNanos(20);

    /// The limit for staleness. It is shorter than a fault, so a cache that stays stale until the fault ends fails
    /// the check.
    private static final long STALE_MILLIS_MAX = 3_000;

    private record Sample(Namespace namespace, long staleNanos) {}

    private final Cluster cluster;
    private final List<Namespace> namespaces;
    private final Findings findings;

    Staleness(Cluster cluster, List<Namespace> namespaces, Findings findings) {
        this.cluster = cluster;
        this.namespaces = namespaces;
        this.findings = findings;
    }

    void measure() throws IOException {
        try (Driver caching = new Driver.Murmur(cluster.addresses(), CACHE_BYTES)) {
            stage("no fault", caching, null, cluster.leader());
            for (NodeFault hit : List.of(NodeFault.PAUSED, NodeFault.CUT_OFF, NodeFault.KILLED)) {
                if (hit != NodeFault.CUT_OFF || cluster.canPartition()) {
                    String fault = hit.name().toLowerCase(Locale.ROOT).replace('_', ' ');
                    stage("leader " + fault, caching, hit, cluster.leader());
                    stage("follower " + fault, caching, hit, cluster.follower());
                } else {
                    findings.notShown("network partitions: they need root, iproute2 and iptables");
                }
            }
        }
    }

    private void stage(String name, Driver caching, @Nullable NodeFault hit, int victim) throws IOException {
        Queue<Sample> samples = new ConcurrentLinkedQueue<>();
        AtomicBoolean isOver = new AtomicBoolean();
        InetSocketAddress healthy = cluster.addressBeside(victim);
        Threads threads = Threads.start(KEYS * namespaces.size(), number -> {
            Namespace namespace = namespaces.get(number / KEYS);
            String key = namespace.key(name + ":" + number);
            try (Caller writer = new Caller(healthy, WRITE_TIMEOUT_MILLIS)) {
                for (int version = 0; !isOver.get(); version++) {
                    Pause.millis(ThreadLocalRandom.current().nextInt(WRITE_PAUSE_MILLIS_MAX));
                    // Only a read from the cache is complete when it returns.
                    boolean isCached =
                            caching.getAsync(key).toCompletableFuture().isDone();
                    String value = Integer.toString(version);
                    boolean isWritten = write(writer, key, value, isOver);
                    long staleNanos = isWritten ? staleNanos(caching, key, value) : 0;
                    if (isCached && isWritten) {
                        samples.add(new Sample(namespace, staleNanos));
                    }
                }
            }
        });
        try {
            Pause.millis(CALM_MILLIS);
            if (hit == null) {
                Pause.millis(2 * FAULT_MILLIS);
            } else {
                cluster.hit(hit, victim, FAULT_MILLIS);
            }
            Pause.millis(CALM_MILLIS);
        } finally {
            isOver.set(true);
            threads.join();
        }
        namespaces.forEach(namespace -> report(name, namespace, samples));
    }

    /// Retries until the write is acknowledged. Returns false if the stage ends first.
    private static boolean write(Caller writer, String key, String value, AtomicBoolean isOver) {
        while (!isOver.get()) {
            try {
                writer.connect();
                writer.call("SET", key, value);
                return true;
            } catch (IOException failed) {
                Pause.millis(10);
            }
        }
        return false;
    }

    /// Returns the time from now to the start of the last read that returns another value; 0 if none does.
    private static long staleNanos(Driver caching, String key, String value) {
        long acknowledgedNanos = System.nanoTime();
        long staleNanos = 0;
        for (long elapsed = 0; elapsed < GIVE_UP_NANOS; elapsed = System.nanoTime() - acknowledgedNanos) {
            try {
                if (value.equals(caching.get(key))) {
                    return staleNanos;
                }
                staleNanos = Math.max(1, elapsed);
                LockSupport.parkNanos(POLL_NANOS + elapsed / 100);
            } catch (MurmurException failed) {
                Pause.millis(10);
            }
        }
        return GIVE_UP_NANOS;
    }

    private void report(String stage, Namespace namespace, Queue<Sample> samples) {
        double[] millis = samples.stream()
                .filter(sample -> sample.namespace() == namespace)
                .mapToDouble(sample -> sample.staleNanos() / 1e6)
                .sorted()
                .toArray();
        if (millis.length == 0) {
            findings.fault(namespace + ", " + stage + ": nothing was cached");
            return;
        }
        double longest = millis[millis.length - 1];
        String line = String.format(
                Locale.ROOT,
                "%-7s %-17s %5d writes, %5d read stale; ms: median %.1f, p99 %.1f, maximum %.1f",
                namespace,
                stage,
                millis.length,
                samples.stream()
                        .filter(sample -> sample.namespace() == namespace && sample.staleNanos() > 0)
                        .count(),
                millis[millis.length / 2],
                millis[millis.length * 99 / 100],
                longest);
        System.err.println(line);
        findings.say(line);
        if (longest > STALE_MILLIS_MAX) {
            findings.fault(
                    namespace + ", " + stage + ": the cache was stale for more than " + STALE_MILLIS_MAX + " ms");
        }
    }
}
