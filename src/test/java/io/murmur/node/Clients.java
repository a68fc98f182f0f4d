package io.murmur.node;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.machine.Key;

/// Creates and sends client writes. Each write is a separate operation and is sent once.
final class Clients {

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
}
