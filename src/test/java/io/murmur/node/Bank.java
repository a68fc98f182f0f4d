package io.murmur.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.server.redis.fixture.RawClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Clients that move money between the accounts of the namespace `spread`, each transfer in one transaction.
final class Bank implements AutoCloseable {

    static final int ACCOUNTS = 20;
    static final long TOTAL = ACCOUNTS * 1_000L;

    private final AtomicBoolean isOpen = new AtomicBoolean(true);
    private final AtomicLong transfers = new AtomicLong();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<Void>> clients = new ArrayList<>();

    /// Creates the accounts, and starts a client for each port.
    Bank(int... ports) throws IOException {
        try (RawClient client = new RawClient(ports[0])) {
            for (int account = 0; account < ACCOUNTS; account++) {
                assertEquals("OK", client.ask("SET", nameOf(account), Long.toString(TOTAL / ACCOUNTS)));
            }
        }
        for (int port : ports) {
            Random random = new Random(clients.size());
            clients.add(threads.submit(() -> transfer(port, random)));
        }
    }

    private static String nameOf(int account) {
        return "spread:account" + account;
    }

    private @Nullable Void transfer(int port, Random random) throws IOException {
        try (RawClient client = new RawClient(port)) {
            while (isOpen.get()) {
                String amount = Integer.toString(1 + random.nextInt(100));
                client.ask("MULTI");
                client.ask("DECRBY", nameOf(random.nextInt(ACCOUNTS)), amount);
                client.ask("INCRBY", nameOf(random.nextInt(ACCOUNTS)), amount);
                transfers.addAndGet(client.ask("EXEC").startsWith("-") ? 0 : 1);
            }
        }
        return null;
    }

    long transfers() {
        return transfers.get();
    }

    /// Returns the sum of all accounts on a server. No transfers may be running on that server.
    static long totalAt(int port) throws IOException {
        long total = 0;
        try (RawClient client = new RawClient(port)) {
            for (int account = 0; account < ACCOUNTS; account++) {
                total += Long.parseLong(client.ask("GET", nameOf(account)).replace("\"", ""));
            }
        }
        return total;
    }

    @Override
    public void close() throws ExecutionException {
        isOpen.set(false);
        threads.close();
        for (Future<Void> client : clients) {
            if (client.state() == Future.State.FAILED) {
                throw new ExecutionException(client.exceptionNow());
            }
        }
    }
}
