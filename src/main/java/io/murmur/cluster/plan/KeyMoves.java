package io.murmur.cluster.plan;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.FormedCluster.Rules;
import io.murmur.cluster.bootstrap.durable.Planning;
import io.murmur.cluster.namespace.KeyMove;
import io.murmur.cluster.namespace.KeyMove.Phase;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The phases of a plan that moves the keys of a namespace to another protocol. Each method turns the last epoch into a
/// proposal for the next one, or throws [PlanRefused]. The *mover* is `murmur plan commit --move-keys`, which
/// copies the keys.
///
/// | phase | next phase | proposed |
/// |---|---|---|
/// | none, or any of the next three | `PREPARING`, of a new run | for the mover |
/// | `PREPARING` | `COPYING` | by the first member, when all know the run and the target is empty |
/// | `COPYING` | `PAUSED` | for the mover, when few changes are left |
/// | `PAUSED` | `SWITCHED` | for the mover, when it has copied all changes in this pause |
/// | `PAUSED` | `COPYING` | by any member that the mover no longer asks to hold commands |
/// | any of these three | `CANCELLED` | for the mover or an operator, or when a member is declared lost |
/// | `SWITCHED`, `CANCELLED` | none | by the first member, when the hidden copy is empty |
///
/// The stewards decide only one successor of an epoch, so a pause ends with the switch or without it, but never both.
public final class KeyMoves {

    /// The rules with which a run begins.
    ///
    /// @param current the rules in effect, with a record that the target's group numbers are used
    /// @param target the rules after the switch
    public record RunRules(Rules current, Rules target) {}

    private KeyMoves() {}

    /// Returns the rules that a move would lead to: those of the running move, or else of the draft. Returns null if
    /// neither moves keys.
    public static @Nullable Rules targetOf(FormedCluster formed) {
        Planning.Plan plan = formed.planning().plan();
        if (plan != null) {
            return plan.keyMove() == null ? null : plan.rules();
        }
        return formed.planning().draft().stream()
                .flatMap(change -> Stream.ofNullable(change.rules()))
                .filter(rules -> formed.rules().movedBy(rules) != null)
                .findFirst()
                .orElse(null);
    }

    /// Commits a draft that moves keys, or starts the running move again.
    ///
    /// @param renumber gives the target groups that no earlier run has used
    public static FormedCluster begin(
            FormedCluster lastEpoch, Viewpoint viewpoint, Function<Rules, RunRules> renumber) {
        Rules target = targetOf(lastEpoch);
        String name = target == null ? null : lastEpoch.rules().movedBy(target);
        if (target == null || name == null) {
            throw new PlanRefused("there are no keys to move; murmur plan shows the draft and the running plan");
        }
        boolean hasLeaderlessSide = lastEpoch.rules().isLeaderless(name) || target.isLeaderless(name);
        requireMovable(lastEpoch, viewpoint, hasLeaderlessSide);
        NextEpoch next = new NextEpoch(lastEpoch, viewpoint);
        RunRules rules = renumber.apply(target);
        Planning.Plan running = next.plan;
        next.rules = rules.current();
        // Replicas then refuse the operations of earlier runs, and fallback nodes take no further writes.
        next.raisePartitionEpochs();
        next.plan = new Planning.Plan(
                running == null ? next.draft : running.changes(),
                next.map(),
                rules.target(),
                lastEpoch.nodes(),
                0,
                running == null ? viewpoint.wallMillis() : running.begunMillis(),
                false,
                new KeyMove(name, hasLeaderlessSide, Phase.PREPARING, next.number(), next.number()));
        if (running == null) {
            next.draft.clear();
        }
        return next.build();
    }

