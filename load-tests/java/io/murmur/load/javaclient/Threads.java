package io.murmur.load.javaclient;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/// Platform threads that run the same task.
record Threads(List<CompletableFuture<Void>> ends) {

    /// @param task receives the number of its thread
    static Threads start(int count, IntConsumer task) {
        return new Threads(IntStream.range(0, count)
                .mapToObj(number -> CompletableFuture.runAsync(
                        () -> task.accept(number), Thread.ofPlatform().daemon()::start))
                .toList());
    }

    boolean hasEnded() {
        return ends.stream().allMatch(CompletableFuture::isDone);
    }

    /// Waits for all threads, and throws if one has failed.
    void join() {
        ends.forEach(CompletableFuture::join);
    }
}
