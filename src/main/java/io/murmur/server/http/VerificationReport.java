package io.murmur.server.http;

import io.murmur.cluster.namespace.ReplicationProtocol;
import io.murmur.cluster.ring.Partitions;
import io.murmur.leaderless.antientropy.message.Flaw;
import io.murmur.leaderless.audit.AuditReport;
import io.murmur.leaderless.audit.AuditReport.Verdict;
import io.murmur.server.http.status.LinkStatus;
import io.murmur.server.http.status.Verification;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Builds the [Verification] document for `/verify` from the result of an audit, which compares the replicas of
/// partitions.
final class VerificationReport {

    private final NodeView view;
    private final NodeView.Agreement agreement;
    private final Names names;

    VerificationReport(NodeView view, NodeView.Agreement agreement) {
        this.view = view;
        this.agreement = agreement;
        this.names = new Names(view);
    }

    /// Returns the document for an audit result.
    ///
    /// @param readRows whether the replicas read all their rows
    /// @param includeAgreed whether to also list the partitions whose replicas hold the same data
    Verification build(NodeView.AuditResult auditResult, boolean readRows, boolean includeAgreed) {
        AuditReport report = auditResult.report();
        Map<String, Integer> countsByVerdict = new TreeMap<>();
        report.partitions().forEach(result -> countsByVerdict.merge(verdictName(result.verdict()), 1, Integer::sum));
        Map<String, String> declined = new TreeMap<>();
        report.declined().forEach((node, reason) -> declined.put(names.of(node), Names.humanize(reason)));
        ConsensusVerificationReport consensusReport = new ConsensusVerificationReport(names);
        List<String> missingLinks = view.links().stream()
                .flatMap(link -> link.faults().stream())
                .filter(LinkStatus.Fault::namesUnlinkedRegion)
                .map(LinkStatus.Fault::text)
                .toList();
        Verdict best = missingLinks.isEmpty() ? Verdict.AGREED : Verdict.INCOMPLETE;
        return new Verification(
                Verification.FORMAT,
                view.identity().name(),
                agreement.cluster().toString(),
                Instant.now().truncatedTo(ChronoUnit.MILLIS).toString(),
                auditResult.seconds(),
                verdictName(Collections.max(List.of(best, worstVerdict(auditResult)))),
                report.finished()
                        && auditResult.consensusPartitions().stream()
                                .allMatch(compared -> compared.comparison().isFinished()),
                readRows,
                report.partitions().stream()
                        .mapToLong(found -> found.counts().rows())
                        .sum(),
                report.partitions().stream()
                        .mapToLong(found -> found.counts().bytes())
                        .sum(),
                auditResult.agreementAgeSeconds(),
                countsByVerdict,
                Stream.concat(report.silent().stream().map(names::of), unknownRegions())
                        .toList(),
                declined,
                missingLinks,
                report.partitions().stream()
                        .filter(result -> includeAgreed || result.verdict() != Verdict.AGREED)
                        .map(this::describePartition)
                        .toList(),
                OutageReport.summarize(view.outages(), names),
                consensusReport.build(auditResult.consensusPartitions(), ReplicationProtocol.RAFT, includeAgreed),
                consensusReport.build(auditResult.consensusPartitions(), ReplicationProtocol.PAXOS, includeAgreed));
    }

    /// Returns `region/*` for each linked region whose nodes are unknown, because it has never answered.
    private Stream<String> unknownRegions() {
        Collection<String> known = view.linkedNames().values();
        return view.links().stream()
                .map(link -> link.name() + "/")
                .filter(prefix -> known.stream().noneMatch(node -> node.startsWith(prefix)))
                .map(prefix -> prefix + "*");
    }

    /// Returns the worst verdict of all partitions. The constants of [Verdict] are ordered from best to worst.
    private static Verdict worstVerdict(NodeView.AuditResult auditResult) {
        return auditResult.consensusPartitions().stream()
                .map(compared -> ConsensusVerificationReport.verdictOf(compared.comparison()))
                .reduce(auditResult.report().verdict(), BinaryOperator.maxBy(Comparator.naturalOrder()));
    }

    private Verification.Partition describePartition(AuditReport.Partition found) {
        Partitions partitions = agreement.partitionMap().partitions();
        int firstSlot = partitions.firstSlotOf(found.partition());
        return new Verification.Partition(
                found.partition(),
                firstSlot,
                firstSlot + partitions.slotsPerPartition() - 1,
                verdictName(found.verdict()),
                found.statements().stream()
                        .map(this::replica)
                        .sorted(Comparator.comparing(Verification.ReplicaState::name))
                        .toList(),
                found.keys().stream().map(this::key).toList(),
                found.flaws().stream().map(this::describeDamage).toList(),
                found.counts().moreFlaws());
    }

    private Verification.ReplicaState replica(AuditReport.Statement statement) {
        return new Verification.ReplicaState(
                names.of(statement.replica()),
                statement.replica().toString(),
                statement.epoch(),
                hex(statement.clock()),
                statement.events(),
                hex(statement.root()));
    }

    private Verification.DifferingKey key(AuditReport.DifferingKey differing) {
        Map<String, String> digests = new TreeMap<>();
        differing.digests().forEach((replica, digest) -> digests.put(names.of(replica), hex(digest)));
        return new Verification.DifferingKey(Preview.of(differing.key()), digests);
    }

    private Verification.Damage describeDamage(AuditReport.Found found) {
        Flaw flaw = found.flaw();
        String key = flaw.key() == null ? null : Preview.of(flaw.key());
        return new Verification.Damage(names.of(found.replica()), Names.humanize(flaw.kind()), flaw.segment(), key);
    }

    private static String hex(@Nullable Long number) {
        return number == null ? "" : HexFormat.of().toHexDigits(number);
    }

    private static String verdictName(Verdict verdict) {
        return verdict.name().toLowerCase(Locale.ROOT);
    }
}
