package io.murmur.lab.proxy;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/// Starts one short child process after another until it is stopped. Each inherits this JVM's sockets for a moment.
final class StartingProcesses {

    private volatile boolean isStopped;

    private final FutureTask<Void> loop = new FutureTask<>(() -> {
        while (!isStopped) {
            new ProcessBuilder("true").start().waitFor();
        }
        return null;
    });

    void start() {
        Thread.ofPlatform().daemon().start(loop);
    }

    void stop() throws InterruptedException, ExecutionException {
        isStopped = true;
        loop.get();
    }
}
