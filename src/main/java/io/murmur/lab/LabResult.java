package io.murmur.lab;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.murmur.lab.probe.History;
import io.murmur.lab.probe.Protocol;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// All that the lab has found. This is the document of `--json`.
///
/// @param command the arguments of the run
/// @param at when it ended, in ISO 8601
/// @param notes sentences about what limits the figures
public record LabResult(
        int format,
        List<String> command,
        String at,
        String machine,
        Network network,
        Mix mix,
        List<OfProtocol> protocols,
        List<Fault> faults,
        Recommendation recommendation,
        List<String> notes) {

    static final int FORMAT = 1;

    /// The measurements of one protocol without faults.
    ///
    /// @param leader the location of the one leader of `raft`; null for other protocols
    /// @param meanMillis of all commands at low load, reads and the hot key included
    /// @param cpuPercent of this machine that the nodes and the lab used while throughput was measured
    /// @param tail the write latency (y, in ms) at each percentile (x), for all locations together
    /// @param freshness the percentage of reads (y) that see a write, by the time since its reply (x, in ms)
    record OfProtocol(
            Protocol protocol,
            @Nullable String leader,
            double meanMillis,
            double cpuPercent,
            List<AtLocation> locations,
            List<Point> tail,
            List<Point> freshness,
            List<Contended> contention) {}

    record Point(double x, double y) {}

    /// The commands of all locations at one level of contention.
    ///
    /// @param meanMillis includes the time of commands that failed
    record Contended(double percent, double meanMillis, double failedPercent) {}

    /// What the clients at one location saw.
    ///
    /// @param writes null if none was acknowledged, as is `reads`
    record AtLocation(
            String location,
            @Nullable Latency writes,
            @Nullable Latency reads,
            Throughput throughput,
            Cost cost) {}

    /// The latency of acknowledged commands at low load. The three parts are means of the traced commands that
    /// are nearest to the median.
    ///
    /// @param predictedMillis the median that the round trips alone would give
    record Latency(
            int commands,
            double medianMillis,
            double p99Millis,
            double predictedMillis,
            double networkMillis,
            double processingMillis,
            double waitingMillis) {

        /// Whether the median is within 20 % plus 3 ms of the prediction.
        @JsonProperty
        boolean asPredicted() {
            return Math.abs(medianMillis - predictedMillis) <= 0.2 * predictedMillis + 3;
        }
    }

    /// Figures at full load.
    ///
    /// @param perSecond acknowledged commands
    /// @param stalePercent of reads
    /// @param conflictPercent of commands: reads with concurrent values, refused Paxos rounds or retried
    ///     transactions
    record Throughput(double perSecond, double stalePercent, double conflictPercent, double failedPercent) {}

    /// What one command costs the whole cluster at low load, without heartbeats and gossip.
    record Cost(double messages, double bytes, double syncs) {}

    /// A network partition, or a killed node.
    ///
    /// @param kind `partition` or `kill`
    /// @param location of the node that was cut off or killed
    /// @param tickSeconds the time between two characters of a timeline
    /// @param fromSeconds when the fault began, counted from the start of the timelines
    /// @param untilSeconds when the network was healed, or the node was started again
    /// @param readySeconds when all nodes were ready again. Convergence counts from here
    record Fault(
            String kind,
            String location,
            double tickSeconds,
            double fromSeconds,
            double untilSeconds,
            double readySeconds,
            List<UnderFault> protocols) {

        static final String PARTITION = "partition";
        static final String KILL = "kill";
    }

    /// How one protocol fared.
    ///
    /// @param keys how many keys the clients shared
    /// @param differingKeys how many of them differed between the replicas when a partition ended; null after a
    ///     kill
    /// @param conflictingKeys those with acknowledged writes on both sides of a partition
    /// @param convergedSeconds until all replicas were equal; null if that did not happen
    /// @param locked null unless a node was killed
    record UnderFault(
            Protocol protocol,
            List<Served> locations,
            int keys,
            @Nullable Integer differingKeys,
            List<String> conflictingKeys,
            @Nullable Double convergedSeconds,
            @Nullable Locked locked,
            Check check) {}

    /// The commands that one location sent during the fault.
    ///
    /// @param served acknowledged in their usual time
    /// @param waited acknowledged late
    /// @param longestSeconds of the acknowledged ones
    /// @param errors the codes of the error replies
    /// @param timeline a character for each command, also before and after the fault: `.` served, `w` waited, `r`
    ///     refused, `u` unknown
    record Served(
            String location,
            int served,
            int waited,
            int refused,
            int unknown,
            double longestSeconds,
            List<String> errors,
            String timeline) {}

    /// The keys that a node was writing when it died.
    ///
    /// @param seconds until another node had read or written each of them
    /// @param untilRestart whether transactions held them until the dead node was started again
    record Locked(double seconds, boolean untilRestart) {}

    /// The verdict on the history of a fault.
    ///
    /// @param lostWrites keys whose final value is older than an acknowledged write
    /// @param refusedButRead writes that took effect although they were refused
    /// @param passed whether the protocol has kept all its guarantees, as far as the checker could decide
    /// @param verdict in words
    record Check(
            int commands,
            History.Linearizable linearizable,
            long staleReads,
            long lostWrites,
            long refusedButRead,
            boolean passed,
            String verdict) {}

    /// Whether all protocols have kept their guarantees.
    public boolean isPassed() {
        return faults.stream()
                .flatMap(fault -> fault.protocols().stream())
                .allMatch(one -> one.check().passed());
    }
}