    private static void requireMovable(FormedCluster formed, Viewpoint viewpoint, boolean hasLeaderlessSide) {
        if (formed.keyMove() == null && formed.planning().draft().size() > 1) {
            throw new PlanRefused(
                    "a plan that moves keys can have no other change; discard the draft with murmur plan abort");
        } else if (formed.keyMove() == null && Steps.hasWork(formed)) {
            throw new PlanRefused("replicas are still moving; try again when murmur status shows no moves");
        } else if (hasLeaderlessSide && !formed.links().current().isEmpty()) {
            throw new PlanRefused(
                    "keys cannot move to or from a leaderless protocol while the cluster has a link, because the"
                            + " writes of the other region would be lost");
        }
        for (FormedCluster.Member member : formed.members()) {
            if (!viewpoint.isReachable().test(member.node())) {
                throw new PlanRefused(member.name() + " cannot be reached, and a move of keys needs all members");
            }
        }
    }

    /// Makes the nodes hold back the commands of clients.
    public static FormedCluster pause(FormedCluster lastEpoch, Viewpoint viewpoint, long run) {
        KeyMove move = requireRun(lastEpoch, run);
        if (move.phase() == Phase.PREPARING) {
            throw new PlanRefused("the target of the move is not ready yet");
        }
        NextEpoch next = new NextEpoch(lastEpoch, viewpoint);
        enter(next, Phase.PAUSED);
        return next.build();
    }

    /// Opens the target.
    ///
    /// @param pause the epoch of the pause in which the mover has copied the last changes
    /// @param lastToken the highest fencing token that the source has issued
    public static FormedCluster switchOver(
            FormedCluster lastEpoch, Viewpoint viewpoint, long pause, long lastToken, Safeguards safeguards) {
        KeyMove move = lastEpoch.keyMove();
        if (move == null
                || move.phase() != Phase.PAUSED
                || (move.sinceEpoch() != pause && safeguards.has(Safeguard.SWITCH_IN_OWN_PAUSE))) {
            throw new PlanRefused("the pause has ended before the switch");
        }
        NextEpoch next = new NextEpoch(lastEpoch, viewpoint);
        next.rules = Objects.requireNonNull(next.plan).rules();
        next.switches = next.switches.after(move.namespace(), viewpoint.wallMillis());
        next.tokenFloor = Math.max(next.tokenFloor, lastToken);
        // A replica then serves the target only after it has learned its settings, such as its change feed.
        next.raisePartitionEpochs();
        enter(next, Phase.SWITCHED);
        return next.build();
    }

    /// Gives up the move, unless another mover has taken it over.
    public static FormedCluster cancel(FormedCluster lastEpoch, Viewpoint viewpoint, long run) {
        var _ = requireRun(lastEpoch, run);
        NextEpoch next = new NextEpoch(lastEpoch, viewpoint);
        cancel(next);
        return next.build();
    }

    static void cancel(NextEpoch next) {
        enter(next, Phase.CANCELLED);
        next.plan = Objects.requireNonNull(next.plan).withRules(next.rules).withAwaited(List.of());
    }

    private static KeyMove requireRun(FormedCluster formed, long run) {
        KeyMove move = formed.keyMove();
        if (move == null || move.isDecided() || move.run() != run) {
            throw new PlanRefused("this move has ended, or another command has taken it over");
        }
        return move;
    }

    /// Makes the step that a member proposes by itself, if there is one.
    ///
    /// @param isReady whether no replica moves, and no member has to catch up
    static void advance(NextEpoch next, KeyMove move, boolean isReady, Steps.NodeProgress progress) {
        Planning.Plan plan = Objects.requireNonNull(next.plan);
        boolean isSwept = isReady && progress.keySearch() == Steps.KeySearchResult.FREE;
        if ((move.phase() == Phase.PREPARING && isSwept)
                || (move.phase() == Phase.PAUSED && !progress.mayHoldCommands())) {
            enter(next, Phase.COPYING);
        } else if (move.isDecided() && isSwept) {
            next.endPlan((move.phase() == Phase.SWITCHED ? Steps.DONE : Steps.ABORTED) + Steps.describe(plan) + ".");
        }
    }

    private static void enter(NextEpoch next, Phase phase) {
        Planning.Plan plan = Objects.requireNonNull(next.plan);
        next.plan = plan.withKeyMove(Objects.requireNonNull(plan.keyMove()).enter(phase, next.number()));
    }
}
