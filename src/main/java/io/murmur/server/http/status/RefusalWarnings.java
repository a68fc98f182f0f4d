package io.murmur.server.http.status;

import io.murmur.cluster.namespace.Remedy;
import io.murmur.server.http.status.NodeStatus.Refused;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Turns refused commands into warnings for the log, `murmur status` and the dashboard.
public final class RefusalWarnings {

    /// The maximum number of commands that one warning names.
    private static final int COMMANDS_MAX = 12;

    private RefusalWarnings() {}

    /// Returns one warning for each namespace and remedy. The refusals may come from several nodes.
    public static List<String> of(List<Refused> refusals) {
        Map<List<String>, List<Refused>> groups = new LinkedHashMap<>();
        refusals.stream()
                .sorted(Comparator.comparing(Refused::namespace)
                        .thenComparing(Refused::needs)
                        .thenComparing(Refused::command))
                .forEach(refused -> groups.computeIfAbsent(
                                List.of(refused.namespace(), refused.needs()), _ -> new ArrayList<>())
                        .add(refused));
        return groups.values().stream().map(RefusalWarnings::describe).toList();
    }

    private static String describe(List<Refused> group) {
        String namespace = group.getFirst().namespace();
        List<String> commands = group.stream().map(Refused::command).distinct().toList();
        List<String> named = new ArrayList<>(commands.subList(0, Math.min(commands.size(), COMMANDS_MAX)));
        if (commands.size() > COMMANDS_MAX) {
            named.add(commands.size() - COMMANDS_MAX + " more");
        }
        double lastSecondsAgo =
                group.stream().mapToDouble(Refused::lastSecondsAgo).min().orElseThrow();
        return "namespace " + namespace + " has refused " + Texts.joinWithAnd(named) + ", most recently "
                + Texts.duration(lastSecondsAgo) + " ago, and programs may hide these errors. "
                + advice(group.getFirst().needs(), namespace);
    }

    private static String advice(String needs, String namespace) {
        String move = ". To move the whole namespace, run murmur plan namespace " + namespace
                + " protocol=raft together=on, and then murmur plan commit --move-keys";
        if (needs.equals(Remedy.CONDITIONS.word())) {
            return "Either keep these keys in a namespace with protocol = raft, or accept that two clients can both"
                    + " win and run murmur plan namespace " + namespace
                    + " conditions=best-effort, and then murmur plan commit" + move;
        }
        return needs.equals(Remedy.RAFT.word())
                ? "Keep these keys in a namespace with protocol = raft" + move
                : "Keep all keys of these commands in one namespace with protocol = raft and together = on" + move;
    }
}
