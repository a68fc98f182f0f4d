package io.murmur.node;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.machine.Key;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// Creates and sends client writes. Each write is a separate operation and is sent once.
final class Clients {

    private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private long operations;

    /// Creates a write that the client never retries.
    ClientOperation.Put put(int node, Key key, Mutation mutation) {
        return new ClientOperation.Put(
                key, mutation, null, new OperationId(node + 1, ++operations), AttemptCount.ONLY, 0);
    }

    /// Creates a write that the client may retry. The node that receives the write executes it itself.
    ClientOperation.Put named(int node, Key key, Mutation mutation) {
        return new ClientOperation.Put(
                key, mutation, null, new OperationId(node + 1, ++operations), AttemptCount.FIRST, 0);
    }

    /// Sends a write and checks that it is acknowledged.
    Outcome.Written write(ThreeNodes trio, int node, Key key, Mutation mutation) {
        return assertInstanceOf(Outcome.Written.class, trio.ask(node, put(node, key, mutation)));
    }

    /// Polls until `condition` holds, with a time limit.
    static void await(String what, Callable<Boolean> condition) throws Exception {
        long end = System.nanoTime() + WAIT_NANOS;
        while (!condition.call()) {
            assertTrue(System.nanoTime() < end, what);
            LockSupport.parkNanos(LOOK_NANOS);
        }
    }
}
