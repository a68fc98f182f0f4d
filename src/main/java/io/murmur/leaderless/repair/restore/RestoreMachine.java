package io.murmur.leaderless.repair.restore;

import io.murmur.cluster.ring.ClusterMachine;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Correlations;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Restores the rows of one node that are not as they were written. Nothing of it has to survive: whoever meets such a
/// row says so again. Not thread-safe.
public final class RestoreMachine implements ClusterMachine<RestoreInput, RestoreNotice> {

    private final RestoreSettings settings;
    private final Correlations correlations;
    /// In the order of their turns: those that have not had one first, in the order in which they were found.
    private final LinkedHashMap<Key, KeyRestore> keys = new LinkedHashMap<>();

    /// Nothing is damaged yet.
    public RestoreMachine(RestoreSettings settings, Correlations correlations) {
        this.settings = settings;
        this.correlations = correlations;
    }

    @Override
    public void on(RestoreInput input, ClusterState cluster, Now now, Outputs<RestoreNotice> out) {
        keys.values().removeIf(key -> !cluster.isReplica(key.partition()));
        switch (input) {
            case RestoreInput.Damaged row -> damaged(row, cluster, now);
            case RestoreInput.Replied(var from, var reply) -> replied(from, reply, now, out);
            case RestoreInput.Ticked(var mayAct) -> tick(mayAct, cluster, now, out);
        }
        keys.values().removeIf(KeyRestore::isRestored);
    }

    /// Keys that wait, or are being restored.
    public int waiting() {
        return keys.size();
    }

    /// A key that nobody else holds stays as it is: to show nothing would be wrong.
    private void damaged(RestoreInput.Damaged row, ClusterState cluster, Now now) {
        boolean isHeldByOthers =
                cluster.isReplica(row.partition()) && cluster.partitionMap().replicationFactor() > 1;
        if (isHeldByOthers && keys.size() < settings.keysMax()) {
            keys.computeIfAbsent(row.key(), _ -> new KeyRestore(cluster.self(), row, settings, correlations, now));
        }
    }

    private void replied(NodeId from, ReplicaReply reply, Now now, Outputs<RestoreNotice> out) {
        for (KeyRestore key : keys.values()) {
            if (key.isAsked(reply.correlation())) {
                key.on(from, reply, now, out);
                return;
            }
        }
    }

    private void tick(boolean mayAct, ClusterState cluster, Now now, Outputs<RestoreNotice> out) {
        int underWay = 0;
        for (KeyRestore key : keys.values()) {
            key.tick(now, out);
            underWay += key.isUnderWay() ? 1 : 0;
        }
        if (mayAct && underWay < Math.min(settings.atOnce(), keys.size())) {
            begin(settings.atOnce() - underWay, cluster, now, out);
        }
    }

    /// Whoever begins is last in line from then on: those who wait for replicas that are away must not keep the others
    /// from their turn.
    private void begin(int most, ClusterState cluster, Now now, Outputs<?> out) {
        List<Map.Entry<Key, KeyRestore>> due = keys.entrySet().stream()
                .filter(entry -> entry.getValue().isDue(now))
                .limit(most)
                .toList();
        for (var entry : due) {
            KeyRestore key = entry.getValue();
            keys.putLast(entry.getKey(), key);
            key.begin(cluster.replicasOf(key.partition()), now, out);
        }
    }
}
