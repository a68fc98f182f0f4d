package io.murmur.backup.move;

import io.murmur.backup.load.TargetCluster;
import io.murmur.backup.load.TargetSession;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/// Sends a subcommand of `KV.MOVE` to all members at once. These requests can take long, so they do not use the
/// connections of [Members]. Not thread-safe.
final class AllNodes implements AutoCloseable {

    private final List<TargetSession> sessions;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    AllNodes(TargetCluster cluster) {
        this.sessions = cluster.sessionPerNode();
    }

    /// Returns the reply of each member, or throws the first error.
    List<Reply> ask(Object... arguments) throws CommandFailed, InterruptedException {
        Object[] command =
                Stream.concat(Stream.of("KV.MOVE"), Stream.of(arguments)).toArray();
        List<Reply> replies = new ArrayList<>();
        for (Future<Reply> reply : threads.invokeAll(sessions.stream()
                .<Callable<Reply>>map(session -> () -> session.sendOrThrow(0, command))
                .toList())) {
            if (reply.state() == Future.State.FAILED && reply.exceptionNow() instanceof CommandFailed failed) {
                throw failed;
            } else if (reply.state() == Future.State.FAILED) {
                throw new IllegalStateException("a member could not be asked", reply.exceptionNow());
            }
            replies.add(reply.resultNow());
        }
        return replies;
    }

    @Override
    public void close() {
        threads.shutdownNow();
        sessions.forEach(TargetSession::close);
    }
}
