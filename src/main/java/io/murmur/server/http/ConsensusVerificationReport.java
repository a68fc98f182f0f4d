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
    static Verdict verdictOf(ComparedReplicas found) {
        if (!found.differing().isEmpty()) {
            return Verdict.DIFFERENT;
        }
        List<State> states = found.replicas().values().stream()
                .map(ComparedReplicas.Replica::state)
                .toList();
        return states.contains(State.UNREADABLE)
                ? Verdict.DAMAGED
                : found.isFinished() && states.stream().allMatch(State.COMPARED::equals)
                        ? Verdict.AGREED
                        : Verdict.INCOMPLETE;
    }

    /// Builds the section for one protocol. Returns null if no partition uses that protocol.
    ///
    /// @param withAll whether to also list the partitions whose replicas agree
    @Nullable
    ConsensusVerification of(List<NodeView.ConsensusPartition> all, ReplicationProtocol protocol, boolean withAll) {
        List<NodeView.ConsensusPartition> compared = all.stream()
                .filter(each -> each.namespace().protocol() == protocol)
                .toList();
        if (compared.isEmpty()) {
            return null;
        }
        Map<String, Integer> byVerdict = new TreeMap<>();
        compared.forEach(each -> byVerdict.merge(text(verdictOf(each.found())), 1, Integer::sum));
        return new ConsensusVerification(
                compared.stream().mapToLong(each -> each.found().rows()).sum(),
                byVerdict,
                compared.stream()
                        .filter(each -> withAll || verdictOf(each.found()) != Verdict.AGREED)
                        .sorted(Comparator.comparing((NodeView.ConsensusPartition each) ->
                                        each.namespace().name())
                                .thenComparingInt(NodeView.ConsensusPartition::partition))
                        .map(this::partition)
                        .toList());
    }

    private static String text(Verdict verdict) {
        return verdict.name().toLowerCase(Locale.ROOT);
    }

    private ConsensusVerification.Partition partition(NodeView.ConsensusPartition compared) {
        ComparedReplicas found = compared.found();
        return new ConsensusVerification.Partition(
                compared.partition(),
                compared.namespace().name(),
                text(verdictOf(found)),
                found.rows(),
                found.isFinished(),
                found.replicas().entrySet().stream()
                        .map(entry -> new ConsensusVerification.Replica(
                                names.of(entry.getKey()),
                                Names.words(entry.getValue().state()),
                                entry.getValue().applied()))
                        .sorted(Comparator.comparing(ConsensusVerification.Replica::name))
                        .toList(),
                found.differing().stream().map(this::key).toList());
    }

    private ConsensusVerification.Key key(ComparedReplicas.DifferingKey differing) {
        Map<String, ConsensusVerification.Row> held = new TreeMap<>();
        differing.held().forEach((replica, row) -> {
            if (row.exists()) {
                held.put(
                        names.of(replica),
                        new ConsensusVerification.Row(
                                row.index(), HexFormat.of().toHexDigits(row.digest())));
            }
        });
        return new ConsensusVerification.Key(Preview.of(differing.key()), held);
    }
}
