package io.murmur.backup.export;

import io.murmur.backup.load.NodeRotation;
import io.murmur.backup.load.TargetCluster;
import io.murmur.backup.load.TargetCommand;
import io.murmur.backup.load.TargetSession;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.transport.redis.Resp;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Sends the reads of a move to the nodes in turn, and chooses their size and number. Not thread-safe.
///
/// Under load, a request mostly waits, so small keys are read in large batches and on several nodes at once. A backup
/// cannot do that, because it does not notice when it delays clients.
final class MoveReads implements AutoCloseable {

    private static final int SMALL_KEYS_AT_ONCE = 256;
    private static final int SMALL_BYTES_MAX = 4 << 10;
    private static final int REQUESTS_MAX = 3;

    /// Receives a reply, which may be an error, on the thread of the caller.
    interface Receiver {
        void accept(Reply reply) throws IOException, CommandFailed, InterruptedException;
    }

    private record InFlight(Future<Reply> reply, Receiver receiver) {}

    private final Deque<InFlight> inFlight = new ArrayDeque<>();
    private final NodeRotation nodes;
    private final int requestsMax;
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private long smallKeysInARow;

    /// @param givesWay whether the receiver of the keys slows down for the sake of clients
    MoveReads(TargetCluster cluster, boolean givesWay) {
        this.nodes = new NodeRotation(cluster);
        this.requestsMax = givesWay ? Math.min(REQUESTS_MAX, cluster.addresses().size()) : 1;
    }

    /// Sends a request once. First receives earlier replies until the next node has no request in flight.
    void send(List<Object> words, Receiver receiver) throws IOException, CommandFailed, InterruptedException {
        while (inFlight.size() >= (hasSmallKeys() ? requestsMax : 1)) {
            receiveOldest();
        }
        TargetSession session = nodes.next();
        List<TargetCommand> request = List.of(new TargetCommand(0, Resp.requestOf(words)));
        inFlight.add(new InFlight(
                executor.submit(() -> session.sendWithoutRetry(request).getFirst()), receiver));
    }

    boolean isIdle() {
        return inFlight.isEmpty();
    }

    /// Waits for the reply to the oldest request, and passes it on. There must be one.
    void receiveOldest() throws IOException, CommandFailed, InterruptedException {
        InFlight oldest = inFlight.remove();
        oldest.receiver().accept(await(oldest.reply()));
    }

    private static Reply await(Future<Reply> reply) throws CommandFailed, InterruptedException {
        try {
            return reply.get();
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof CommandFailed cause) {
                throw cause;
            }
            throw new IllegalStateException("a read has failed", failed);
        }
    }

    int keysAtOnce() {
        return hasSmallKeys() ? SMALL_KEYS_AT_ONCE : PagedReader.CONCURRENT_READS;
    }

    private boolean hasSmallKeys() {
        return smallKeysInARow >= SMALL_KEYS_AT_ONCE;
    }

    void onRead(DumpedKey key) {
        smallKeysInARow = key.payload().length() <= SMALL_BYTES_MAX ? smallKeysInARow + 1 : 0;
    }

    @Override
    public void close() {
        executor.shutdownNow();
        executor.close();
        nodes.close();
    }
}
