package io.murmur.load.absence;

import io.murmur.load.absence.KeyCheck.Verdict;
import io.murmur.load.generator.Tally;
import io.murmur.load.meter.Gauges;
import io.murmur.load.storage.Usage;
import io.murmur.load.target.MurmurFleet;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;

/// The results of the catch-up drill. Formats them as a table and lists the violated guarantees.
///
/// @param uses the resource use before the kill, after all writes, when all replicas agreed, and at the end
/// @param light the results of the light load in each phase
/// @param cores the cores that each node, the load generator and other processes kept busy in each phase
/// @param before the clients that wrote the old keys. Their failures are allowed, because the nodes may not have
///     warmed up
/// @param writers the clients that wrote while the node was down
record Findings(
        CatchUpPlan plan,
        Durations course,
        List<NodeUse> uses,
        Traffic traffic,
        Map<Phase, Tally> light,
        Map<Phase, String> cores,
        ScriptClients before,
        ScriptClients writers,
        KeyCheck keyCheck) {

    private static final double MIB = 1 << 20;
    private static final List<String> MOMENTS = List.of("before", "all written", "agreed", "end");

    Findings {
        uses = List.copyOf(uses);
        light = Map.copyOf(light);
        cores = Map.copyOf(cores);
    }

    boolean allKept() {
        return faults().isEmpty();
    }

    /// Returns one message for each violated guarantee.
    List<String> faults() {
        List<String> faults = new ArrayList<>();
        if (!writers.failed().isEmpty()) {
            faults.add("writes failed during the absence: " + writers.failed());
        }
        long givenUp = before.givenUp() + writers.givenUp();
        if (givenUp > 0) {
            faults.add(givenUp + " writes were never acknowledged");
        }
        for (Phase phase : Phase.values()) {
            Tally tally = light.get(phase);
            if (tally != null && phase != Phase.KILL && failed(tally) > 0) {
                faults.add("of the light load failed during " + phase.words() + ": " + failed(tally) + " "
                        + tally.refusal());
            }
        }
        addIfMissing(course.served(), "the node did not serve again", faults);
        addIfMissing(course.keys(), "the restarted node never reached the key count of the other nodes", faults);
        addIfMissing(course.agreed(), "replicas did not agree again", faults);
        addIfMissing(course.purged(), "deleted keys were not purged after all had agreed", faults);
        long peak = uses.stream().mapToLong(NodeUse::peakMib).max().orElse(-1);
        if (peak > plan.rssMibMax()) {
            faults.add("a node took " + peak + " MiB of memory, " + plan.rssMibMax() + " are allowed");
        }
        if (keyCheck.judged() != plan.story().keys()) {
            faults.add("only " + keyCheck.judged() + " of " + plan.story().keys() + " keys were checked");
        }
        for (Verdict verdict : Verdict.values()) {
            if (verdict.isWrong() && keyCheck.count(verdict) > 0) {
                faults.add(keyCheck.count(verdict) + " keys are " + verdict);
            }
        }
        faults.addAll(keyCheck.examples());
        return faults;
    }

    private void addIfMissing(OptionalDouble seconds, String message, List<String> faults) {
        if (seconds.isEmpty()) {
            faults.add(message + " within " + plan.limitMillis() + " ms");
        }
    }

    private static long failed(Tally tally) {
        return tally.refused() + tally.missing() + tally.unanswered();
    }

    /// Returns the lines of the whole report.
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        WriteSchedule story = plan.story();
        lines.add(String.format(
                Locale.ROOT,
                "%,d old keys, %,d new ones, values of %d bytes; %,d writes during the absence in %.0f s (%,.0f/s)",
                story.oldKeys(),
                story.newKeys(),
                story.valueBytes(),
                writers.acknowledged(),
                course.writing(),
                writers.acknowledged() / course.writing()));
        lines.add("tries that failed: " + before.failed() + " of old keys on cold nodes, " + writers.failed()
                + " during the absence");
        addLatencies(lines);
        addUses(lines);
        lines.add(String.format(
                Locale.ROOT,
                "restarted node: served after %s s, had all keys %s s later and agreed %s s later (%s"
                        + " keys/s); purged %s s after that",
                words(course.served()),
                words(course.keys()),
                words(course.agreed()),
                course.agreed().isPresent()
                        ? String.format(
                                Locale.ROOT,
                                "%,.0f",
                                traffic.byClocks() / course.agreed().getAsDouble())
                        : "-",
                words(course.purged())));
        lines.add(String.format(
                Locale.ROOT,
                "it fetched %,d objects by clocks and %,d by trees, %.1f MiB; frames received %.1f "
                        + "MiB, sent %.1f MiB; %d exchanges completed, %d aborted",
                traffic.byClocks(),
                traffic.byTrees(),
                traffic.objectBytes() / MIB,
                traffic.receivedBytes() / MIB,
                traffic.sentBytes() / MIB,
                traffic.exchanges(),
                traffic.aborted()));
        addKeyCheck(lines);
        faults().forEach(fault -> lines.add("BROKEN: " + fault));
        lines.add(allKept() ? "all guarantees held" : "PROMISES BROKEN");
        return lines;
    }

    private void addLatencies(List<String> lines) {
        lines.add(String.format(
                Locale.ROOT,
                "%-18s %8s %8s %8s %10s %8s %8s  %s",
                "light load",
                "done",
                "p50 ms",
                "p99 ms",
                "to before",
                "",
                "failed",
                "cores used by each node, the generator, others"));
        Tally before = light.get(Phase.BEFORE);
        for (Phase phase : Phase.values()) {
            Tally tally = light.get(phase);
            if (tally != null && before != null && tally.done() + failed(tally) > 0) {
                lines.add(String.format(
                        Locale.ROOT,
                        "%-18s %8d %8.1f %8.1f %10.1f %8.1f %8d  %s",
                        phase.words(),
                        tally.done(),
                        tally.latencyMillis(50),
                        tally.latencyMillis(99),
                        tally.latencyMillis(50) / before.latencyMillis(50),
                        tally.latencyMillis(99) / before.latencyMillis(99),
                        failed(tally),
                        cores.getOrDefault(phase, "")));
            }
        }
    }

    private void addUses(List<String> lines) {
        lines.add(String.format(
                Locale.ROOT, "%-18s %-24s %-24s %-24s", "MiB of each node", "resident", "most so far", "disk"));
        for (int index = 0; index < uses.size(); index++) {
            NodeUse use = uses.get(index);
            lines.add(String.format(
                    Locale.ROOT, "%-18s %-24s %-24s %-24s", MOMENTS.get(index), use.rss(), use.peak(), use.disk()));
        }
        double raw = (plan.story().newKeys() + plan.story().oldKeys())
                * (double) (plan.story().valueBytes()
                        + WriteSchedule.name(plan.story().keys()).length());
        lines.add(String.format(Locale.ROOT, "(all keys and values once: %.0f MiB)", raw / MIB));
    }

    private void addKeyCheck(List<String> lines) {
        lines.add(String.format(
                Locale.ROOT,
                "read from the restarted node with R=1: %,d correct, %,d correctly deleted, %,d "
                        + "explained by writes without a reply; %,d lost, %,d stale, %,d came back, %,d "
                        + "invented, %,d unread",
                keyCheck.count(Verdict.RIGHT),
                keyCheck.count(Verdict.RIGHTLY_GONE),
                keyCheck.count(Verdict.EXPLAINED),
                keyCheck.count(Verdict.LOST),
                keyCheck.count(Verdict.STALE),
                keyCheck.count(Verdict.CAME_BACK),
                keyCheck.count(Verdict.INVENTED),
                keyCheck.count(Verdict.UNREAD)));
    }

    private static String words(OptionalDouble seconds) {
        return seconds.isPresent() ? String.format(Locale.ROOT, "%.1f", seconds.getAsDouble()) : "-";
    }

    /// The duration of each step, in seconds.
    ///
    /// @param writing the duration of the writes while the node was down
    /// @param served the time from the restart until the node acknowledged a write; empty if it never did
    /// @param keys the time from that write until the node had as many live keys as another node; empty if it never
    ///     did
    /// @param agreed the time from that write until all replicas of all partitions agreed; empty if they never did
    /// @param purged the time from the agreement until no node had a deleted key left; empty after a timeout
    record Durations(
            double writing, OptionalDouble served, OptionalDouble keys, OptionalDouble agreed, OptionalDouble purged) {}

    /// The data that the restarted node fetched until all replicas agreed.
    ///
    /// @param byClocks the missing objects that it found by comparing clocks
    /// @param byTrees the missing objects that it found only by comparing Merkle trees
    /// @param objectBytes the total size of both kinds of objects
    /// @param receivedBytes the size of all frames from other nodes, including those of the light load
    /// @param sentBytes the size of all frames to other nodes
    /// @param exchanges the number of completed anti-entropy exchanges
    /// @param aborted the number of aborted exchanges
    record Traffic(
            long byClocks,
            long byTrees,
            long objectBytes,
            long receivedBytes,
            long sentBytes,
            long exchanges,
            long aborted) {

        static Traffic of(Gauges gauges) {
            return new Traffic(
                    gauges.sum("murmur_exchange_fetched_total", "by=\"clocks\""),
                    gauges.sum("murmur_exchange_fetched_total", "by=\"trees\""),
                    gauges.sum("murmur_exchange_fetched_bytes_total"),
                    gauges.sum("murmur_frames_received_bytes_total"),
                    gauges.sum("murmur_frames_sent_bytes_total"),
                    gauges.sum("murmur_exchanges_total", "result=\"done\""),
                    gauges.sum("murmur_exchanges_total", "result=\"broken_off\""));
        }
    }

    /// The resources that each node uses at one moment. Memory is -1 for a node that is down.
    ///
    /// @param rss the resident memory of each node, in MiB
    /// @param peak the peak resident memory of each node since its process started, in MiB
    /// @param disk the size of each data directory, in MiB
    record NodeUse(List<Long> rss, List<Long> peak, List<Long> disk) {

        static NodeUse of(MurmurFleet fleet) throws IOException {
            List<Long> rss = new ArrayList<>();
            List<Long> peak = new ArrayList<>();
            List<Long> disk = new ArrayList<>();
            for (int node = 0; node < fleet.size(); node++) {
                boolean runs = fleet.isRunning(node);
                rss.add(runs ? Usage.memoryMib(fleet.pid(node), "VmRSS") : -1L);
                peak.add(runs ? Usage.memoryMib(fleet.pid(node), "VmHWM") : -1L);
                disk.add(Usage.diskMib(fleet.dataDirectory(node)));
            }
            return new NodeUse(rss, peak, disk);
        }

        /// Returns the highest peak memory of any node so far.
        long peakMib() {
            return peak.stream().mapToLong(Long::longValue).max().orElse(-1);
        }
    }
}
