package io.murmur.server.http;

import io.murmur.cluster.namespace.ReplicationProtocol;
import io.murmur.consensus.audit.ComparedReplicas;
import io.murmur.consensus.audit.ComparedReplicas.State;
import io.murmur.leaderless.audit.AuditReport.Verdict;
import io.murmur.server.http.status.LedVerification;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Builds the section of a [Verification] that covers either the `raft` namespaces or the `paxos` namespaces.
final class LedVerificationReport {

    private final Names names;

    LedVerificationReport(Names names) {
        this.names = names;
    }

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
    LedVerification of(List<NodeView.LedPartition> all, ReplicationProtocol protocol, boolean withAll) {
        List<NodeView.LedPartition> led = all.stream()
                .filter(each -> each.namespace().protocol() == protocol)
                .toList();
        if (led.isEmpty()) {
            return null;
        }
        Map<String, Integer> byVerdict = new TreeMap<>();
        led.forEach(each -> byVerdict.merge(text(verdictOf(each.found())), 1, Integer::sum));
        return new LedVerification(
                led.stream().mapToLong(each -> each.found().rows()).sum(),
                byVerdict,
                led.stream()
                        .filter(each -> withAll || verdictOf(each.found()) != Verdict.AGREED)
                        .sorted(Comparator.comparing((NodeView.LedPartition each) ->
                                        each.namespace().name())
                                .thenComparingInt(NodeView.LedPartition::home))
                        .map(this::partition)
                        .toList());
    }

    private static String text(Verdict verdict) {
        return verdict.name().toLowerCase(Locale.ROOT);
    }

    private LedVerification.Partition partition(NodeView.LedPartition led) {
        ComparedReplicas found = led.found();
        return new LedVerification.Partition(
                led.home(),
                led.namespace().name(),
                text(verdictOf(found)),
                found.rows(),
                found.isFinished(),
                found.replicas().entrySet().stream()
                        .map(one -> new LedVerification.Replica(
                                names.of(one.getKey()),
                                Names.words(one.getValue().state()),
                                one.getValue().applied()))
                        .sorted(Comparator.comparing(LedVerification.Replica::name))
                        .toList(),
                found.differing().stream().map(this::key).toList());
    }

    private LedVerification.Key key(ComparedReplicas.DifferingKey differing) {
        Map<String, LedVerification.Row> held = new TreeMap<>();
        differing.held().forEach((replica, row) -> {
            if (row.exists()) {
                held.put(
                        names.of(replica),
                        new LedVerification.Row(row.index(), HexFormat.of().toHexDigits(row.digest())));
            }
        });
        return new LedVerification.Key(Preview.of(differing.key()), held);
    }
}
