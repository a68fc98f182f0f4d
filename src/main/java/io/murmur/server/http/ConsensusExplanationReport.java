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
    private final NodeView.ConsensusKey explained;
    private final ShownKey report;
    private final Instant now;
    private final boolean isPaxos;
    private final List<NodeId> replicas;

    /// The row that a read would return, or null if the replies of the replicas do not determine it.
    private final @Nullable HeldRow currentRow;

    private ConsensusExplanationReport(NodeView view, NodeView.Agreement agreement, NodeView.ConsensusKey explained) {
        this.view = view;
        this.agreement = agreement;
        this.names = new Names(view.members());
        this.explained = explained;
        this.report = explained.shown();
        this.now = Instant.ofEpochMilli(view.wallMillis());
        this.isPaxos = agreement.namespaces().of(report.key()).isPaxos();
        this.replicas = agreement.partitionMap().replicasOf(explained.partition());
        this.currentRow = isPaxos ? rowOfMajority(report, replicas) : rowOfLeader(report);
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
    private static @Nullable HeldRow rowOfMajority(ShownKey report, List<NodeId> replicas) {
        List<HeldRow> rows = replicas.stream()
                .filter(owner -> report.held().containsKey(owner))
                .map(report::heldBy)
                .toList();
        return rows.stream()
                .filter(row -> rows.stream().filter(row::isSame).count() >= Quorums.majorityOf(replicas.size()))
                .findFirst()
                .orElse(null);
    }

    static Explanation of(NodeView view, NodeView.Agreement agreement, NodeView.ConsensusKey explained) {
        return new ConsensusExplanationReport(view, agreement, explained).build();
    }

    private Explanation build() {
        Key key = report.key();
        Namespace namespace = agreement.namespaces().of(key);
        NodeId leader = report.leader();
        // Clients see the current row only if the key exists and has not expired.
        HeldRow shown = currentRow != null && currentRow.exists() && currentRow.expiresAt() > now.toEpochMilli()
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
                explained.partition(),
                new Explanation.NamespaceSettings(
                        namespace.name(),
                        agreement.partitionMap().replicationFactor(),
                        namespace.writeQuorum(),
                        namespace.readQuorum(),
                        isPaxos ? Explanation.BY_MAJORITY : "a leader decides"),
                replicas.stream().map(names::of).toList(),
                // The type: without a majority, it is unknown whether a `paxos` key exists.
                shown != null ? shown.type() : isPaxos && currentRow == null ? Explanation.UNDECIDED : "nothing",
                shown == null || !shown.type().equals("string")
                        ? null
                        : Preview.of(shown.start().bytes()),
                why(),
                // Only leaderless keys have versions, so none are listed and none are left out.
                List.of(),
                0,
                replicas.stream()
                        .filter(owner -> isIn(owner, REPLIED_STATES))
                        .map(this::replica)
                        .toList(),
                replicas.stream()
                        .filter(owner -> isIn(owner, List.of(State.SILENT)))
                        .map(names::of)
                        .toList(),
                declined(),
                new Explanation.ConsensusDetails(
                        leader == null ? null : names.of(leader),
                        !report.isContradictory(),
                        report.held().keySet().stream()
                                .filter(owner -> isIn(owner, REPLIED_STATES))
                                .map(this::row)
                                .sorted(Comparator.comparing(Explanation.Row::owner))
                                .toList()));
    }

    private boolean isIn(NodeId owner, List<State> states) {
        return states.contains(report.stateOf(owner));
    }

    /// Returns the replicas that replied but could not report the key, each with its reason.
    private Map<String, String> declined() {
        Map<String, String> declined = new TreeMap<>();
        replicas.stream()
                .filter(owner -> isIn(owner, DECLINED_STATES))
                .forEach(owner -> declined.put(names.of(owner), Names.words(report.stateOf(owner))));
        return declined;
    }

    private String why() {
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
    private String stateOf(HeldRow row) {
        if (isPaxos) {
            return currentRow != null && row.isSame(currentRow) ? "current" : "different";
        } else if (currentRow == null || row.isSame(currentRow)) {
            return "current";
        }
        return row.index() > currentRow.index() ? "newer" : row.index() < currentRow.index() ? "older" : "different";
    }

    private Explanation.Replica replica(NodeId owner) {
        HeldRow row = report.held().get(owner);
        HeldRow existing = row != null && row.exists() ? row : null;
        String state = row == null ? "unreadable" : existing == null ? "absent" : stateOf(existing);
        return new Explanation.Replica(
                names.of(owner),
                state,
                existing == null ? "" : HexFormat.of().toHexDigits(existing.digest()),
                existing == null ? 0 : (int) existing.bytes(),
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
