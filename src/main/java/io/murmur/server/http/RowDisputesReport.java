package io.murmur.server.http;

import io.murmur.consensus.audit.ComparedReplicas;
import io.murmur.consensus.audit.ComparedSurvivors;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.server.http.status.RowDisputes;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
/// Builds the [RowDisputes] of `/recover`.
///
/// @param showsValues whether the beginning of a string may be shown

record RowDisputesReport(Function<NodeId, String> names, boolean showsValues) {

    RowDisputes build(List<SurvivingRows.Group> groups) {
        List<ComparedReplicas> all =
                groups.stream().map(group -> group.comparison().rows()).toList();
        List<NodeId> uncompared = all.stream()
                .filter(ComparedReplicas::isFinished)
                .flatMap(rows -> rows.replicas().keySet().stream()
                        .filter(node -> rows.stateOf(node) != ComparedReplicas.State.COMPARED))
                .distinct()
                .toList();
        return new RowDisputes(
                (int) all.stream().filter(rows -> !rows.isFinished()).count(),
                namesOf(uncompared),
                groups.stream()
                        .filter(group -> !group.comparison().rows().differing().isEmpty())
                        .sorted(Comparator.comparing(SurvivingRows.Group::namespace)
                                .thenComparingInt(SurvivingRows.Group::partition))
                        .map(this::describe)
                        .toList());
    }

    private RowDisputes.Dispute describe(SurvivingRows.Group group) {
        ComparedSurvivors comparison = group.comparison();
        return new RowDisputes.Dispute(
                group.namespace(),
                group.partition(),
                comparison.rows().group().number(),
                comparison.replicas().stream()
                        .map(node -> new RowDisputes.Replica(
                                names.apply(node),
                                comparison.generationOf(node),
                                namesOf(comparison.rivalsOf(node)),
                                comparison.mayLoseWrites(comparison.rivalsOf(node))))
                        .sorted(Comparator.comparing(RowDisputes.Replica::node))
                        .toList(),
                namesOf(comparison.outvoted()),
                comparison.isDecided(Safeguards.ALL),
                comparison.rows().differing().stream().map(this::describe).toList());
    }

    private RowDisputes.DisputedKey describe(ComparedReplicas.DifferingKey key) {
        Map<String, String> rows = new TreeMap<>();
        key.held().forEach((node, row) -> rows.put(names.apply(node), describe(row)));
        return new RowDisputes.DisputedKey(Preview.of(key), rows);
    }

    private String describe(GroupMessage.HeldRow row) {
        if (!row.exists()) {
            return "absent";
        }
        String start = showsValues && row.start().length() > 0
                ? " \"" + Preview.of(row.start().bytes()) + "\""
                : "";
        return row.type() + start + " of entry " + row.index() + ", digest "
                + HexFormat.of().toHexDigits(row.digest());
    }

    private List<String> namesOf(List<NodeId> nodes) {
        return nodes.stream().map(names).sorted().toList();
    }
}
