package io.murmur.server.redis.connection;

import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.Key;

/// Estimates the memory, in bytes, that the outcome of an operation holds.
final class OutcomeWeight {

    private static final int OVERHEAD_BYTES = 32;

    private OutcomeWeight() {}

    static long of(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Read(var object) ->
                (long) OVERHEAD_BYTES * object.siblings().size() + object.valueBytes();
            case Outcome.LookedUp(var element, _) -> OVERHEAD_BYTES + (long) element.valueBytes();
            case Outcome.Listed(var keys, _, _, _) -> {
                long weight = 0;
                for (Key key : keys) {
                    weight += OVERHEAD_BYTES + (long) key.length();
                }
                yield weight;
            }
            case Outcome.Executed executed -> executed.result().length();
            case Outcome.Written _, Outcome.Described _, Outcome.Counted _, Outcome.Failed _ -> 0;
        };
    }
}
