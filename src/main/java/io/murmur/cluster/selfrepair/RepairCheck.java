package io.murmur.cluster.selfrepair;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.FormedCluster.Member;
import io.murmur.cluster.bootstrap.durable.Planning;
import io.murmur.cluster.bootstrap.durable.RepairRecord;
import io.murmur.cluster.bootstrap.durable.SettingsText;
import io.murmur.cluster.plan.PlanRefused;
import io.murmur.cluster.plan.Steps;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.selfrepair.SelfRepairStatus.State;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.dialogue.Quorums;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The rules of self-repair, applied once to one missing member, the *subject*. Each rule either passes, or returns
/// the sentence that tells an operator what stands in the way.
///
/// The rules together keep every acknowledged write. With W of at least 2, the write is on another node than the
/// subject. Every other node reports that it is intact, so that copy still exists, and the plan copies it before the
/// subject's place is filled.
final class RepairCheck {

    /// The number of repairs that one plan may contain. A node that keeps losing its disk needs an operator.
    private static final int REPAIRS_PER_PLAN_MAX = 3;

    /// For this long after a node has stopped, reports may still mention its last heartbeats. The network is not to
    /// blame for that.
    private static final long ECHO_MILLIS = 8_000;

    /// The epoch of a repair leaves one part in this many of a frame free, for the moves of its plan and for the plans
    /// of an operator.
    private static final int FRAME_PARTS = 16;

    private static final long MILLIS_PER_SECOND = 1_000;
    private static final long MILLIS_PER_MINUTE = 60_000;

    /// The input of a check.
    ///
    /// @param missing the members with data that this node cannot reach, the subject first
    /// @param unreachableMillis for how long this node has not reached the subject
    /// @param reports the valid reports about the subject, including this node's
    /// @param spacingMillis this node's [SelfRepairSettings#replaceSpacingMillis]
    record Situation(
            FormedCluster formed,
            NodeId self,
            List<Member> missing,
            long unreachableMillis,
            boolean reachesMajority,
            Map<NodeId, AbsenceReport> reports,
            long spacingMillis,
            long wallMillis) {}

    /// The result of a check.
    ///
    /// @param repair the repair that may begin now; null if there is none
    record Verdict(State state, String message, @Nullable AdvisedRepair repair) {}

    private final Situation situation;
    private final FormedCluster formed;
    private final Map<NodeId, AbsenceReport> reports;
    private final SelfRepairPolicy.Host host;
    private final RepairPreview preview;
    private final Safeguards safeguards;
    private final Member subject;
    private final AbsenceReport.@Nullable EmptyNode empty;
    private final AdvisedRepair repair;
    /// The longest wait that the settings of any member demand.
    private final long waitMillis;

    RepairCheck(Situation situation, SelfRepairPolicy.Host host, RepairPreview preview, Safeguards safeguards) {
        this.situation = situation;
        this.formed = situation.formed();
        this.reports = situation.reports();
        this.host = host;
        this.preview = preview;
        this.safeguards = safeguards;
        this.subject = situation.missing().getFirst();
        // An empty node may know the address of only one member, so one report of it is enough.
        this.empty = reports.values().stream()
                .flatMap(report -> Stream.ofNullable(report.empty()))
                .filter(node -> formed.member(node.node()) == null
                        && !formed.lostNodes().contains(node.node()))
                .max(Comparator.comparingLong(AbsenceReport.EmptyNode::askingMillis))
                .orElse(null);
        this.repair = new AdvisedRepair(formed.epoch(), subject.node(), empty == null ? null : empty.node());
        this.waitMillis = reports.values().stream()
                .map(AbsenceReport::settings)
                .mapToLong(
                        repair.replacement() == null
                                ? SelfRepairSettings::rebuildAfterMillis
                                : SelfRepairSettings::replaceAfterMillis)
                .max()
                .orElseThrow();
    }

