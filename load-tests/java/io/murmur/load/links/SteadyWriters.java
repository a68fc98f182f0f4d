package io.murmur.load.links;

import io.murmur.lab.probe.Waits;
import io.murmur.resp.Reply;
import io.murmur.transport.redis.RedisConnection;
import io.murmur.transport.redis.Resp;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/// Clients that set new keys to random values in east, at a fixed total rate.
final class SteadyWriters implements AutoCloseable {

    static final int KEY_BYTES = 16;

    private static final int CLIENTS = 24;
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final AtomicLong written = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private volatile boolean isClosed;

    SteadyWriters(LinkedFleet fleet, int perSecond, int valueBytes) {
        for (int client = 0; client < CLIENTS; client++) {
            int number = client;
            threads.execute(() -> write(fleet, number, NANOS_PER_SECOND * CLIENTS / perSecond, valueBytes));
        }
    }

    private void write(LinkedFleet fleet, int client, long intervalNanos, int valueBytes) {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        long dueNanos = System.nanoTime() + intervalNanos * client / CLIENTS;
        try (RedisConnection connection = fleet.connect(LinkedFleet.EAST, client)) {
            while (!isClosed) {
                LockSupport.parkNanos(dueNanos - System.nanoTime());
                // A client that was held up does not make up for more than one write.
                dueNanos = Math.max(dueNanos + intervalNanos, System.nanoTime());
                byte[] key = new byte[KEY_BYTES];
                byte[] value = new byte[valueBytes];
                random.nextBytes(key);
                random.nextBytes(value);
                connection.write(List.of(Resp.request("SET", key, value)));
                (connection.receive() instanceof Reply.Failure ? failed : written).incrementAndGet();
            }
        } catch (IOException _) {
            failed.incrementAndGet();
        }
    }

    long written() {
        return written.get();
    }

    long failed() {
        return failed.get();
    }

    void awaitBytes(long bytes, int valueBytes) throws IOException, InterruptedException {
        for (long goal = bytes / valueBytes; written() < goal; ) {
            long before = written();
            Waits.until(() -> written() > before ? null : "no write succeeds");
        }
    }

    @Override
    public void close() {
        isClosed = true;
        threads.close();
    }
}
