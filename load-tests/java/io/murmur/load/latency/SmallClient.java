package io.murmur.load.latency;

import io.murmur.load.target.RespClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/// Sends small requests of one kind to one node at a fixed rate, like an application with a pool of connections.
///
/// Each request takes the next free connection, and its latency counts until its reply has been read. If all
/// connections were busy when it was due, it counts from that time, so a pause of the server shows in every request
/// that it delays. Otherwise it counts from the wake-up of its thread, because the server does not cause that delay.
///
/// The keys are in a database that the loads do not use. No key of a reader is ever written again.
final class SmallClient implements AutoCloseable {

    enum Kind {
        /// Each connection reads its own key.
        GET,
        /// Each connection writes its own key.
        SET,
        /// Writes values of 100 bytes to random keys out of 100,000.
        SET_MANY
    }

    private static final int TIMEOUT_MILLIS = 60_000;
    private static final String DATABASE = "2";
    private static final String VALUE = "small";
    private static final int MANY_KEYS = 100_000;
    private static final int MANY_VALUE_BYTES = 100;

    private final String name;
    private final Kind kind;
    private final long intervalNanos;
    private final long startNanos;
    private final List<RespClient> connections = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final AtomicLong upcoming = new AtomicLong();
    private final Samples samples;
    private final Samples wakeUps = new Samples();
    private volatile long stopNanos = Long.MAX_VALUE;

    /// Connects and starts sending.
    ///
    /// @param place the role of the node, for the report
    /// @param pool the number of connections
    /// @param samples receives the requests
    SmallClient(String place, InetSocketAddress address, Kind kind, int perSecond, int pool, Samples samples)
            throws IOException {
        this.samples = samples;
        this.kind = kind;
        name = (kind == Kind.GET ? "GET" : "SET") + " at the " + place;
        intervalNanos = 1_000_000_000L / perSecond;
        for (int index = 0; index < pool; index++) {
            RespClient connection = new RespClient(address, TIMEOUT_MILLIS);
            connections.add(connection);
            connection.expect("OK", "SELECT", DATABASE);
            connection.expect("OK", "SET", key(index), VALUE);
        }
        startNanos = System.nanoTime();
        for (int index = 0; index < pool; index++) {
            int own = index;
            threads.add(Thread.ofPlatform().daemon().name("small client").start(() -> send(own)));
        }
    }

    String name() {
        return name;
    }

    /// Returns the latencies of the requests that were due in these periods. Call it after [#close].
    Samples.Seen seen(List<Window> windows) {
        return samples.in(windows);
    }

    /// Returns how late this client's threads woke up for the requests of these periods. The threads of a node wait
    /// about as long for a core. Call it after [#close].
    Samples.Seen wakeUps(List<Window> windows) {
        return wakeUps.in(windows);
    }

    private String key(int connection) {
        return name + " " + connection;
    }

    private void send(int connection) {
        while (true) {
            long dueNanos = nextDueNanos();
            boolean isEarly = System.nanoTime() < dueNanos;
            if (!await(dueNanos)) {
                return;
            }
            long beginNanos = isEarly ? System.nanoTime() : dueNanos;
            String error = request(connection, dueNanos);
            samples.add(beginNanos, System.nanoTime(), error);
            if (isEarly) {
                wakeUps.add(dueNanos, beginNanos, "");
            }
        }
    }

    /// Returns false if the client stops before this time.
    private boolean await(long dueNanos) {
        while (System.nanoTime() < dueNanos && dueNanos <= stopNanos) {
            LockSupport.parkNanos(dueNanos - System.nanoTime());
        }
        return dueNanos <= stopNanos;
    }

    private long nextDueNanos() {
        return startNanos + upcoming.getAndIncrement() * intervalNanos;
    }

    /// Returns the error or a description of a wrong reply, or an empty string.
    private String request(int connection, long dueNanos) {
        try {
            RespClient client = connections.get(connection);
            switch (kind) {
                case GET -> client.expect(VALUE, "GET", key(connection));
                case SET -> client.expect("OK", "SET", key(connection), Long.toString(dueNanos));
                case SET_MANY -> {
                    String stamp = Long.toString(dueNanos);
                    String value = stamp + "x".repeat(MANY_VALUE_BYTES - stamp.length());
                    client.expect(
                            "OK", "SET", "key:" + ThreadLocalRandom.current().nextInt(MANY_KEYS), value);
                }
            }
            return "";
        } catch (IOException e) {
            return e.toString();
        }
    }

    /// Waits until all requests that were due by now have a reply, and disconnects.
    @Override
    public void close() throws IOException {
        stopNanos = System.nanoTime();
        threads.forEach(LockSupport::unpark);
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        } finally {
            for (RespClient connection : connections) {
                connection.close();
            }
        }
    }
}
