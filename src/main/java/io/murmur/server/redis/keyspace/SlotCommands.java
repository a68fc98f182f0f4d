package io.murmur.server.redis.keyspace;

import io.murmur.bytes.SlotHash;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import io.murmur.server.redis.cluster.ShownClusterCache;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.FailureReplies;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;

/// Executes `CLUSTER COUNTKEYSINSLOT` and `CLUSTER GETKEYSINSLOT`. These commands are slow and are meant for tools.
/// Keys are sorted by partition and hash rather than by slot, so the commands must list the whole partition of the
/// slot. They must also list all namespaces that keep their keys together in one group.
final class SlotCommands {

    private static final int PAGE_KEYS = 2_000;
    private static final int KEYS_MAX = 10_000;

    private final ShownClusterCache cluster;
    private final Supplier<Collection<Integer>> mixedSlotPartitions;

    /// @param mixedSlotPartitions supplies the partitions that host a namespace with `together = on`, and so can have
    ///     keys of any slot
    SlotCommands(ShownClusterCache cluster, Supplier<Collection<Integer>> mixedSlotPartitions) {
        this.cluster = cluster;
        this.mixedSlotPartitions = mixedSlotPartitions;
    }

    void count(Call call) {
        new SlotScan(call, Integer.MAX_VALUE, false).requestPage(0);
    }

    void keys(Call call) {
        SlotScan walk = new SlotScan(call, call.request().number(3, 0, KEYS_MAX), true);
        if (walk.limit == 0) {
            walk.answer();
        } else {
            walk.requestPage(0);
        }
    }

    /// Lists the partitions page by page for one command, and counts or collects the keys of its slot.
    private final class SlotScan {

        private final Call call;
        private final int slot;
        private final int limit;
        private final boolean collectsKeys;
        private final List<Reply> collectedKeys = new ArrayList<>();
        private final ArrayDeque<Integer> partitions = new ArrayDeque<>();
        private long count;

        SlotScan(Call call, int limit, boolean collectsKeys) {
            this.call = call;
            this.slot = call.request().number(2, 0, SlotHash.SLOTS - 1);
            this.limit = limit;
            this.collectsKeys = collectsKeys;
            int slotPartition = cluster.current().snapshot().partitions().ofSlot(slot);
            partitions.add(slotPartition);
            mixedSlotPartitions.get().stream()
                    .filter(other -> other != slotPartition)
                    .forEach(partitions::add);
        }

        void requestPage(long fromHash) {
            call.submit(new ClientOperation.List(partitions.element(), fromHash, PAGE_KEYS, 0), this::onPage);
        }

        private void onPage(Outcome outcome) {
            if (!(outcome instanceof Outcome.Listed(var keys, var nextHash, var isLastPage, _))) {
                call.answer(FailureReplies.of(outcome));
                return;
            }
            for (Key key : keys) {
                if (key.slot() == slot && count < limit) {
                    count++;
                    if (collectsKeys) {
                        collectedKeys.add(Reply.bulk(key.bytes()));
                    }
                }
            }
            if (isLastPage) {
                partitions.remove();
            }
            if (partitions.isEmpty() || count >= limit) {
                answer();
            } else if (call.renewTimeout()) {
                requestPage(isLastPage ? 0 : nextHash);
            } else {
                // A connection that is closing waits for the replies to all its commands.
                call.answer(FailureReplies.of(Failure.TRY_AGAIN));
            }
        }

        void answer() {
            call.answer(collectsKeys ? new Reply.Array(collectedKeys) : Reply.number(count));
        }
    }
}
