package io.murmur.load.crowd;

import io.murmur.load.target.Caller;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// Publishes messages to a crowd of subscribers until it is closed: 100 bytes a second to all subscribers, and 4 MiB
/// a second to the slow ones.
final class Publisher implements AutoCloseable {

    static final String NEWS = "crowd:news";
    static final String BUSY = "crowd:busy";

    private static final int PER_SECOND = 64;
    private static final int TIMEOUT_MILLIS = 5_000;

    private final CompletableFuture<?> done;
    private volatile boolean running = true;

    Publisher(InetSocketAddress server) {
        done = CompletableFuture.runAsync(() -> run(server), Thread.ofPlatform().name("publisher")::start);
    }

    private void run(InetSocketAddress server) {
        String large = "x".repeat(CrowdBehaviour.LARGE_BYTES);
        long began = System.nanoTime();
        try (Caller caller = new Caller(server, TIMEOUT_MILLIS)) {
            if (!caller.connect()) {
                throw new IOException("the publisher cannot connect");
            }
            for (long sent = 0; running; sent++) {
                LockSupport.parkNanos(began + TimeUnit.SECONDS.toNanos(sent) / PER_SECOND - System.nanoTime());
                caller.call("PUBLISH", BUSY, large);
                if (sent % PER_SECOND == 0) {
                    caller.call("PUBLISH", NEWS, "x".repeat(100));
                }
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Override
    public void close() {
        running = false;
        done.join();
    }
}
