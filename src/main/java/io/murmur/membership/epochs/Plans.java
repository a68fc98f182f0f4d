package io.murmur.membership.epochs;

import io.murmur.capacity.Capacities;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Planning;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.plan.KeyMoves;
import io.murmur.cluster.plan.Orders;
import io.murmur.cluster.plan.PlanRefused;
import io.murmur.cluster.plan.Repairs;
import io.murmur.cluster.plan.Steps;
import io.murmur.cluster.plan.Viewpoint;
import io.murmur.config.settings.ClusterRules;
import io.murmur.config.settings.NodeAddress;
import io.murmur.config.settings.NodeResources;
import io.murmur.machine.ByteRate;
import io.murmur.machine.NodeId;
import io.murmur.resp.FeedNames;
import io.murmur.server.http.PlanService;
import io.murmur.server.http.status.PlanDocument;
import io.murmur.server.http.status.RebuildDocument;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Executes the actions that operators request with `murmur plan`. It turns each action into a proposal for the next
/// epoch. Thread-safe.
public final class Plans implements PlanService {

    /// How long drafting a namespace change may search for keys that the change would hide. This search only gives an
    /// early error. The authoritative search runs after the commit.
    private static final long SEARCH_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final List<Planning.Kind> SETTINGS_CHANGES =
            List.of(Planning.Kind.NAMESPACE, Planning.Kind.REMOVE_NAMESPACE, Planning.Kind.DATABASE);

    private final EpochHost host;
    private final LinkPlans links;
    private final RegionRebuilds rebuilds;
    private final PrefixSearch search;
    private final ByteRate rate;
    private final Capacities capacities;
    private final NodeResources resources;
    private final Function<NodeId, OptionalLong> spareDiskBytes;

    /// @param rate the maximum rate at which a node may fetch data
    /// @param spareDiskBytes returns the free space of a node's disk above the reserve, if it is known
    public Plans(
            EpochHost host,
            LinkPlans links,
            RegionRebuilds rebuilds,
            PrefixSearch search,
            ByteRate rate,
            Capacities capacities,
            NodeResources resources,
            Function<NodeId, OptionalLong> spareDiskBytes) {
        this.capacities = capacities;
        this.resources = resources;
        this.spareDiskBytes = spareDiskBytes;
        this.host = host;
        this.links = links;
        this.rebuilds = rebuilds;
        this.search = search;
        this.rate = rate;
    }

    @Override
    public String clusterId() {
        return host.formed().cluster().toString();
    }

    @Override
    public PlanDocument currentPlan() {
        return new PlanReport(host, rate.perSecond(), capacities, resources, spareDiskBytes).build();
    }

    @Override
    public String joinToken() {
        return host.joinToken();
    }

    @Override
    public CompletionStage<PlanDocument> execute(String action, List<String> arguments) {
        return CompletableFuture.supplyAsync(() -> proposalOf(action, arguments), Thread::startVirtualThread)
                .thenCompose(host::propose)
                .thenApplyAsync(_ -> currentPlan(), Thread::startVirtualThread);
    }

    @Override
    public CompletionStage<RebuildDocument> rebuildRegion(List<String> arguments) {
        return CompletableFuture.supplyAsync(() -> rebuilds.rebuild(arguments), Thread::startVirtualThread)
                .thenCompose(Function.identity());
    }

    private BiFunction<FormedCluster, Viewpoint, FormedCluster> proposalOf(String action, List<String> arguments) {
        return switch (action) {
            case "apply" -> immediateProposalOf(requireCount(arguments, 1, Integer.MAX_VALUE));
            case "commit" -> {
                FormedCluster.Rules moved = host.formed().keyMove() == null ? KeyMoves.targetOf(host.formed()) : null;
                if (moved != null) {
                    requireNoHiddenKeys(moved);
                }
                yield links.extend(
                        Orders::commit,
                        current -> LinkPlans.linkChangesOf(current.planning().draft()));
            }
            case PlanDocument.Move.ACTION -> KeyMovePlans.proposalOf(arguments, host.features());
            case "abort" -> Orders::abort;
            case "pause", "resume" -> (current, viewpoint) -> Orders.pause(current, viewpoint, action.equals("pause"));
            case "self-repair" -> selfRepairProposalOf(arguments);
            default -> {
                Planning.Kind kind =
                        checkedKindOf(action, arguments, host.features().has(Feature.KEY_MOVES));
                if (kind.isOfLinks()) {
                    links.check(parseChanges(kind, arguments, host.formed()).getFirst());
                }
                yield (current, viewpoint) -> Orders.draft(current, viewpoint, parseChanges(kind, arguments, current));
            }
        };
    }

