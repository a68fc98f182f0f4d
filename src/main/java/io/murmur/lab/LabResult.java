package io.murmur.lab;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.murmur.lab.probe.History;
import io.murmur.lab.probe.Protocol;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The complete result of a lab run. `murmur lab --json` prints this record.
///
/// @param command the command-line arguments of the run
/// @param at when the run ended, in ISO 8601
/// @param proxyErrorMillis the mean time by which the simulated round trips were too long while latency was measured
/// @param localReads the reads of `raft` that need no other node; empty if `raft` was not measured
/// @param tradeOffs the results of the optional experiments
/// @param notes caveats about the measurements
public record LabResult(
        int format,
        List<String> command,
        String at,
        String machine,
        Network network,
        Mix mix,
        double proxyErrorMillis,
        List<OfProtocol> protocols,
        List<LocalRead> localReads,
        List<Fault> faults,
        List<TradeOff> tradeOffs,
        Recommendation recommendation,
        List<String> notes) {

    static final int FORMAT = 1;

    /// The measurements of one protocol without faults.
    ///
    /// @param leader the location of the single leader of `raft`; null for other protocols
    /// @param leaders the locations of the Raft leaders or Paxos proposers after the latency measurement
    /// @param meanMillis the mean latency of all commands at low load, including reads and commands on the hot key
    /// @param cpuPercent the share of this machine's CPU that the nodes and the lab used during the throughput
    ///     measurement; 0 if only latency was measured
    /// @param tail the write latency (y, in ms) at each percentile (x), over all locations
    /// @param freshness the percentage of reads (y) that see a write, by the time since the write was acknowledged
    ///     (x, in ms)
    record OfProtocol(
            Protocol protocol,
            @Nullable String leader,
            List<Leading> leaders,
            double meanMillis,
            double cpuPercent,
            List<AtLocation> locations,
            List<Point> tail,
            List<Point> freshness,
            List<Contended> contention) {}

    /// A location with the number of groups that its node leads.
    record Leading(String location, int groups) {}

    /// One kind of local read at one location. Its lower bound is 0.
    ///
    /// @param kind `session` or `stale`, followed by `-after-write` for reads that directly follow a write of the
    ///     same key on their connection
    /// @param commands the number of reads that were answered
    /// @param medianMillis null if no read was answered
    /// @param p99Millis null if no read was answered
    /// @param stalePercent the share of reads that missed a write which was acknowledged before they began
    record LocalRead(
            String kind,
            String location,
            int commands,
            int failed,
            @Nullable Double medianMillis,
            @Nullable Double p99Millis,
            double stalePercent) {}

    record Point(double x, double y) {}

    /// The measurements at one level of contention, over all locations.
    ///
    /// @param percent the share of commands that go to the hot key
    /// @param meanMillis the mean latency, including failed commands
    record Contended(double percent, double meanMillis, double failedPercent) {}

    /// The measurements of the clients at one location.
    ///
    /// @param writes the write latency; null if no write was acknowledged
    /// @param reads the read latency; null if no read was acknowledged
    /// @param throughput null if only latency was measured
    /// @param cost null if only latency was measured
    record AtLocation(
            String location,
            @Nullable Latency writes,
            @Nullable Latency reads,
            @Nullable Throughput throughput,
            @Nullable Cost cost) {}

    /// The latency of acknowledged commands at low load. The network, processing and waiting times are means over
    /// the traced commands that are nearest to the median.
    ///
    /// @param failed the number of commands that were not acknowledged. The times do not include them
    /// @param lowerBoundMillis the lowest latency that the network allows for the protocol's guarantees
    /// @param predictedMillis the median that the round-trip times alone would give
    record Latency(
            int commands,
            long failed,
            double medianMillis,
            double p99Millis,
            double lowerBoundMillis,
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

    /// The measurements at full load.
    ///
    /// @param perSecond the number of acknowledged commands per second
    /// @param stalePercent the share of reads that were stale
    /// @param conflictPercent the number of conflicts per 100 commands. A conflict is a read with concurrent
    ///     values, a refused Paxos round or a retried transaction
    record Throughput(double perSecond, double stalePercent, double conflictPercent, double failedPercent) {}

    /// The mean cost of one command for the whole cluster at low load, not counting heartbeats and gossip.
    record Cost(double messages, double bytes, double syncs) {}

    /// The result of one fault scenario: a network partition or a killed node.
    ///
    /// @param kind `partition` or `kill`
    /// @param location the location of the node that was cut off or killed
    /// @param tickSeconds the time between two characters of a timeline
    /// @param fromSeconds when the fault began, counted from the start of the timelines
    /// @param untilSeconds when the network was healed or the node was restarted
    /// @param readySeconds when all nodes were ready again. The time to converge is counted from here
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

    /// The behaviour of one protocol under a fault.
    ///
    /// @param keys the number of keys that the clients shared
    /// @param differingKeys the number of those keys that differed between replicas when the partition ended; null
    ///     after a kill
    /// @param conflictingKeys the keys with acknowledged writes on both sides of the partition
    /// @param convergedSeconds the time until all replicas were equal; null if they did not converge
    /// @param locked how long the keys of interrupted writes were unusable; null unless a node was killed
    record UnderFault(
            Protocol protocol,
            List<Served> locations,
            int keys,
            @Nullable Integer differingKeys,
            List<String> conflictingKeys,
            @Nullable Double convergedSeconds,
            @Nullable Locked locked,
            Check check) {}

    /// The outcomes of the commands that one location sent during the fault.
    ///
    /// @param served the number of commands that were acknowledged in the usual time
    /// @param waited the number of commands that were acknowledged late
    /// @param longestSeconds the highest latency of an acknowledged command
    /// @param errors the codes of the error replies
    /// @param timeline one character for each command, including those before and after the fault: `.` served, `w`
    ///     waited, `r` refused, `u` unknown
    record Served(
            String location,
            int served,
            int waited,
            int refused,
            int unknown,
            double longestSeconds,
            List<String> errors,
            String timeline) {}

    /// How long the keys that a node was writing when it was killed stayed unusable.
    ///
    /// @param seconds the time until another node had read or written all of these keys
    /// @param untilRestart whether transactions kept the keys locked until the killed node was restarted
    record Locked(double seconds, boolean untilRestart) {}

    /// The result of checking the history of a fault.
    ///
    /// @param lostWrites the number of keys whose final value is older than an acknowledged write
    /// @param refusedButRead the number of writes that took effect although they were refused
    /// @param passed whether the protocol kept all its guarantees, as far as the checker could decide
    /// @param verdict a summary of the result for the user
    record Check(
            int commands,
            History.Linearizable linearizable,
            long staleReads,
            long lostWrites,
            long refusedButRead,
            boolean passed,
            String verdict) {}

    /// Returns whether all protocols kept their guarantees.
    public boolean isPassed() {
        return faults.stream()
                        .flatMap(fault -> fault.protocols().stream())
                        .allMatch(underFault -> underFault.check().passed())
                && tradeOffs.stream().allMatch(TradeOff::passed);
    }
}
