package io.murmur.it;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.lab.linear.LinearizabilityChecker;
import io.murmur.lab.linear.Operation;
import io.murmur.lab.linear.Operation.Outcome;
import io.murmur.lab.linear.Verdict;
import io.murmur.load.target.RespClient;
import io.murmur.resp.Reply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// One client at each node, which all use the same few keys and record what they see. While the namespace moves only
/// between `raft` and `paxos`, that history must be linearizable.
final class KeyMoveHistory implements AutoCloseable {

    /// `#` stands for a value that no other command has.
    private static final List<String> COMMANDS = List.of(
            "GET m:shared:register",
            "SET m:shared:register #",
            "SET m:shared:register # GET",
            "SET m:shared:claim # NX",
            "GETDEL m:shared:claim",
            "INCR m:shared:counter",
            "GET m:shared:counter",
            "HSET m:shared:hash field #",
            "HGET m:shared:hash field");

    private static final int ROUND_OPERATIONS = 50;

    private final KeyMoveCluster cluster;
    private final Queue<Operation> operations = new ConcurrentLinkedQueue<>();
    private final KeyMoveClients clients;

    KeyMoveHistory(KeyMoveCluster cluster) {
        this.cluster = cluster;
        clients = new KeyMoveClients(
                IntStream.range(0, KeyMoveCluster.NODES).mapToObj(Recorder::new).toList());
    }

    /// Waits until the history has further replies from each node.
    void awaitRound() throws InterruptedException, ExecutionException {
        clients.awaitOperations(ROUND_OPERATIONS);
    }

    void stopAndAssertLinearizable() throws InterruptedException, ExecutionException {
        clients.stop();
        assertEquals(
                new Verdict.Linearizable(),
                new LinearizabilityChecker(LinearizabilityChecker.RUNS_MAX).check(List.copyOf(operations)));
    }

    @Override
    public void close() {
        clients.close();
    }

    private final class Recorder implements KeyMoveClients.Client {
        private final int node;
        private final SplittableRandom random;
        private @Nullable RespClient connection;
        private long count;

        /// Whether the last command has failed. Writes with unknown outcomes multiply the checker's work, so the
        /// client then only reads until it is served again.
        private boolean hasFailed;

        Recorder(int node) {
            this.node = node;
            this.random = new SplittableRandom(node);
        }

        @Override
        public boolean operate() {
            try {
                if (connection == null) {
                    connection = new RespClient(cluster.address(node), KeyMoveCluster.REPLY_MILLIS);
                }
            } catch (IOException _) {
                return false;
            }
            String command = COMMANDS.get(hasFailed ? 0 : random.nextInt(COMMANDS.size()));
            String[] words = command.replace("#", node + "-" + ++count).split(" ", -1);
            long sentNanos = System.nanoTime();
            Operation operation = Operation.single("node " + node, sentNanos, send(connection, words), words);
            operations.add(operation);
            hasFailed = !operation.isAnswered();
            return !hasFailed;
        }

        private Outcome send(RespClient client, String[] words) {
            try {
                client.send(words);
                Reply reply = client.answer();
                if (reply instanceof Reply.Failure failure) {
                    throw new RespClient.RefusedException(failure.code() + " " + failure.message());
                }
                return new Outcome.Answered(System.nanoTime(), reply);
            } catch (IOException failed) {
                KeyMoveCluster.requireDocumented(failed);
                close();
                return KeyMoveCluster.isNotExecuted(failed) ? new Outcome.Refused() : new Outcome.Unanswered();
            }
        }

        @Override
        public void close() {
            try (RespClient _ = connection) {
                connection = null;
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }
    }
}