    Verdict judge() {
        if (host.isRecovering()) {
            return waiting("murmur recover has yet to choose new stewards");
        }
        String missing = unlessOff(Safeguard.REPAIR_NEEDS_ALL_REPORTS, this::otherMissingMembers);
        if (missing != null) {
            return blocked(missing);
        }
        String unreported = unlessOff(Safeguard.REPAIR_NEEDS_ALL_REPORTS, this::missingReports);
        if (unreported != null) {
            return waiting(unreported);
        } else if (waitMillis == SelfRepairSettings.NEVER) {
            return waiting("murmur.self-repair.rebuild-after is off, so its replicas wait for its return");
        }
        String heard = unlessOff(Safeguard.REPAIR_NEEDS_SILENCE, this::stillHeard);
        if (heard != null) {
            return situation.unreachableMillis() < ECHO_MILLIS ? waitingForTime() : blocked(heard);
        }
        String obstacle = Stream.<Supplier<@Nullable String>>of(
                        this::switchedOff,
                        () -> unlessOff(Safeguard.REPAIR_NEEDS_INTACT_MEMBERS, this::damagedMembers),
                        () -> unlessOff(Safeguard.REPAIR_YIELDS_TO_PLANS, this::otherWork),
                        () -> unlessOff(Safeguard.REPAIR_SPARES_SOLE_COPIES, this::soleCopies),
                        this::lackOfRoom,
                        () -> unlessOff(Safeguard.REPAIR_NEEDS_DISK_SPACE, this::fullDisk),
                        () -> unlessOff(Safeguard.REPAIR_SPACES_REPLACEMENTS, this::recentRepairOfOther))
                .flatMap(rule -> Stream.ofNullable(rule.get()))
                .findFirst()
                .orElse(null);
        if (obstacle != null) {
            return blocked(obstacle);
        } else if (hasWaited()) {
            return new Verdict(State.WAITING, problem() + "; the stewards are about to decide its repair", repair);
        }
        return waitingForTime();
    }

    /// Returns the verdict for an allowed repair that the stewards do not decide. The repair stays allowed.
    Verdict undecided() {
        return new Verdict(
                State.NEEDS_OPERATOR,
                problem() + ", but no majority of the stewards decides its repair. A steward does not vote after it"
                        + " has lost data. Bring " + subject.name() + " back with its data directory. If that is lost,"
                        + " run murmur recover",
                repair);
    }

    private Verdict waitingForTime() {
        return waiting((empty == null ? "its replicas are rebuilt on the other nodes" : "it is replaced")
                + " when all members have seen that for " + durationOf(waitMillis));
    }

    private @Nullable String unlessOff(Safeguard safeguard, Supplier<@Nullable String> rule) {
        return safeguards.has(safeguard) ? rule.get() : null;
    }

    private String problem() {
        return subject.name() + (empty == null ? " is absent" : " is back with an empty data directory");
    }

    private Verdict waiting(String reason) {
        return new Verdict(State.WAITING, problem() + "; " + reason, null);
    }

    /// Returns the verdict for an obstacle. It calls for an operator only when the repair is due, because most
    /// absences end by themselves.
    private Verdict blocked(String obstacle) {
        boolean isDue = (empty == null ? situation.unreachableMillis() : empty.askingMillis()) >= waitMillis;
        return new Verdict(isDue ? State.NEEDS_OPERATOR : State.WAITING, problem() + ", but " + obstacle, null);
    }

    private boolean hasWaited() {
        return (empty == null || empty.askingMillis() >= waitMillis)
                && reports.entrySet().stream()
                        .filter(entry -> entry.getKey().equals(situation.self())
                                || safeguards.has(Safeguard.REPAIR_NEEDS_SILENCE))
                        .allMatch(entry -> entry.getValue().silentMillis() >= waitMillis);
    }

    private @Nullable String otherMissingMembers() {
        String names = situation.missing().stream().map(Member::name).sorted().collect(Collectors.joining(", "));
        if (!situation.reachesMajority()) {
            return formed.nameOf(situation.self()) + " reaches no majority of the members (missing: " + names + "). "
                    + adviceToBringBack() + ". If their data is really lost, run murmur recover";
        }
        return situation.missing().size() == 1
                ? null
                : "more than one member is missing (" + names + "), and together they may hold the only copies of"
                        + " a write. " + adviceToBringBack() + ". If their data is really lost, run "
                        + (keepsMajorities() ? "murmur plan replace for each one" : "murmur recover");
    }

