package io.murmur.server.http;

import io.murmur.cluster.namespace.ReplicationProtocol;
import io.murmur.consensus.audit.ComparedReplicas;
import io.murmur.consensus.audit.ComparedReplicas.State;
import io.murmur.leaderless.audit.AuditReport.Verdict;
import io.murmur.server.http.status.ConsensusVerification;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Builds the section of a [Verification] that covers either the `raft` namespaces or the `paxos` namespaces.
final class ConsensusVerificationReport {

    private final Names names;

    ConsensusVerificationReport(Names names) {
        this.names = names;
    }

    /// Returns the verdict on one partition. Differing keys outrank unreadable rows, which outrank an unfinished
    /// comparison.
    static Verdict verdictOf(ComparedReplicas comparison) {
        if (!comparison.differing().isEmpty()) {
            return Verdict.DIFFERENT;
        }
        List<State> states = comparison.replicas().values().stream()
                .map(ComparedReplicas.Replica::state)
                .toList();
        return states.contains(State.UNREADABLE)
                ? Verdict.DAMAGED
                : comparison.isFinished() && states.stream().allMatch(State.COMPARED::equals)
                        ? Verdict.AGREED
                        : Verdict.INCOMPLETE;
    }

    /// Builds the section for one protocol. Returns null if no partition uses that protocol.
    ///
    /// @param includeAgreed whether to also list the partitions whose replicas agree
    @Nullable
    ConsensusVerification build(
            List<NodeView.ConsensusPartition> allPartitions, ReplicationProtocol protocol, boolean includeAgreed) {
        List<NodeView.ConsensusPartition> compared = allPartitions.stream()
                .filter(result -> result.namespace().protocol() == protocol)
                .toList();
        if (compared.isEmpty()) {
            return null;
        }
        Map<String, Integer> countsByVerdict = new TreeMap<>();
        compared.forEach(result -> countsByVerdict.merge(verdictName(verdictOf(result.comparison())), 1, Integer::sum));
        return new ConsensusVerification(
                compared.stream()
                        .mapToLong(result -> result.comparison().rows())
                        .sum(),
                countsByVerdict,
                compared.stream()
                        .filter(result -> includeAgreed || verdictOf(result.comparison()) != Verdict.AGREED)
                        .sorted(Comparator.comparing((NodeView.ConsensusPartition result) ->
                                        result.namespace().name())
                                .thenComparingInt(NodeView.ConsensusPartition::partition))
                        .map(this::describePartition)
                        .toList());
    }

    private static String verdictName(Verdict verdict) {
        return verdict.name().toLowerCase(Locale.ROOT);
    }

    private ConsensusVerification.Partition describePartition(NodeView.ConsensusPartition compared) {
        ComparedReplicas comparison = compared.comparison();
        return new ConsensusVerification.Partition(
                compared.partition(),
                compared.namespace().name(),
                verdictName(verdictOf(comparison)),
                comparison.rows(),
                comparison.isFinished(),
                comparison.replicas().entrySet().stream()
                        .map(entry -> new ConsensusVerification.Replica(
                                names.of(entry.getKey()),
                                Names.humanize(entry.getValue().state()),
                                entry.getValue().applied()))
                        .sorted(Comparator.comparing(ConsensusVerification.Replica::name))
                        .toList(),
                comparison.differing().stream().map(this::describeKey).toList());
    }

    private ConsensusVerification.Key describeKey(ComparedReplicas.DifferingKey differing) {
        Map<String, ConsensusVerification.Row> rowsByReplica = new TreeMap<>();
        differing.held().forEach((replica, row) -> {
            if (row.exists()) {
                rowsByReplica.put(
                        names.of(replica),
                        new ConsensusVerification.Row(
                                row.index(), HexFormat.of().toHexDigits(row.digest())));
            }
        });
        return new ConsensusVerification.Key(Preview.of(differing), rowsByReplica);
    }
}
