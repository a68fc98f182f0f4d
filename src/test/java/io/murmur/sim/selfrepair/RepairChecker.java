package io.murmur.sim.selfrepair;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.RepairRecord;
import io.murmur.cluster.plan.Steps;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;

/// Checks each decided epoch against what really happened in the simulation.
final class RepairChecker {

    /// A member may have heard the subject this shortly before a proposal, because its report was already sent.
    private static final long REPORT_AGE_MILLIS_MAX = 3_000;

    private final RepairCluster cluster;
    private final TreeMap<Long, FormedCluster> epochs = new TreeMap<>();
    /// The partition of each acknowledged write, by the number of the write.
    private final List<Integer> writes = new ArrayList<>();
    /// The wall times at which heartbeats arrived, by sender and receiver.
    private final Map<NodeId, Map<NodeId, TreeSet<Long>>> heardMillis = new TreeMap<>();

    private final List<RepairRecord.Kind> repairs = new ArrayList<>();
    private final List<RepairRecord.Repair> replacements = new ArrayList<>();
    private final TreeSet<NodeId> setAside = new TreeSet<>();
    private final List<String> violations = new ArrayList<>();

    RepairChecker(RepairCluster cluster, FormedCluster first) {
        this.cluster = cluster;
        epochs.put(first.epoch(), first);
    }

    FormedCluster latest() {
        return epochs.lastEntry().getValue();
    }

    List<RepairRecord.Kind> repairs() {
        return repairs;
    }

    List<String> violations() {
        return violations;
    }

    int writeCount() {
        return writes.size();
    }

    void acknowledged(int partition) {
        writes.add(partition);
    }

    /// Returns how many volumes were set aside.
    int setAsideCount() {
        return setAside.size();
    }

    void setAside(NodeId volume) {
        setAside.add(volume);
        require(latest().lostNodes().contains(volume), "volume " + volume + " was set aside, but is not lost");
    }

    void heard(NodeId receiver, NodeId sender) {
        heardMillis
                .computeIfAbsent(sender, _ -> new TreeMap<>())
                .computeIfAbsent(receiver, _ -> new TreeSet<>())
                .add(cluster.world().wallMillis());
    }

    void decided(FormedCluster next) {
        FormedCluster known = epochs.putIfAbsent(next.epoch(), next);
        if (known != null) {
            require(known.equals(next), "epoch " + next.epoch() + " was decided twice");
            return;
        }
        cluster.world().trace("epoch " + next.epoch());
        FormedCluster last = Objects.requireNonNull(epochs.get(next.epoch() - 1));
        require(next.lostNodes().containsAll(last.lostNodes()), "a lost node is no longer listed");
        require(next.encode().length <= cluster.frameBytesMax, "an epoch does not fit into a frame");
        RepairRecord.Repair repair = next.planning().repairs().last();
        if (repair != null
                && next.planning().repairs().count() > last.planning().repairs().count()) {
            repairs.add(repair.kind());
            checkRepair(repair, last, next);
        }
        checkCopies(1);
    }

    private void checkRepair(RepairRecord.Repair repair, FormedCluster last, FormedCluster next) {
        RepairRecord.Repair running = last.planning().repairs().running();
        require(!last.planning().repairs().isPaused(), repair + " began during a pause");
        require(
                !Steps.hasWork(last)
                        || last.keyMove() != null
                        || (running != null && running.name().equals(repair.name())),
                repair + " began during another plan");
        require(next.planning().draft().equals(last.planning().draft()), repair + " changed the draft");
        if (repair.kind() == RepairRecord.Kind.READMIT) {
            return;
        } else if (repair.kind() == RepairRecord.Kind.REPLACE) {
            checkSpacing(repair);
        }
        long waitMillis = repair.kind() == RepairRecord.Kind.REPLACE
                ? RepairCluster.SETTINGS.replaceAfterMillis()
                : RepairCluster.SETTINGS.rebuildAfterMillis();
        heardMillis.getOrDefault(last.idOf(repair.name()), Map.of()).forEach((receiver, times) -> {
            boolean wasSilent = times.subSet(
                            repair.wallMillis() - waitMillis + 1, repair.wallMillis() - REPORT_AGE_MILLIS_MAX)
                    .isEmpty();
            require(wasSilent || last.member(receiver) == null, repair + " began although its node was heard");
        });
    }

    private void checkSpacing(RepairRecord.Repair repair) {
        long spacingMillis = cluster.node(0).settings.replaceSpacingMillis();
        for (RepairRecord.Repair earlier : replacements) {
            require(
                    earlier.name().equals(repair.name()) || repair.wallMillis() - earlier.wallMillis() >= spacingMillis,
                    repair + " began too soon after the replacement of " + earlier.name());
        }
        replacements.add(repair);
    }

    /// Checks that each acknowledged write is on enough volumes of members, whether those are mounted or not.
    void checkCopies(int copiesMin) {
        if (cluster.options().isExpendable()) {
            return;
        }
        List<Volume> volumes = latest().nodes().stream().map(cluster::volumeOf).toList();
        for (int number = 0; number < writes.size(); number++) {
            int copies = 0;
            for (Volume volume : volumes) {
                copies += volume.rows.get(writes.get(number)).get(number) ? 1 : 0;
            }
            if (copies < copiesMin) {
                require(false, "acknowledged write " + number + " has " + copies + " copies");
                return;
            }
        }
    }

    void require(boolean condition, String violation) {
        if (!condition) {
            violations.add(violation + " (epoch " + latest().epoch() + ")");
        }
    }
}