    private String adviceToBringBack() {
        List<String> replaced = situation.missing().stream()
                .map(Member::name)
                .filter(formed.namesWithLostDirectory()::contains)
                .sorted()
                .toList();
        return "Check their mounts, and bring them back with their data directories"
                + (replaced.isEmpty()
                        ? ""
                        : ". Earlier directories of " + String.join(", ", replaced) + " were declared lost. "
                                + FormedCluster.Lost.NEWER_DATA_ADVICE + ", so unmount it");
    }

    /// Returns whether each partition has a majority without the missing members. Otherwise no plan replaces them all.
    private boolean keepsMajorities() {
        List<NodeId> present = formed.members().stream()
                .filter(member -> !situation.missing().contains(member))
                .map(Member::node)
                .toList();
        return formed.partitionMap().replicaSets().stream()
                .map(PartitionMap.ReplicaSet::nodes)
                .allMatch(
                        nodes -> nodes.stream().filter(present::contains).count() >= Quorums.majorityOf(nodes.size()));
    }

    private @Nullable String missingReports() {
        String names = formed.members().stream()
                .filter(member -> !member.equals(subject)
                        && SelfRepairPolicy.holdsData(member, formed)
                        && !reports.containsKey(member.node()))
                .map(Member::name)
                .collect(Collectors.joining(", "));
        return names.isEmpty() ? null : "not all other members have confirmed that yet";
    }

    /// Returns the name of the first member whose report matches, or null if there is none.
    private @Nullable String firstMemberWith(Predicate<AbsenceReport> condition) {
        return formed.members().stream()
                .filter(member -> reports.containsKey(member.node())
                        && condition.test(Objects.requireNonNull(reports.get(member.node()))))
                .map(Member::name)
                .findFirst()
                .orElse(null);
    }

    private @Nullable String switchedOff() {
        String name = firstMemberWith(report -> !report.settings().isEnabled());
        return name == null
                ? null
                : "murmur.self-repair.enabled is off on " + name + ". Switch it on there, or run " + command();
    }

    private @Nullable String stillHeard() {
        String name = firstMemberWith(AbsenceReport::hearsSubject);
        return name == null ? null : name + " still hears it. Check the network between the nodes";
    }

    private @Nullable String damagedMembers() {
        String name = firstMemberWith(report -> !report.health().isIntact());
        return name == null
                ? null
                : name + " lacks data or has corrupt rows, so " + subject.name() + " may hold the only copy of a"
                        + " write. Wait if " + name + " is starting or catching up. Otherwise bring " + subject.name()
                        + " back with its data directory. If that is lost, run murmur recover";
    }

    private @Nullable String otherWork() {
        Planning.Plan plan = formed.planning().plan();
        RepairRecord.Repair running = formed.planning().repairs().running();
        if (!formed.planning().draft().isEmpty()) {
            return "an operator has left a draft. Run murmur plan commit, or discard it with murmur plan abort";
        } else if (plan != null && running != null && running.name().equals(subject.name()) && !plan.isPaused()) {
            return plan.changes().size() < REPAIRS_PER_PLAN_MAX
                    ? null
                    : "its last " + REPAIRS_PER_PLAN_MAX + " repairs did not finish. Check its volume, then run "
                            + command();
        }
        // A move of keys needs all members, so it would wait forever. The repair cancels it.
        return Steps.hasWork(formed) && (plan == null || plan.keyMove() == null || plan.isPaused())
                ? "another plan is running, which murmur plan shows. If that plan waits for " + subject.name()
                        + ", run " + command()
                : null;
    }

    private @Nullable String soleCopies() {
        for (var namespace : SettingsText.parse(formed.rules().settings()).entrySet()) {
            String name = namespace.getKey();
            String weakness = weaknessOf(name, namespace.getValue());
            if (weakness != null && !SettingsText.isExpendable(namespace.getValue())) {
                return "it may hold the only copy of writes to the namespace " + name + ", " + weakness
                        + ". Bring it back with its data directory. To give these writes up, run " + command()
                        + ". To allow that from now on, commit murmur plan namespace " + name + " expendable=on";
            }
        }
        return null;
    }

