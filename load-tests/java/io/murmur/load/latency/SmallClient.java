package io.murmur.load.latency;

import io.murmur.load.target.RespClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/// Sends small requests of one kind to one node at a fixed rate, like an application with a pool of connections.
///
/// Latency counts from the time a request was due until its reply has been read. A pause therefore shows in every
/// request that it delays, and so does a delay in waking this client. Each request takes the next free connection, so
/// it waits for an earlier request only if all connections are busy.
///
/// Each connection has its own key in a database that the loads do not use. No key of a reader is ever written again.
final class SmallClient implements AutoCloseable {

    private static final int TIMEOUT_MILLIS = 60_000;
    private static final String DATABASE = "2";
    private static final String VALUE = "small";

    private final String name;
    private final boolean writes;
    private final long intervalNanos;
    private final long startNanos;
    private final List<RespClient> connections = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final AtomicLong upcoming = new AtomicLong();
    private final Samples samples = new Samples();
    private volatile long stopNanos = Long.MAX_VALUE;

    /// Connects and starts sending.
    ///
    /// @param place the role of the node, for the report
    /// @param pool the number of connections
    SmallClient(String place, InetSocketAddress address, boolean writes, int perSecond, int pool) throws IOException {
        this.writes = writes;
        name = (writes ? "SET" : "GET") + " at the " + place;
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

    private String key(int connection) {
        return name + " " + connection;
    }

    private void send(int connection) {
        for (long dueNanos = nextDueNanos(); await(dueNanos); dueNanos = nextDueNanos()) {
            String error = request(connection, dueNanos);
            samples.add(dueNanos, System.nanoTime(), error);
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
            if (writes) {
                connections.get(connection).expect("OK", "SET", key(connection), Long.toString(dueNanos));
            } else {
                connections.get(connection).expect(VALUE, "GET", key(connection));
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
