package io.murmur.cli.process;

import io.murmur.tool.ExitCode;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Runs a task that must stop cleanly when the process receives SIGTERM or Ctrl-C.
///
/// State transitions:
///
/// - Running -> Ended: the task returns by itself, and the process exits normally.
/// - Running -> Stopping: the process receives a signal, and this class asks the task to stop.
/// - Stopping -> Ended: the task returns, and the process exits with the task's exit code. Without this, a JVM that
///   is stopped by a signal would report 143 even after a clean stop.
/// - Stopping -> Abandoned: the task takes too long, and the process exits with a failure.
public final class GracefulExit {

    private final ProcessControl process;
    private final CompletableFuture<Integer> exitCodeFuture = new CompletableFuture<>();

    public GracefulExit(ProcessControl process) {
        this.process = process;
    }

    /// Runs `task` to completion and returns its exit code.
    ///
    /// @param stop asks `task` to return soon; called at most once, from another thread
    /// @param timeoutMillis how long `task` may take to return after `stop` was called
    public int run(Callable<Integer> task, Runnable stop, long timeoutMillis) throws Exception {
        process.onShutdown(() -> shutDown(stop, timeoutMillis));
        try {
            int code = task.call();
            exitCodeFuture.complete(code);
            return code;
        } finally {
            // Has no effect if the body has returned.
            exitCodeFuture.complete(ExitCode.FAILURE);
        }
    }

    private void shutDown(Runnable stop, long timeoutMillis) {
        if (exitCodeFuture.isDone()) {
            return;
        }
        Thread.ofPlatform().name("murmur-stop").daemon(true).start(stop);
        // Only `halt` can set the exit code from within a shutdown hook. `exit` would block forever.
        process.halt(awaitExitCode(timeoutMillis));
    }

    private int awaitExitCode(long timeoutMillis) {
        try {
            return exitCodeFuture.get(timeoutMillis, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException | InterruptedException notStopped) {
            process.printError("murmur: did not stop within " + timeoutMillis + " ms; exiting anyway");
            return ExitCode.FAILURE;
        }
    }
}
