package io.murmur.cluster.plan;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.FormedCluster.Member;
import io.murmur.cluster.bootstrap.durable.FormedCluster.State;
import io.murmur.cluster.bootstrap.durable.Planning;
import io.murmur.cluster.bootstrap.durable.RepairRecord;
import io.murmur.machine.NodeId;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Computes the epochs of self-repair. They start the plans that an operator would commit, so the same refusals apply.
/// `cluster.selfrepair` decides when a member is declared lost. All methods are pure functions.
public final class Repairs {

    private Repairs() {}

    /// Pauses or resumes self-repair. A plan that it has already started continues.
    public static FormedCluster pause(FormedCluster lastEpoch, Viewpoint viewpoint, boolean shouldPause) {
        NextEpoch nextEpoch = new NextEpoch(lastEpoch, viewpoint);
        nextEpoch.repairs = nextEpoch.repairs.withPaused(shouldPause);
        return nextEpoch.build();
    }

    /// Declares a member lost, and admits an empty node under its name, at its address.
    public static FormedCluster replace(
            FormedCluster lastEpoch, Viewpoint viewpoint, NodeId subject, NodeId replacement) {
        NextEpoch nextEpoch = new NextEpoch(lastEpoch, viewpoint);
        Member lost = declareLost(nextEpoch, subject, Planning.Kind.REPLACE);
        nextEpoch.put(new Member(lost.name(), replacement)
                .at(addressOf(lost, viewpoint), lost.isAddressFixed())
                .withPlacement(lost.zone(), lost.weight()));
        nextEpoch.planTowards(List.of(), nextEpoch.rules);
        record(nextEpoch, RepairRecord.Kind.REPLACE, lost.name());
        return nextEpoch.build();
    }

    /// Declares a member lost, and gives its replicas to the other members. A node of its name may return later.
    public static FormedCluster rebuild(FormedCluster lastEpoch, Viewpoint viewpoint, NodeId subject) {
        NextEpoch nextEpoch = new NextEpoch(lastEpoch, viewpoint);
        Member lost = declareLost(nextEpoch, subject, Planning.Kind.LOSE);
        nextEpoch.repairs = nextEpoch.repairs.withRemoved(
                Stream.concat(nextEpoch.repairs.removed().stream(), Stream.of(subject))
                        .toList());
        record(nextEpoch, RepairRecord.Kind.REBUILD, lost.name());
        return nextEpoch.build();
    }

    /// Commits the loss of a member, and leaves an operator's draft as it is. Returns the member's last entry.
    private static Member declareLost(NextEpoch nextEpoch, NodeId subject, Planning.Kind kind) {
        Member member = nextEpoch.member(Objects.requireNonNull(nextEpoch.lastEpoch.nameOf(subject)));
        nextEpoch.draft.clear();
        nextEpoch.draft.add(new Planning.Change(kind, member.name(), ""));
        Changes.commit(nextEpoch);
        nextEpoch.draft.addAll(nextEpoch.lastEpoch.planning().draft());
        return member;
    }

    private static String addressOf(Member member, Viewpoint viewpoint) {
        return member.isAddressFixed()
                ? member.address()
                : viewpoint.addresses().getOrDefault(member.name(), member.address());
    }

    private static void record(NextEpoch nextEpoch, RepairRecord.Kind kind, String name) {
        nextEpoch.repairs =
                nextEpoch.repairs.begin(new RepairRecord.Repair(kind, name, nextEpoch.viewpoint.wallMillis()));
    }

    /// Returns the member that self-repair has removed and that the applicant succeeds, or null if there is none. The
    /// applicant needs its name, and either its address or a join token.
    static @Nullable Member removedMemberFor(Orders.Applicant applicant, FormedCluster lastEpoch, Viewpoint viewpoint) {
        return lastEpoch.mayReturn().stream()
                .filter(member -> member.name().equals(applicant.name()))
                .filter(member ->
                        applicant.hasToken() || addressOf(member, viewpoint).equalsIgnoreCase(applicant.address()))
                .findFirst()
                .orElse(null);
    }

    /// Admits a node in the place of a removed member, and plans its share.
    ///
    /// @throws PlanRefused if the node has to ask again later
    static void readmit(NextEpoch nextEpoch, Member member, Member removed) {
        String obstacle = obstacleToReturnOf(member.name(), nextEpoch);
        if (obstacle != null) {
            throw new PlanRefused(
                    "self-repair has removed " + member.name() + ", and admits it again when " + obstacle);
        }
        nextEpoch.put(member.withPlacement(removed.zone(), removed.weight()));
        nextEpoch.planTowards(List.of(new Planning.Change(Planning.Kind.JOIN, member.name(), "")), nextEpoch.rules);
        record(nextEpoch, RepairRecord.Kind.READMIT, member.name());
    }

    private static @Nullable String obstacleToReturnOf(String name, NextEpoch nextEpoch) {
        RepairRecord.Repair running = nextEpoch.repairs.running();
        if (nextEpoch.repairs.isPaused()) {
            return "murmur plan self-repair resume has ended the pause";
        } else if (Steps.hasWork(nextEpoch.lastEpoch)
                && (running == null || !running.name().equals(name))) {
            return "the running plan has ended";
        }
        // The plan would wait for a missing member, and so keep self-repair from repairing that member.
        return nextEpoch.members.values().stream()
                .filter(member -> member.state() != State.WAITING
                        && !nextEpoch.viewpoint.isReachable().test(member.node()))
                .map(member -> member.name() + " is back. If " + member.name() + " is lost, commit murmur plan replace "
                        + member.name() + " " + name)
                .findFirst()
                .orElse(null);
    }
}
