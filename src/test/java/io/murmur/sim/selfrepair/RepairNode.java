package io.murmur.sim.selfrepair;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.selfrepair.SelfRepairSettings;
import io.murmur.cluster.selfrepair.SelfRepairStatus;
import io.murmur.cluster.selfrepair.SetAsideRule;
import io.murmur.consensus.steward.EpochMessage;
import io.murmur.consensus.steward.Promise;
import io.murmur.machine.NodeId;
import io.murmur.sim.World;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/// A simulated machine with a fixed name and address. Its volume can be exchanged. With an empty volume it asks to
/// join, and with that of a member it runs a [RepairProcess]. At each start, [SetAsideRule] decides whether the node
/// gives up its volume. The rows of such a volume are gone for the cluster.
final class RepairNode {

    private static final long TICK_NANOS = 125 * World.MILLI;
    private static final int TICKS_PER_JOIN_REQUEST = 4;

    /// The settings for the next start.
    SelfRepairSettings settings = RepairCluster.SETTINGS;

    long spareBytes = 1L << 40;
    boolean isDiskFull;
    List<String> weakNamespaces = List.of();
    /// Whether the process is stalled. It then loses the messages that arrive.
    boolean isStalled;

    private final RepairCluster cluster;
    private final String name;
    private final SplittableRandom random;
    private Volume volume;
    private boolean isUp;
    private @Nullable RepairProcess process;
    private long ticks;
    private long restartedNanos;

    RepairNode(RepairCluster cluster, String name, Volume volume) {
        this.cluster = cluster;
        this.name = name;
        this.volume = volume;
        this.random = cluster.world().stream();
        cluster.world().after(random.nextLong(TICK_NANOS), this::tick);
    }

    String name() {
        return name;
    }

    Volume volume() {
        return volume;
    }

    /// Returns the process if it is that of a member and is not stalled, and otherwise null.
    @Nullable
    RepairProcess process() {
        return isStalled ? null : process;
    }

    boolean isServing() {
        RepairProcess running = process();
        return running != null && running.isServing();
    }

    /// Returns for how long the node has asked to join with an empty volume, or 0 if it does not.
    long joiningNanos() {
        return isUp && volume.formed == null ? cluster.world().nanos() - restartedNanos : 0;
    }

    SelfRepairStatus status() {
        return Objects.requireNonNull(process, name).status();
    }

    void start() {
        FormedCluster formed = volume.formed;
        if (settings.isEnabled() && SetAsideRule.applies(volume.record(), name, volume.node, cluster.safeguards())) {
            cluster.checker().setAside(volume.node);
            restartEmpty().eraseRows();
        } else if (formed != null && !volume.node.equals(formed.idOf(name))) {
            // The bootstrap refuses the volume.
            crash();
        } else if (process == null) {
            isUp = true;
            process = formed == null ? null : new RepairProcess(cluster, this, formed, random.split());
        }
    }

    void crash() {
        isUp = false;
        process = null;
    }

    void restartWith(Volume next) {
        crash();
        volume = next;
        restartedNanos = cluster.world().nanos();
        start();
    }

    /// Restarts with a new volume, and returns the former one, which keeps its data.
    Volume restartEmpty() {
        Volume former = volume;
        restartWith(cluster.newVolume(name));
        return former;
    }

    void destroyVolume() {
        Volume former = restartEmpty();
        former.eraseRows();
        former.isDestroyed = true;
    }

    /// Loses all rows and promises, and restarts under the same id, as with `--accept-loss`.
    void acceptLoss() {
        volume.eraseRows();
        volume.incarnation++;
        volume.promise = Promise.none(0);
        volume.isFilling = true;
        restartWith(volume);
    }

    /// Loses all rows to corruption, which the node notices.
    void corruptRows() {
        volume.eraseRows();
        volume.isCorrupt = true;
    }

    private void tick() {
        cluster.world().after(TICK_NANOS, this::tick);
        RepairProcess running = process();
        if (running != null) {
            running.tick();
        } else if (isUp && !isStalled && ticks++ % TICKS_PER_JOIN_REQUEST == 0) {
            cluster.askToJoin(this, volume.node);
        }
    }

    void hear(NodeId from, EpochMessage message) {
        RepairProcess running = process();
        if (running != null) {
            running.hear(from, message);
        } else if (isUp
                && !isStalled
                && message instanceof EpochMessage.Decided(var formed)
                && formed.member(volume.node) != null) {
            volume.formed = formed;
            start();
        }
    }
}
