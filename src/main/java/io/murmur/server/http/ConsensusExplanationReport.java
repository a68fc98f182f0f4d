package io.murmur.server.http;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.consensus.audit.ComparedReplicas.State;
import io.murmur.consensus.audit.ShownKey;
import io.murmur.consensus.group.message.GroupMessage.HeldRow;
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
final class ConsensusExplanationReport {

    private static final List<State> REPLIED_STATES = List.of(State.COMPARED, State.UNREADABLE);
    private static final List<State> DECLINED_STATES = List.of(State.FETCHING, State.BEHIND, State.WITHOUT_LEADER);

    private final NodeView view;
    private final NodeView.Agreement agreement;
    private final Names names;
    private final NodeView.ConsensusKey consensusKey;
    private final ShownKey report;
    private final Instant now;
    private final boolean isPaxos;
    private final List<NodeId> replicas;

    /// The row that a read would return, or null if the replies of the replicas do not determine it.
    private final @Nullable HeldRow currentRow;

    private ConsensusExplanationReport(
            NodeView view, NodeView.Agreement agreement, NodeView.ConsensusKey consensusKey) {
        this.view = view;
        this.agreement = agreement;
        this.names = new Names(view.members());
        this.consensusKey = consensusKey;
        this.report = consensusKey.shown();
        this.now = Instant.ofEpochMilli(view.wallMillis());
        this.isPaxos = agreement.namespaces().of(report.key()).isPaxos();
        this.replicas = consensusKey.voters();
        this.currentRow = isPaxos ? rowOfMajority(report, replicas) : rowOfLeader(report);
    }

    /// Returns the leader's row. If the leader did not reply, returns the newest row of any replica.
    private static @Nullable HeldRow rowOfLeader(ShownKey report) {
        NodeId leader = report.leader();
        HeldRow leaderRow = leader == null ? null : report.held().get(leader);
        return leaderRow != null
                ? leaderRow
                : report.held().values().stream()
                        .max(Comparator.comparingLong(HeldRow::index))
                        .orElse(null);
    }

    /// Returns the row that a majority of the replicas hold, or null if there is none. The newest version would be
    /// the wrong choice: Paxos may never choose it, and a deleted key reports no version.
    private static @Nullable HeldRow rowOfMajority(ShownKey report, List<NodeId> replicas) {
        List<HeldRow> rows = replicas.stream()
                .filter(replicaId -> report.held().containsKey(replicaId))
                .map(report::rowOf)
                .toList();
        return rows.stream()
                .filter(row -> rows.stream().filter(row::isSame).count() >= Quorums.majorityOf(replicas.size()))
                .findFirst()
                .orElse(null);
    }

    static Explanation of(NodeView view, NodeView.Agreement agreement, NodeView.ConsensusKey consensusKey) {
        return new ConsensusExplanationReport(view, agreement, consensusKey).build();
    }

    private Explanation build() {
        Key key = report.key();
        Namespace namespace = agreement.namespaces().of(key);
        NodeId leader = report.leader();
        // Clients see the current row only if the key exists and has not expired.
        HeldRow visibleRow = currentRow != null && currentRow.exists() && currentRow.expiresAt() > now.toEpochMilli()
                ? currentRow
                : null;
        return new Explanation(
                Explanation.FORMAT,
                view.identity().name(),
                agreement.cluster().toString(),
                now.toString(),
                Preview.ofName(key),
                key.database(),
                key.slot(),
                consensusKey.partition(),
                new Explanation.NamespaceSettings(
                        namespace.name(),
                        agreement.partitionMap().replicationFactor(),
                        namespace.writeQuorum(),
                        namespace.readQuorum(),
                        isPaxos ? Explanation.BY_MAJORITY : "a leader decides"),
                replicas.stream().map(names::of).toList(),
                // The type: without a majority, it is unknown whether a `paxos` key exists.
                visibleRow != null
                        ? visibleRow.type()
                        : isPaxos && currentRow == null ? Explanation.UNDECIDED : "nothing",
                visibleRow == null || !visibleRow.type().equals("string")
                        ? null
                        : Preview.of(visibleRow.start().bytes()),
                explainVisibleValue(),
                // Only leaderless keys have versions, so none are listed and none are left out.
                List.of(),
                0,
                replicas.stream()
                        .filter(replicaId -> hasStateIn(replicaId, REPLIED_STATES))
                        .map(this::describeReplica)
                        .toList(),
                replicas.stream()
                        .filter(replicaId -> hasStateIn(replicaId, List.of(State.SILENT)))
                        .map(names::of)
                        .toList(),
                declined(),
                new Explanation.ConsensusDetails(
                        leader == null ? null : names.of(leader),
                        !report.isContradictory(),
                        report.held().keySet().stream()
                                .filter(replicaId -> hasStateIn(replicaId, REPLIED_STATES))
                                .map(this::row)
                                .sorted(Comparator.comparing(Explanation.Row::owner))
                                .toList()));
    }

    private boolean hasStateIn(NodeId replicaId, List<State> states) {
        return states.contains(report.stateOf(replicaId));
    }

    /// Returns the replicas that replied but could not report the key, each with its reason.
    private Map<String, String> declined() {
        Map<String, String> declined = new TreeMap<>();
        replicas.stream()
                .filter(replicaId -> hasStateIn(replicaId, DECLINED_STATES))
                .forEach(replicaId -> declined.put(names.of(replicaId), Names.humanize(report.stateOf(replicaId))));
        return declined;
    }

    private String explainVisibleValue() {
        if (currentRow == null) {
            return isPaxos
                    ? "no majority of the replicas has reported the same value"
                    : "no replica has reported the key";
        } else if (!currentRow.exists()) {
            return "the key does not exist";
        } else if (currentRow.expiresAt() <= now.toEpochMilli()) {
            return "it has expired";
        } else if (isPaxos) {
            return "a majority of the replicas has it";
        }
        NodeId leader = report.leader();
        return leader != null && report.held().containsKey(leader)
                ? "the leader has it"
                : "it is the newest version on any replica";
    }

    /// Compares a replica's row with [#currentRow]. A row can be newer or older without any fault, because the replicas
    /// reply at different times while clients keep writing.
    private String compareWithCurrent(HeldRow row) {
        if (isPaxos) {
            return currentRow != null && row.isSame(currentRow) ? "current" : "different";
        } else if (currentRow == null || row.isSame(currentRow)) {
            return "current";
        }
        return row.index() > currentRow.index() ? "newer" : row.index() < currentRow.index() ? "older" : "different";
    }

    private Explanation.Replica describeReplica(NodeId replicaId) {
        HeldRow row = report.held().get(replicaId);
        HeldRow existingRow = row != null && row.exists() ? row : null;
        String state = row == null ? "unreadable" : existingRow == null ? "absent" : compareWithCurrent(existingRow);
        return new Explanation.Replica(
                names.of(replicaId),
                state,
                existingRow == null ? "" : HexFormat.of().toHexDigits(existingRow.digest()),
                existingRow == null ? 0 : (int) existingRow.bytes(),
                Collections.emptyMap(),
                List.of(),
                report.appliedIndexOf(replicaId),
                null,
                null);
    }

    private Explanation.Row row(NodeId replicaId) {
        HeldRow row = report.rowOf(replicaId);
        return new Explanation.Row(
                names.of(replicaId),
                row.index(),
                row.exists() && row.expiresAt() != Long.MAX_VALUE
                        ? Instant.ofEpochMilli(row.expiresAt()).toString()
                        : null,
                row.exists() && row.type().equals("string")
                        ? Preview.of(row.start().bytes())
                        : null);
    }
}
