package io.murmur.cli.plan;

import io.murmur.cluster.bootstrap.durable.SettingsText;
import io.murmur.cluster.linked.LinkRules;
import io.murmur.cluster.plan.PlanRefused;
import io.murmur.config.BadSettings;
import io.murmur.config.settings.ClusterRules;
import io.murmur.server.http.status.PlanDocument;
import io.murmur.server.http.status.PlanDocument.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Decides what `murmur plan apply` does next. The decision is a pure function of the goal and the state of the
/// cluster. The command remembers nothing else, so it can be repeated after any interruption.
///
/// All changes are checked before the first one is made. The members change first, in one plan, so that data moves
/// only once and never to a node without its zone. The [RuleChanges] follow, each in a plan of its own.
final class Reconciler {

    private static final String WAITING = "waiting";
    private static final String LEAVING = "leaving";

    private final Goal goal;
    private final List<String> keptSettings;
    private final ClusterFacts cluster;
    private final PlanDocument.@Nullable Progress running;

    /// The wanted nodes that are not members.
    private final List<String> missing;

    /// The members that have yet to start leaving.
    private final List<String> surplus;

    private Reconciler(Omissions.Resolved resolved, ClusterFacts cluster) {
        this.goal = resolved.goal();
        this.keptSettings = resolved.notes();
        this.cluster = cluster;
        this.running = cluster.plan().running();
        List<String> members = names(_ -> true);
        this.missing =
                goal.nodes().stream().filter(name -> !members.contains(name)).toList();
        this.surplus = names(node -> !goal.keeps(node.name()) && !node.state().equals(LEAVING));
    }

    static Decision decide(Goal goal, ClusterFacts cluster) {
        Omissions.Resolved resolved;
        try {
            resolved = Omissions.resolve(goal, cluster);
        } catch (PlanRefused | BadSettings invalid) {
            return new Decision.Refuse(List.of(String.valueOf(invalid.getMessage())));
        }
        return new Reconciler(resolved, cluster).decide();
    }

    private Decision decide() {
        // A comparison with rules that are about to be replaced would be meaningless.
        if (running != null && hasChange(running.changes(), "replicas ", "namespace ", "database ")) {
            return awaitPlan(running);
        }
        RuleChanges rules = RuleChanges.of(goal, cluster);
        List<String> refusals = new ArrayList<>(rules.refusals);
        refusals.addAll(memberRefusals());
        refusals.addAll(leaderRefusals());
        if (!refusals.isEmpty()) {
            return new Decision.Refuse(refusals);
        } else if (cluster.isEarlierRelease() && !goal.isBeforeRollout()) {
            return new Decision.Wait("the node runs an earlier release; upgrade all nodes", false);
        } else if (!missing.isEmpty() && !(goal.isBeforeRollout() && surplus.isEmpty())) {
            // No node leaves meanwhile, because a missing name may be a misspelling of a surplus one.
            return new Decision.Wait(
                    "these nodes are not members yet: " + String.join(", ", missing)
                            + ". Start them, or restart them if they have left; their logs say what they wait for",
                    false);
        }
        List<Step> steps = new ArrayList<>(memberSteps());
        // Links come last, because they need equal namespaces.
        List<Step> later = Stream.concat(rules.steps.stream(), linkSteps()).toList();
        List<Step> afterRollout = goal.isBeforeRollout() ? later : List.of();
        steps.addAll(goal.isBeforeRollout() ? List.of() : later);
        return proceedUnlessBlocked(new Decision.Proceed(
                steps,
                afterRollout,
                rules.mustBeEmpty,
                Stream.of(keptSettings.stream(), rules.notes.stream(), linkNotes())
                        .flatMap(notes -> notes)
                        .toList()));
    }

    private Stream<Step> linkSteps() {
        return goal.links().entrySet().stream()
                .filter(wanted -> cluster.links().stream()
                        .noneMatch(link -> link.name().equals(wanted.getKey())
                                && link.address().equals(wanted.getValue())))
                .map(wanted ->
                        new Step(List.of("link " + wanted.getKey() + " " + wanted.getValue()), List.of(), false));
    }

    private Stream<String> linkNotes() {
        Stream<String> unlisted = cluster.links().stream()
                .filter(link -> !goal.links().containsKey(link.name()))
                .map(link -> "The link " + link.name()
                        + " is not in the configuration, and stays. murmur plan unlink ends it for good.");
        return goal.links().isEmpty()
                ? unlisted
                : Stream.concat(
                        unlisted, Stream.of(LinkRules.describeLocalData(ClusterRules.namespacesOf(goal.rules()))));
    }

