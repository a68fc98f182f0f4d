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
    /// @param then receives [Outcome.Counted], or the error of a partition that could not be counted
    static void count(Call call, ShownCluster cluster, boolean mayEstimate, Consumer<Outcome> then) {
        int databases = mayEstimate ? Key.ALL_DATABASES : 1 << call.session().database();
        List<Integer> partitions = cluster.mine();
        Sum sum = new Sum(partitions.size(), then);
        partitions.forEach(
                partition -> call.submit(new ClientOperation.Count(partition, mayEstimate, databases), sum::add));
        if (partitions.isEmpty()) {
            then.accept(new Outcome.Counted(0));
        }
    }

    /// Adds up the counts of the partitions, and passes on the total or the first failure.
    private static final class Sum {

        private final Consumer<Outcome> then;
        private int waiting;
        private Outcome result = new Outcome.Counted(0);

        Sum(int waiting, Consumer<Outcome> then) {
            this.waiting = waiting;
            this.then = then;
        }

        void add(Outcome outcome) {
            if (result instanceof Outcome.Counted(var sum)) {
                result = outcome instanceof Outcome.Counted(var keys) ? new Outcome.Counted(sum.plus(keys)) : outcome;
            }
            waiting--;
            if (waiting == 0) {
                then.accept(result);
            }
        }
    }
}
