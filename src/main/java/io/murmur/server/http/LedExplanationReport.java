package io.murmur.server.http;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.consensus.audit.ComparedReplicas.State;
import io.murmur.consensus.audit.ShownKey;
import io.murmur.consensus.group.GroupMessage.HeldRow;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.dialogue.Quorums;
import io.murmur.server.http.status.Explanation;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Builds the [Explanation] of a `raft` or `paxos` key for `/explain`, from the rows that the replicas returned.
/// [ExplanationReport] does the same for leaderless keys.
final class LedExplanationReport {

    private static final List<State> SHOWING = List.of(State.COMPARED, State.UNREADABLE);
    private static final List<State> DECLINING = List.of(State.FETCHING, State.BEHIND, State.WITHOUT_LEADER);

    private final NodeView view;
    private final NodeView.Agreement agreement;
    private final Names names;
    private final NodeView.LedKey led;
    private final ShownKey report;
    private final Instant now;
    private final boolean isPaxos;
    private final List<NodeId> owners;

    /// The row that a read would return, or null if the replies of the replicas do not determine it.
    private final @Nullable HeldRow valid;

    private LedExplanationReport(NodeView view, NodeView.Agreement agreement, NodeView.LedKey led) {
        this.view = view;
        this.agreement = agreement;
        this.names = new Names(view.members());
        this.led = led;
        this.report = led.shown();
        this.now = Instant.ofEpochMilli(view.wallMillis());
        this.isPaxos = agreement.namespaces().of(report.key()).isPaxos();
        this.owners = agreement.partitionMap().replicasOf(led.home());
        this.valid = isPaxos ? rowOfMajority(report, owners) : rowOfLeader(report);
    }

    /// Returns the leader's row. If the leader did not reply, returns the newest row of any replica.
    private static @Nullable HeldRow rowOfLeader(ShownKey report) {
        NodeId leader = report.leader();
        HeldRow ofLeader = leader == null ? null : report.held().get(leader);
        return ofLeader != null
                ? ofLeader
                : report.held().values().stream()
                        .max(Comparator.comparingLong(HeldRow::index))
                        .orElse(null);
    }

    /// Returns the row that a majority of the replicas hold, or null if there is none. The newest version would be
    /// the wrong choice: Paxos may never choose it, and a deleted key reports no version.
    private static @Nullable HeldRow rowOfMajority(ShownKey report, List<NodeId> owners) {
        List<HeldRow> rows = owners.stream()
                .filter(owner -> report.held().containsKey(owner))
                .map(report::heldBy)
                .toList();
        return rows.stream()
                .filter(row -> rows.stream().filter(row::isSame).count() >= Quorums.majorityOf(owners.size()))
                .findFirst()
                .orElse(null);
    }

    static Explanation of(NodeView view, NodeView.Agreement agreement, NodeView.LedKey led) {
        return new LedExplanationReport(view, agreement, led).make();
    }

    private Explanation make() {
        Key key = report.key();
        Namespace namespace = agreement.namespaces().of(key);
        NodeId leader = report.leader();
        HeldRow shown = valid != null && valid.exists() && valid.expiresAt() > now.toEpochMilli() ? valid : null;
        return new Explanation(
                Explanation.FORMAT,
                view.identity().name(),
                agreement.cluster().toString(),
                now.toString(),
                Preview.ofName(key),
                key.database(),
                key.slot(),
                led.home(),
                new Explanation.Rules(
                        namespace.name(),
                        agreement.partitionMap().replicationFactor(),
                        namespace.writeQuorum(),
                        namespace.readQuorum(),
                        isPaxos ? Explanation.BY_MAJORITY : "a leader decides"),
                owners.stream().map(names::of).toList(),
                shown != null ? shown.type() : isPaxos && valid == null ? Explanation.UNDECIDED : "nothing",
                shown == null || !shown.type().equals("string")
                        ? null
                        : Preview.of(shown.start().bytes()),
                why(),
                List.of(),
                0,
                owners.stream()
                        .filter(owner -> isIn(owner, SHOWING))
                        .map(this::replica)
                        .toList(),
                owners.stream()
                        .filter(owner -> isIn(owner, List.of(State.SILENT)))
                        .map(names::of)
                        .toList(),
                declined(),
                new Explanation.Led(
                        leader == null ? null : names.of(leader),
                        !report.isContradictory(),
                        report.held().keySet().stream()
                                .filter(owner -> isIn(owner, SHOWING))
                                .map(this::row)
                                .sorted(Comparator.comparing(Explanation.Row::owner))
                                .toList()));
    }

    private boolean isIn(NodeId owner, List<State> states) {
        return states.contains(report.stateOf(owner));
    }

    private Map<String, String> declined() {
        Map<String, String> declined = new TreeMap<>();
        owners.stream()
                .filter(owner -> isIn(owner, DECLINING))
                .forEach(owner -> declined.put(names.of(owner), Names.words(report.stateOf(owner))));
        return declined;
    }

    private String why() {
        if (valid == null) {
            return isPaxos ? "no majority of the replicas has reported the same value" : "no replica has reported the key";
        } else if (!valid.exists()) {
            return "the key does not exist";
        } else if (valid.expiresAt() <= now.toEpochMilli()) {
            return "it has expired";
        } else if (isPaxos) {
            return "a majority of the replicas has it";
        }
        NodeId leader = report.leader();
        return leader != null && report.held().containsKey(leader)
                ? "the leader has it"
                : "it is the newest version on any replica";
    }

    /// Compares a replica's row with [#valid]. A row can be newer or older without any fault, because the replicas
    /// reply at different times while clients keep writing.
    private String stateOf(HeldRow row) {
        if (isPaxos) {
            return valid != null && row.isSame(valid) ? "current" : "different";
        } else if (valid == null || row.isSame(valid)) {
            return "current";
        }
        return row.index() > valid.index() ? "newer" : row.index() < valid.index() ? "older" : "different";
    }

    private Explanation.Replica replica(NodeId owner) {
        HeldRow row = report.held().get(owner);
        HeldRow there = row != null && row.exists() ? row : null;
        String state = row == null ? "unreadable" : there == null ? "absent" : stateOf(there);
        return new Explanation.Replica(
                names.of(owner),
                state,
                there == null ? "" : HexFormat.of().toHexDigits(there.digest()),
                there == null ? 0 : (int) there.bytes(),
                Collections.emptyMap(),
                List.of(),
                report.appliedBy(owner),
                null,
                null);
    }

    private Explanation.Row row(NodeId owner) {
        HeldRow row = report.heldBy(owner);
        return new Explanation.Row(
                names.of(owner),
                row.index(),
                row.exists() && row.expiresAt() != Long.MAX_VALUE
                        ? Instant.ofEpochMilli(row.expiresAt()).toString()
                        : null,
                row.exists() && row.type().equals("string")
                        ? Preview.of(row.start().bytes())
                        : null);
    }
}
