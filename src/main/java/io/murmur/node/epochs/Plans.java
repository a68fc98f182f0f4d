package io.murmur.node.epochs;

import io.murmur.core.bootstrap.durable.FormedCluster;
import io.murmur.core.bootstrap.durable.Planning;
import io.murmur.core.bootstrap.durable.SettingsText;
import io.murmur.core.plan.Orders;
import io.murmur.core.plan.PlanRefused;
import io.murmur.core.plan.Steps;
import io.murmur.core.plan.Viewpoint;
import io.murmur.node.settings.ClusterRules;
import io.murmur.node.settings.NodeAddress;
import io.murmur.server.http.PlanService;
import io.murmur.server.http.status.PlanDocument;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/// Carries out what operators ask with `murmur plan`. Thread-safe.
public final class Plans implements PlanService {

    /// So long a draft looks for keys of a new namespace. The search that counts comes after the commit.
    private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final EpochHost host;
    private final PrefixSearch search;
    private final long bytesPerSecondMax;

    /// @param bytesPerSecondMax how much a node may fetch
    public Plans(EpochHost host, PrefixSearch search, long bytesPerSecondMax) {
        this.host = host;
        this.search = search;
        this.bytesPerSecondMax = bytesPerSecondMax;
    }

    @Override
    public String cluster() {
        return host.formed().cluster().toString();
    }

    @Override
    public PlanDocument show() {
        return new PlanReport(host, bytesPerSecondMax).document();
    }

    @Override
    public String joinToken() {
        return host.joinToken();
    }

    @Override
    public CompletionStage<PlanDocument> order(String action, List<String> words) {
        return CompletableFuture.supplyAsync(() -> orderOf(action, words), Thread::startVirtualThread)
                .thenCompose(host::order)
                .thenApplyAsync(_ -> show(), Thread::startVirtualThread);
    }

    private BiFunction<FormedCluster, Viewpoint, FormedCluster> orderOf(String action, List<String> words) {
        Planning.Kind kind = Planning.Kind.of(action);
        if (kind == Planning.Kind.NAMESPACE && !words.isEmpty()) {
            requireNoKeys(words.getFirst());
        }
        return switch (action) {
            case "commit" -> Orders::commit;
            case "abort" -> Orders::abort;
            case "pause", "resume" -> (last, viewpoint) -> Orders.pause(last, viewpoint, action.equals("pause"));
            default -> {
                if (kind == null) {
                    throw new PlanRefused("there is no such action; murmur plan --help lists them");
                }
                yield (last, viewpoint) -> Orders.draft(last, viewpoint, changesOf(kind, words, last));
            }
        };
    }

    private void requireNoKeys(String name) {
        long untilNanos = System.nanoTime() + LOOK_NANOS;
        if (!SettingsText.namesIn(host.formed().rules().settings()).contains(name)
                && search.search(name, () -> System.nanoTime() - untilNanos < 0) == Steps.Prefix.USED) {
            throw new PlanRefused("there are keys that begin with \"" + name
                    + ":\", which the new namespace would hide; delete them, or choose another name");
        }
    }

    private static List<Planning.Change> changesOf(Planning.Kind kind, List<String> words, FormedCluster last) {
        return switch (kind) {
            case JOIN ->
                (words.isEmpty() ? waiting(last) : words)
                        .stream().map(Plans::joinOf).toList();
            case LEAVE, LOSE ->
                counted(words, 1, Integer.MAX_VALUE).stream()
                        .map(name -> new Planning.Change(kind, name, ""))
                        .toList();
            case REPLACE -> {
                String heir = counted(words, 1, 2).getLast();
                yield List.of(new Planning.Change(
                        kind,
                        words.getFirst(),
                        words.size() == 1 ? "" : addressOf(heir + "=any:1").name()));
            }
            case WEIGHT, ZONE ->
                List.of(new Planning.Change(kind, counted(words, 2, 2).getFirst(), words.getLast()));
            case ADDRESS -> {
                NodeAddress address = addressOf(String.join("=", counted(words, 2, 2)));
                yield List.of(new Planning.Change(kind, address.name(), address.target()));
            }
            case REPLICAS -> {
                String number = counted(words, 1, 1).getFirst();
                yield List.of(new Planning.Change(kind, "", number, ClusterRules.withReplicas(last.rules(), number)));
            }
            case NAMESPACE -> {
                List<String> settings = counted(words, 1, Integer.MAX_VALUE).subList(1, words.size());
                FormedCluster.Rules rules = ClusterRules.withNamespace(last.rules(), words.getFirst(), settings);
                yield List.of(new Planning.Change(kind, words.getFirst(), String.join(" ", settings), rules));
            }
            case BALANCE -> List.of(new Planning.Change(kind, "", ""));
        };
    }

    private static List<String> counted(List<String> words, int least, int most) {
        if (words.size() < least || words.size() > most) {
            throw new PlanRefused("this action takes other arguments; murmur plan --help shows them");
        }
        return words;
    }

    private static List<String> waiting(FormedCluster last) {
        List<String> names = last.members().stream()
                .filter(member -> member.state() == FormedCluster.State.WAITING)
                .map(FormedCluster.Member::name)
                .toList();
        if (names.isEmpty()) {
            throw new PlanRefused(
                    "no node waits to join; start one with the address of a member in murmur.cluster.nodes, and with"
                            + " murmur.cluster.join-token");
        }
        return names;
    }

    private static Planning.Change joinOf(String word) {
        if (!word.contains("=")) {
            return new Planning.Change(Planning.Kind.JOIN, word, "");
        }
        NodeAddress address = addressOf(word);
        return new Planning.Change(Planning.Kind.JOIN, address.name(), address.target());
    }

    private static NodeAddress addressOf(String text) {
        NodeAddress address = NodeAddress.parse(text);
        if (address == null) {
            throw new PlanRefused("a node is " + NodeAddress.FORM);
        }
        return address;
    }
}
