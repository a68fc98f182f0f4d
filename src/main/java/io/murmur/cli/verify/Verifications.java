package io.murmur.cli.verify;

import io.murmur.server.http.status.ConsensusVerification;
import io.murmur.server.http.status.Verification;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Combines the verification results for several ranges of partitions.
final class Verifications {

    /// The verdicts, from best to worst. An unknown verdict from a later version counts as the worst.
    private static final List<String> VERDICTS =
            List.of(Verification.AGREED, Verification.INCOMPLETE, "unsettled", "damaged", "different");

    private Verifications() {}

    /// Combines several results into one.
    ///
    /// @param parts at least one result, all from the same node
    static Verification merge(List<Verification> parts) {
        Verification last = parts.getLast();
        Map<String, Integer> byVerdict = new TreeMap<>();
        Map<String, String> declined = new TreeMap<>();
        TreeSet<String> unresponsiveNodes = new TreeSet<>();
        List<Verification.Partition> partitions = new ArrayList<>();
        for (Verification part : parts) {
            part.byVerdict().forEach((verdict, count) -> byVerdict.merge(verdict, count, Integer::sum));
            declined.putAll(part.declined());
            unresponsiveNodes.addAll(part.silent());
            partitions.addAll(part.partitions());
        }
        boolean finished = parts.stream().allMatch(Verification::finished);
        return new Verification(
                last.format(),
                last.node(),
                last.cluster(),
                last.at(),
                parts.stream().mapToDouble(Verification::seconds).sum(),
                worstVerdict(parts, finished),
                finished,
                last.read(),
                parts.stream().mapToLong(Verification::rows).sum(),
                parts.stream().mapToLong(Verification::bytes).sum(),
                last.agreementAgeSeconds(),
                byVerdict,
                List.copyOf(unresponsiveNodes),
                declined,
                parts.stream()
                        .flatMap(part -> part.missingLinks().stream())
                        .distinct()
                        .toList(),
                partitions,
                last.cuts(),
                mergeConsensus(parts, Verification::led),
                mergeConsensus(parts, Verification::paxos));
    }

    /// Returns the result of a request that continued an earlier request. `last` already includes everything from
    /// `earlier` except its duration, so only the durations are added.
    static Verification mergeContinuation(Verification earlier, Verification last) {
        return new Verification(
                last.format(),
                last.node(),
                last.cluster(),
                last.at(),
                earlier.seconds() + last.seconds(),
                last.verdict(),
                last.finished(),
                last.read(),
                last.rows(),
                last.bytes(),
                last.agreementAgeSeconds(),
                last.byVerdict(),
                last.silent(),
                last.declined(),
                last.missingLinks(),
                last.partitions(),
                last.cuts(),
                last.led(),
                last.paxos());
    }

    private static @Nullable ConsensusVerification mergeConsensus(
            List<Verification> parts, Function<Verification, @Nullable ConsensusVerification> section) {
        Map<String, Integer> byVerdict = new TreeMap<>();
        List<ConsensusVerification.Partition> partitions = new ArrayList<>();
        long rows = 0;
        for (Verification part : parts) {
            ConsensusVerification sectionResult = section.apply(part);
            if (sectionResult != null) {
                sectionResult.byVerdict().forEach((verdict, count) -> byVerdict.merge(verdict, count, Integer::sum));
                partitions.addAll(sectionResult.partitions());
                rows += sectionResult.rows();
            }
        }
        return byVerdict.isEmpty() ? null : new ConsensusVerification(rows, byVerdict, partitions);
    }

    /// Returns the worst verdict of all parts. An unfinished verification is at best incomplete.
    private static String worstVerdict(List<Verification> parts, boolean finished) {
        List<String> verdicts = new ArrayList<>(List.of(finished ? Verification.AGREED : Verification.INCOMPLETE));
        parts.forEach(part -> verdicts.add(part.verdict()));
        return Collections.max(verdicts, Comparator.comparingInt(Verifications::severity));
    }

    private static int severity(String verdict) {
        int index = VERDICTS.indexOf(verdict);
        return index < 0 ? VERDICTS.size() : index;
    }
}