    private Decision proceedUnlessBlocked(Decision.Proceed proceed) {
        List<Step> steps = proceed.steps();
        boolean hasWork = !steps.isEmpty() || !proceed.afterRollout().isEmpty() || !missing.isEmpty();
        PlanDocument.Draft draft = cluster.plan().draft();
        // With a draft, the plan shows the drafted zones instead of the zones in effect.
        if (draft != null && (hasWork || (!goal.zones().isEmpty() && hasChange(draft.changes(), "zone ")))) {
            return new Decision.Refuse(List.of("an operator has drafted other changes: "
                    + String.join(", ", draft.changes())
                    + ". Execute them with murmur plan commit, or discard them with murmur plan abort"));
        } else if (running != null && (!steps.isEmpty() || servesGoal(running) || (hasWork && running.paused()))) {
            return awaitPlan(running);
        }
        List<String> down = names(node -> !node.reachable() && goal.keeps(node.name()));
        if (!down.isEmpty() && !steps.isEmpty() && steps.getFirst().needsAllMembers()) {
            return new Decision.Wait(
                    steps.getFirst().describe() + " needs all members, but these are down: " + String.join(", ", down),
                    false);
        }
        return proceed;
    }

    /// Returns whether the goal is reached only when this plan has ended. That is not the case for a repair.
    private boolean servesGoal(PlanDocument.Progress plan) {
        boolean hasLeavingNodes = !names(node -> !goal.keeps(node.name())).isEmpty();
        return hasLeavingNodes || (!goal.isBeforeRollout() && hasChange(plan.changes(), "join ", "zone "));
    }

    private static Decision awaitPlan(PlanDocument.Progress plan) {
        String changes = String.join(", ", plan.changes());
        return plan.paused()
                ? new Decision.Refuse(List.of("the running plan is paused: " + changes
                        + ". Continue it with murmur plan resume, or end it with murmur plan abort"))
                : new Decision.Wait(changes + ": " + PlanText.formatProgress(plan), true);
    }

    private List<String> memberRefusals() {
        List<String> refusals = new ArrayList<>();
        if (!goal.nodes().isEmpty() && goal.nodes().size() < goal.rules().replicas()) {
            refusals.add("each key has " + goal.rules().replicas() + " replicas, which need as many nodes, but --nodes"
                    + " names " + goal.nodes().size());
        }
        for (String name :
                names(node -> goal.nodes().contains(node.name()) && node.state().equals(LEAVING))) {
            refusals.add(name + " is leaving the cluster, but --nodes names it. Keep it with murmur plan abort");
        }
        for (String name : names(node -> surplus.contains(node.name()) && !node.reachable() && holdsData(node))) {
            refusals.add(name + " is down, so it cannot hand over its replicas. Start it again. If its data is"
                    + " permanently lost, remove it with:"
                    + stepOf(List.of("leave " + name + " --lost")).commands());
        }
        if (cluster.isEarlierRelease() && goal.isBeforeRollout() && !(missing.isEmpty() && surplus.isEmpty())) {
            refusals.add("the nodes run an earlier release, so upgrade them first and change their number afterwards."
                    + " The members are " + String.join(", ", names(_ -> true)));
        }
        goal.zones().keySet().stream()
                .filter(name -> !endsAsMember(name))
                .sorted()
                .forEach(name -> refusals.add("--zone names " + name + ", which is not one of the nodes"));
        return refusals;
    }

    private static boolean holdsData(Node node) {
        return !node.state().equals(WAITING) || node.replicas() > 0;
    }

    private boolean endsAsMember(String name) {
        return (goal.nodes().isEmpty() ? names(_ -> true) : goal.nodes()).contains(name);
    }

    /// Returns a refusal for each new preferred leader that the nodes would refuse.
    private List<String> leaderRefusals() {
        if (!goal.hasAllZones() || !(missing.isEmpty() || goal.isBeforeRollout())) {
            return List.of();
        }
        List<String> known = new ArrayList<>(goal.zones().values());
        cluster.members().stream()
                .filter(node -> goal.keeps(node.name()) && !goal.zones().containsKey(node.name()))
                .forEach(node -> known.add(node.zone()));
        SettingsText.leadersIn(cluster.rules().settings()).values().forEach(known::addAll);
        return SettingsText.leadersIn(goal.rules().settings()).values().stream()
                .flatMap(List::stream)
                .distinct()
                .filter(name -> !known.contains(name) && !endsAsMember(name))
                .map(name -> "leaders names " + name + ", which is neither a zone nor a node")
                .toList();
    }

    private List<Step> memberSteps() {
        List<String> changes = new ArrayList<>();
        if (!goal.isBeforeRollout()) {
            for (Node node : cluster.members()) {
                String zone = goal.zones().getOrDefault(node.name(), node.zone());
                if (!zone.equals(node.zone())) {
                    changes.add("zone " + node.name() + " " + zone);
                }
            }
            names(node -> goal.nodes().contains(node.name()) && node.state().equals(WAITING))
                    .forEach(name -> changes.add("join " + name));
        }
        surplus.forEach(name -> changes.add("leave " + name));
        return changes.isEmpty() ? List.of() : List.of(stepOf(changes));
    }

    private static Step stepOf(List<String> changes) {
        return new Step(changes, List.of(), true);
    }

    private List<String> names(Predicate<Node> condition) {
        return cluster.members().stream().filter(condition).map(Node::name).toList();
    }

    private static boolean hasChange(List<String> changes, String... prefixes) {
        return Stream.of(prefixes).anyMatch(prefix -> changes.stream().anyMatch(change -> change.startsWith(prefix)));
    }
}
