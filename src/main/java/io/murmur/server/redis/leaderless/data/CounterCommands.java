package io.murmur.server.redis.leaderless.data;

import io.murmur.leaderless.value.type.counter.CounterAdd;
import io.murmur.resp.CommandError;
import io.murmur.resp.Reply;
import io.murmur.server.redis.command.Call;

/// Implements `INCR`, `DECR`, `INCRBY` and `DECRBY` for leaderless (`active` and `passive`) keys. Concurrent
/// increments add up, even if they were made on different sides of a network partition.
final class CounterCommands {

    private final DataDependencies dependencies;

    CounterCommands(DataDependencies dependencies) {
        this.dependencies = dependencies;
    }

    void increment(Call call) {
        add(call, 1);
    }

    void decrement(Call call) {
        add(call, -1);
    }

    void incrementBy(Call call) {
        add(call, call.request().number(2));
    }

    void decrementBy(Call call) {
        long amount = call.request().number(2);
        // This value cannot be negated.
        if (amount == Long.MIN_VALUE) {
            throw new CommandError("decrement would overflow");
        }
        add(call, -amount);
    }

    private void add(Call call, long amount) {
        dependencies.write(call, new CounterAdd(amount), written -> Reply.number(written.number()));
    }
}