    /// Returns why an acknowledged write to a namespace may be on only one disk, or null if it cannot be.
    private @Nullable String weaknessOf(String name, Map<String, String> values) {
        String configured = SoleCopies.weaknessOf(values);
        // With one replica, there is no majority to repair from, and the plan is refused for that reason.
        if (formed.rules().replicas() == 1) {
            return null;
        } else if (configured != null) {
            return configured;
        }
        return firstMemberWith(report -> report.health().weakNamespaces().contains(name)) == null
                ? null
                : "which clients write with W 1";
    }

    private @Nullable String lackOfRoom() {
        int replicas = formed.rules().replicas();
        long remaining = formed.members().stream()
                .filter(member -> member.state() == FormedCluster.State.ACTIVE && !member.equals(subject))
                .count();
        if (empty == null && remaining < replicas) {
            return "too few nodes remain for " + replicas + " replicas. Start it again, if need be with an empty"
                    + " data directory";
        }
        FormedCluster repaired;
        try {
            repaired = preview.of(repair, formed, host.viewpoint());
        } catch (PlanRefused refused) {
            return refused.getMessage();
        }
        if (nearlyFillsFrame(repaired) && safeguards.has(Safeguard.REPAIR_FITS_INTO_FRAME)) {
            return "the epoch, which lists " + formed.lost().size() + " lost nodes, nearly fills a frame. Raise"
                    + " murmur.frames.bytes-max on all nodes, or run " + command();
        }
        RepairRoom room = new RepairRoom(formed, repaired);
        String advice = ". Start it again, if need be with an empty data directory, or run " + command();
        if (!room.keepsZonesApart() && safeguards.has(Safeguard.REPAIR_KEEPS_ZONES_APART)) {
            return "too few zones remain to keep the replicas apart" + advice;
        }
        String fullMember = room.firstMemberWithoutSpace(reports, host.largePartitions());
        return fullMember != null && safeguards.has(Safeguard.REPAIR_NEEDS_DISK_SPACE)
                ? fullMember + " has too little disk space for more replicas" + advice
                : null;
    }

    /// Each repair adds a lost node to all later epochs. The stewards cannot decide an epoch that exceeds a frame.
    private boolean nearlyFillsFrame(FormedCluster repaired) {
        int frameBytes = host.frameBytesMax();
        return repaired.encode().length > frameBytes - frameBytes / FRAME_PARTS;
    }

    /// Every member stores the epochs of a repair, even if it gains no replica. A member that cannot do so stops.
    private @Nullable String fullDisk() {
        String name = firstMemberWith(report -> report.health().isDiskFull());
        return name == null ? null : name + " has too little disk space to store the repair. Make room there";
    }

    /// Disks rarely fail one after another, but a missing mount returns with each reboot. The epoch records the last
    /// repair, so this rule holds across restarts and on every member. A repair of any kind counts, because it has
    /// displaced the record of an earlier replacement. The time at which the subject went missing decides, so that
    /// waiting does not end the obstacle.
    private @Nullable String recentRepairOfOther() {
        RepairRecord.Repair last = formed.planning().repairs().last();
        if (empty == null
                || last == null
                || last.name().equals(subject.name())
                || situation.spacingMillis() == 0
                || missingSinceMillis(empty) - last.wallMillis() >= situation.spacingMillis()) {
            return null;
        }
        return last.name() + " needed a repair shortly before (murmur.self-repair.replace-spacing), so their volumes"
                + " may just not be mounted. Check the mounts of both, and restart " + subject.name()
                + " with its volume. If that is really lost, run " + command();
    }

    private long missingSinceMillis(AbsenceReport.EmptyNode emptyNode) {
        return situation.wallMillis() - Math.max(situation.unreachableMillis(), emptyNode.askingMillis());
    }

    /// Returns the commands with which an operator makes this repair.
    private String command() {
        return "murmur plan " + (empty == null ? "leave " + subject.name() + " --lost" : "replace " + subject.name())
                + " and murmur plan commit";
    }

    private static String durationOf(long millis) {
        return millis % MILLIS_PER_MINUTE == 0
                ? millis / MILLIS_PER_MINUTE + " min"
                : Math.ceilDiv(millis, MILLIS_PER_SECOND) + " s";
    }
}
