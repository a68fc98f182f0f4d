package io.murmur.server.redis.keyspace;

import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.Key;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.server.redis.cluster.ShownCluster;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.FailureReplies;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;

/// Executes `RANDOMKEY`. It lists several keys from a random position on, and picks one of them at random. With a
/// single candidate, a key that follows a large gap between hashes would be chosen too often. If there are only a few
/// keys, all have the same probability.
final class RandomKey implements KeyWalk.Visitor {

    private static final int CANDIDATE_COUNT = 16;

    private final Call call;
    private final ShownCluster cluster;
    private final TreeSet<Key> candidates = new TreeSet<>();
    private KeyWalk walk;
    private boolean hasWrappedAround;

    RandomKey(Call call, ShownCluster cluster) {
        this.call = call;
        this.cluster = cluster;
        this.walk = new KeyWalk(call, cluster, this, randomPosition(cluster));
    }

    private static ScanCursor randomPosition(ShownCluster assignment) {
        List<Integer> partitions = assignment.localPartitions();
        ThreadLocalRandom random = ThreadLocalRandom.current();
        return partitions.isEmpty()
                ? ScanCursor.START
                : new ScanCursor(
                        null,
                        assignment
                                .snapshot()
                                .partitions()
                                .firstSlotOf(partitions.get(random.nextInt(partitions.size()))),
                        random.nextLong());
    }

    void begin() {
        walk.proceed();
    }

    @Override
    public void onKeys(List<Key> keys) {
        candidates.addAll(keys);
    }

    @Override
    public int keysWanted() {
        return Math.max(0, CANDIDATE_COUNT - candidates.size());
    }

    /// Replies with a random candidate. If the last key was reached with too few candidates, the iteration first
    /// wraps around to the beginning once.
    @Override
    public void onStopped() {
        if (keysWanted() > 0 && !hasWrappedAround) {
            hasWrappedAround = true;
            walk = new KeyWalk(call, cluster, this, ScanCursor.START);
            walk.proceed();
            return;
        }
        int chosenIndex = ThreadLocalRandom.current().nextInt(Math.max(1, candidates.size()));
        call.answer(candidates.stream()
                .skip(chosenIndex)
                .findFirst()
                .map(key -> Reply.bulk(key.name()))
                .orElse(Replies.NULL));
    }

    @Override
    public void onFailure(Outcome outcome) {
        call.answer(FailureReplies.of(outcome));
    }
}
