package io.murmur.it;

import static io.murmur.testing.Await.await;

import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;

/// Runs clients on threads of their own, and passes their failures on to the test.
final class KeyMoveClients implements AutoCloseable {

    interface Client extends AutoCloseable {

        /// Makes one operation, and returns whether it was acknowledged.
        boolean operate();

        @Override
        void close();
    }

    private record Running(Future<?> end, AtomicLong acknowledged) {}

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Running> running;
    private volatile boolean isStopped;

    KeyMoveClients(List<? extends Client> clients) {
        running = clients.stream().map(this::start).toList();
    }

    private Running start(Client client) {
        AtomicLong acknowledged = new AtomicLong();
        Runnable work = () -> {
            try (client) {
                while (!isStopped) {
                    // This backs off while the client's node is down or refuses.
                    await("a client is served", KeyMoveCluster.LIMIT, () -> isStopped || client.operate());
                    acknowledged.incrementAndGet();
                }
            }
        };
        return new Running(threads.submit(work), acknowledged);
    }

    /// Waits until each client has had this many further operations acknowledged.
    void awaitOperations(int count) throws InterruptedException, ExecutionException {
        List<Long> goals =
                running.stream().map(one -> one.acknowledged().get() + count).toList();
        for (int index = 0; index < running.size(); index++) {
            Running one = running.get(index);
            long goal = goals.get(index);
            await(
                    "client " + index + " is served",
                    KeyMoveCluster.LIMIT,
                    () -> one.acknowledged().get() >= goal || one.end().isDone());
            if (one.end().isDone()) {
                one.end().get();
            }
        }
    }

    void stop() throws InterruptedException, ExecutionException {
        isStopped = true;
        for (Running one : running) {
            one.end().get();
        }
    }

    @Override
    public void close() {
        isStopped = true;
        var _ = threads.shutdownNow();
        threads.close();
    }
}