    /// Returns the proposal that starts a plan without a draft.
    ///
    /// @param lines the changes, each an action and its arguments, separated by spaces
    private BiFunction<FormedCluster, Viewpoint, FormedCluster> immediateProposalOf(List<String> lines) {
        List<Function<FormedCluster, List<Planning.Change>>> parsers = new ArrayList<>();
        List<Planning.Change> linkChanges = new ArrayList<>();
        for (String line : lines) {
            List<String> words = List.of(line.split(" ", -1));
            List<String> arguments = words.subList(1, words.size());
            Planning.Kind kind = checkedKindOf(words.getFirst(), arguments, false);
            parsers.add(current -> parseChanges(kind, arguments, current));
            if (kind.isOfLinks()) {
                linkChanges.addAll(parseChanges(kind, arguments, host.formed()));
            }
        }
        return links.extend(
                (current, viewpoint) -> Orders.commitAtOnce(
                        current,
                        viewpoint,
                        parsers.stream()
                                .flatMap(parser -> parser.apply(current).stream())
                                .toList()),
                _ -> linkChanges);
    }

    /// Returns the kind of a change. A change of a namespace is also checked here, because the search for keys blocks
    /// and must not run in the epoch actor.
    ///
    /// @param mayMoveKeys whether the change can still be committed with `--move-keys`
    private Planning.Kind checkedKindOf(String action, List<String> arguments, boolean mayMoveKeys) {
        Planning.Kind kind = Planning.Kind.fromLowercaseName(action);
        if (kind == null) {
            throw new PlanRefused("there is no such action; murmur plan --help lists them");
        } else if (kind == Planning.Kind.REMOVE_NAMESPACE && !host.features().has(Feature.NAMESPACE_REMOVAL)) {
            throw new PlanRefused(
                    "not all members run a version that can remove a namespace; upgrade all of them first");
        } else if (SETTINGS_CHANGES.contains(kind) && !arguments.isEmpty()) {
            FormedCluster.Rules planned = Objects.requireNonNull(
                    parseChanges(kind, arguments, host.formed()).getFirst().rules());
            ClusterRules.requireSupport(planned, host.features());
            if (!mayMoveKeys || host.formed().rules().movedBy(planned) == null) {
                requireNoHiddenKeys(planned);
            }
            requireFreeFeedNames(planned);
        }
        return kind;
    }

    /// If the search takes too long, the leaders still refuse to start the feed, and `KV.CHANGES` names the key.
    private void requireFreeFeedNames(FormedCluster.Rules planned) {
        List<String> withFeed = ClusterRules.namespacesOf(planned).all().stream()
                .filter(namespace -> namespace.changes().isOn())
                .map(Namespace::name)
                .toList();
        long deadlineNanos = System.nanoTime() + SEARCH_TIMEOUT_NANOS;
        for (Namespace namespace :
                ClusterRules.namespacesOf(host.formed().rules()).all()) {
            String name = namespace.name();
            if (!namespace.changes().isOn()
                    && withFeed.contains(name)
                    && search.searchFeedNames(name, () -> System.nanoTime() - deadlineNanos < 0)
                            == Steps.KeySearchResult.USED) {
                throw new PlanRefused("a key has the name of the change feed, " + FeedNames.streamOf(name)
                        + "; rename or delete it in all databases");
            }
        }
    }

    private BiFunction<FormedCluster, Viewpoint, FormedCluster> selfRepairProposalOf(List<String> arguments) {
        boolean shouldPause = arguments.equals(List.of("pause"));
        if (!shouldPause && !arguments.equals(List.of("resume"))) {
            throw new PlanRefused("self-repair takes pause or resume");
        } else if (!host.features().has(Feature.SELF_REPAIR)) {
            throw new PlanRefused("not all members run a version that supports self-repair; upgrade all of them first");
        }
        return (current, viewpoint) -> Repairs.pause(current, viewpoint, shouldPause);
    }

    private void requireNoHiddenKeys(FormedCluster.Rules planned) {
        FormedCluster.Rules rules = host.formed().rules();
        String name = rules.storedDifferentlyBy(planned);
        if (name == null) {
            return;
        } else if (rules.hasNamespace(name) && !host.features().has(Feature.PROTOCOL_CHANGES)) {
            throw new PlanRefused("not all members run a version that can change the protocol of a namespace to or from"
                    + " raft or paxos; upgrade all of them first");
        }
        long deadlineNanos = System.nanoTime() + SEARCH_TIMEOUT_NANOS;
        if (search.search(name, () -> System.nanoTime() - deadlineNanos < 0) == Steps.KeySearchResult.USED) {
            throw new PlanRefused(
                    rules.hasNamespace(name)
                            ? "the namespace " + name
                                    + " has keys, which this change would hide; delete them in all databases"
                                    + (planned.hasNamespace(name)
                                            ? ", or move them with murmur plan commit --move-keys"
                                            : "")
                            : "there are keys that begin with \"" + name
                                    + ":\", which the new namespace would hide; delete them, or choose another name");
        }
    }

