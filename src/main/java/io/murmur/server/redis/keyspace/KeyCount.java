package io.murmur.server.redis.keyspace;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.Key;
import io.murmur.server.redis.cluster.ShownCluster;
import io.murmur.server.redis.command.Call;
import java.util.List;
import java.util.function.Consumer;

/// Counts the keys that clients of a port can see, for `DBSIZE` and `INFO`. It asks one replica of each partition,
/// and sends all requests at once.
final class KeyCount {

    private KeyCount() {}

    /// Counts the keys on behalf of `call`.
    ///
    /// @param mayEstimate true to estimate the counts of all databases, false to count the selected database
    ///     exactly
    /// @param onDone receives [Outcome.Counted], or the error of a partition that could not be counted
    static void count(Call call, ShownCluster cluster, boolean mayEstimate, Consumer<Outcome> onDone) {
        int databaseMask = mayEstimate ? Key.ALL_DATABASES : 1 << call.session().database();
        List<Integer> partitions = cluster.localPartitions();
        Sum sum = new Sum(partitions.size(), onDone);
        partitions.forEach(
                partition -> call.submit(new ClientOperation.Count(partition, mayEstimate, databaseMask), sum::add));
        if (partitions.isEmpty()) {
            onDone.accept(new Outcome.Counted(0));
        }
    }

    /// Adds up the counts of the partitions, and passes on the total or the first failure.
    private static final class Sum {

        private final Consumer<Outcome> onDone;
        private int remaining;
        private Outcome result = new Outcome.Counted(0);

        Sum(int remaining, Consumer<Outcome> onDone) {
            this.remaining = remaining;
            this.onDone = onDone;
        }

        void add(Outcome outcome) {
            if (result instanceof Outcome.Counted(var sum)) {
                result = outcome instanceof Outcome.Counted(var keys) ? new Outcome.Counted(sum.plus(keys)) : outcome;
            }
            remaining--;
            if (remaining == 0) {
                onDone.accept(result);
            }
        }
    }
}