    /// Returns the rules that result from a change. Refuses the change if a running plan is in its way, or if the
    /// rules stay the same.
    private static FormedCluster.Rules applyRuleChange(
            FormedCluster current, UnaryOperator<FormedCluster.Rules> change) {
        FormedCluster.Rules rules = change.apply(current.rules());
        if (!Orders.mayChangeDuringPlan(current, rules)) {
            Orders.requireNoPlan(current);
        }
        if (rules.equals(current.rules())) {
            throw Orders.nothingToChange(current);
        }
        return rules;
    }

    private static List<Planning.Change> parseChanges(
            Planning.Kind kind, List<String> arguments, FormedCluster current) {
        return switch (kind) {
            case JOIN ->
                (arguments.isEmpty() ? waitingNodes(current) : arguments)
                        .stream().map(Plans::parseJoin).toList();
            case LEAVE, LOSE ->
                requireCount(arguments, 1, Integer.MAX_VALUE).stream()
                        .map(name -> new Planning.Change(kind, name, ""))
                        .toList();
            case REPLACE -> {
                String replacement = requireCount(arguments, 1, 2).getLast();
                // Only the name of the replacement is needed. A placeholder address lets the address parser validate
                // it.
                yield List.of(new Planning.Change(
                        kind,
                        arguments.getFirst(),
                        arguments.size() == 1
                                ? ""
                                : parseAddress(replacement + "=any:1").name()));
            }
            case WEIGHT, ZONE ->
                List.of(new Planning.Change(kind, requireCount(arguments, 2, 2).getFirst(), arguments.getLast()));
            case ADDRESS -> {
                NodeAddress address = parseAddress(String.join("=", requireCount(arguments, 2, 2)));
                yield List.of(new Planning.Change(kind, address.name(), address.target()));
            }
            case REPLICAS -> {
                String number = requireCount(arguments, 1, 1).getFirst();
                yield List.of(new Planning.Change(
                        kind,
                        "",
                        number,
                        applyRuleChange(current, oldRules -> ClusterRules.withReplicas(oldRules, number))));
            }
            case NAMESPACE, DATABASE -> {
                List<String> settings =
                        requireCount(arguments, 1, Integer.MAX_VALUE).subList(1, arguments.size());
                FormedCluster.Rules rules = applyRuleChange(
                        current,
                        oldRules -> kind == Planning.Kind.DATABASE
                                ? ClusterRules.withDatabase(oldRules, arguments.getFirst(), settings)
                                : ClusterRules.withNamespace(oldRules, arguments.getFirst(), settings));
                yield List.of(new Planning.Change(kind, arguments.getFirst(), String.join(" ", settings), rules));
            }
            case REMOVE_NAMESPACE -> {
                String name = requireCount(arguments, 1, 1).getFirst();
                yield List.of(new Planning.Change(
                        kind,
                        name,
                        "",
                        applyRuleChange(current, oldRules -> ClusterRules.withoutNamespace(oldRules, name))));
            }
            case LINK ->
                List.of(LinkPlans.parseLink(requireCount(arguments, 2, 2).getFirst(), arguments.getLast()));
            case UNLINK ->
                List.of(new Planning.Change(kind, requireCount(arguments, 1, 1).getFirst(), ""));
            case BALANCE -> List.of(new Planning.Change(kind, "", ""));
        };
    }

    private static List<String> requireCount(List<String> arguments, int min, int max) {
        if (arguments.size() < min || arguments.size() > max) {
            throw new PlanRefused("this action takes other arguments; murmur plan --help shows them");
        }
        return arguments;
    }

    private static List<String> waitingNodes(FormedCluster current) {
        List<String> names = current.members().stream()
                .filter(member -> member.state() == FormedCluster.State.WAITING)
                .map(FormedCluster.Member::name)
                .toList();
        if (names.isEmpty()) {
            throw new PlanRefused(
                    "no node is waiting to join; start one with the address of a member in murmur.cluster.nodes,"
                            + " and with murmur.cluster.join-token");
        }
        return names;
    }

    private static Planning.Change parseJoin(String argument) {
        if (!argument.contains("=")) {
            return new Planning.Change(Planning.Kind.JOIN, argument, "");
        }
        NodeAddress address = parseAddress(argument);
        return new Planning.Change(Planning.Kind.JOIN, address.name(), address.target());
    }

    private static NodeAddress parseAddress(String text) {
        NodeAddress address = NodeAddress.parse(text);
        if (address == null) {
            throw new PlanRefused("a node must be given as " + NodeAddress.FORMAT_DESCRIPTION);
        }
        return address;
    }
}
