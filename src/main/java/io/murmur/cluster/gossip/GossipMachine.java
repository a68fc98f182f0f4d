package io.murmur.cluster.gossip;

import io.murmur.cluster.gossip.message.AgedReport;
import io.murmur.cluster.gossip.message.BucketHashes;
import io.murmur.cluster.gossip.message.GossipMessage;
import io.murmur.cluster.gossip.message.GossipMessage.Delta;
import io.murmur.cluster.gossip.message.GossipMessage.Digest;
import io.murmur.cluster.gossip.message.GossipMessage.Summary;
import io.murmur.cluster.gossip.message.NodeCondition;
import io.murmur.cluster.gossip.message.Report;
import io.murmur.cluster.gossip.message.ReportVersion;
import io.murmur.cluster.gossip.message.Version;
import io.murmur.machine.Machine;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Safeguard;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/// The gossip protocol of one node. It spreads reports about this node, and collects the reports about other nodes.
/// Not thread-safe.
///
/// In each round, the machine opens an exchange with randomly chosen nodes. The first message is a summary, which
/// contains a hash of all known reports, and the newest reports. The exchange continues in one of three ways:
///
/// - summary -> empty delta, if both nodes know the same reports;
/// - summary -> summary with the other node's newest reports and its bucket hashes, if both nodes know the same
///   reports after that;
/// - summary -> summary -> digest of the differing buckets -> delta with a list of wanted reports -> delta.
///
/// New reports therefore travel in the first two messages. The comparison of buckets finds reports that a node missed
/// because of lost messages or downtime. An exchange keeps no state except its start time, so lost, late or duplicate
/// messages do no harm.
public final class GossipMachine implements Machine<GossipInput, Void> {

    private final NodeId self;
    private final GossipSettings settings;
    private final RandomGenerator random;
    private final OwnReports ownReports;
    private final RoundTrips roundTrips = new RoundTrips();
    private final ReportSelection selection;
    private final RecentReports recentReports = new RecentReports();
    private Members members;
    private GossipTable table;
    private long correlation;

    /// The identity of this process.
    ///
    /// @param boot a random number that is chosen at each start of the process
    public record Identity(NodeId node, long boot) {}

    /// Creates the machine.
    ///
    /// @param known the reports that are already known. The machine continues the versions of this process, and
    ///     supersedes those of earlier processes of this node
    public GossipMachine(
            Identity identity, Members members, GossipTable known, GossipSettings settings, RandomGenerator random) {
        this.self = identity.node();
        this.members = members;
        this.table = known;
        this.settings = settings;
        this.random = random;
        DatedReport previousReport = known.find(self);
        this.ownReports = new OwnReports(identity, previousReport == null ? null : previousReport.report(), settings);
        this.selection = new ReportSelection(settings.reportBytesMax(), random);
        this.correlation = random.nextLong();
    }

    /// Returns all known reports, including the one about this node. The table is immutable, so any thread may use
    /// it.
    public GossipTable table() {
        return table;
    }

    @Override
    public void on(GossipInput input, Now now, Outputs<Void> out) {
        switch (input) {
            case GossipInput.Ticked(var condition) -> tick(condition, now, out);
            case GossipInput.Received(var from, var message) -> received(from, message, now, out);
            case GossipInput.MembersChanged(var next) -> {
                members = next;
                roundTrips.retainOnly(next);
                table = table.retainOnly(next);
            }
        }
    }

    private void tick(NodeCondition condition, Now now, Outputs<Void> out) {
        recentReports.tick();
        Report report = ownReports.tick(condition, roundTrips, members.count());
        if (report != null) {
            updateTable(table.withIfNewer(new DatedReport(report, now.nanos())), self);
        }
        for (NodeId peer : randomPeers()) {
            correlation++;
            roundTrips.onExchangeOpened(correlation, peer, now);
            out.send(peer, summary(correlation, BucketHashes.NONE, List.of(), now));
        }
    }

    private Set<NodeId> randomPeers() {
        Set<NodeId> peers = new TreeSet<>();
        int otherMemberCount = members.count() - (members.contains(self) ? 1 : 0);
        while (peers.size() < Math.min(settings.fanout(), otherMemberCount)) {
            NodeId peer = members.get(random.nextInt(members.count()));
            if (!peer.equals(self)) {
                peers.add(peer);
            }
        }
        return peers;
    }

    /// Builds a summary of this node's table.
    ///
    /// @param receivedReports the reports that the other node has just sent, and therefore does not need
    private Summary summary(long exchange, BucketHashes buckets, List<AgedReport> receivedReports, Now now) {
        return new Summary(exchange, table.hash(), buckets, recentReports.selectToSend(table, receivedReports, now));
    }

    private static List<ReportVersion> versions(List<DatedReport> reports) {
        return reports.stream()
                .map(known -> new ReportVersion(known.origin(), known.report().version()))
                .toList();
    }

    private void received(NodeId from, GossipMessage message, Now now, Outputs<Void> out) {
        if (!members.contains(from) || from.equals(self)) {
            return;
        }
        roundTrips.onReply(message.correlation(), from, now);
        switch (message) {
            case Summary summary -> {
                summary.recentReports().forEach(report -> mergeReport(report, now));
                replyTo(from, summary, now, out);
            }
            case Digest digest -> out.send(from, replyTo(digest, now));
            case Delta delta -> {
                delta.reports().forEach(report -> mergeReport(report, now));
                if (!delta.wanted().isEmpty()) {
                    out.send(from, new Delta(delta.correlation(), wanted(delta, now), List.of()));
                }
            }
        }
        Report reissued = ownReports.reissueIfSuperseded();
        if (reissued != null) {
            updateTable(table.withIfNewer(new DatedReport(reissued, now.nanos())), self);
        }
    }

    private void replyTo(NodeId to, Summary summary, Now now, Outputs<Void> out) {
        boolean differs = summary.hash() != table.hash();
        // The peer has replied with its bucket hashes, so list the versions in the buckets that differ.
        if (!summary.isOpening()) {
            if (differs) {
                out.send(to, differing(summary, summary.buckets().count()));
            }
        } else if (differs) {
            BucketHashes buckets = table.hashes(table.bucketCount());
            out.send(to, summary(summary.correlation(), buckets, summary.recentReports(), now));
        } else {
            // The empty reply lets the peer measure the round trip time.
            out.send(to, new Delta(summary.correlation(), List.of(), List.of()));
        }
    }

    /// Builds a digest of as many differing buckets as fit into one message.
    private Digest differing(Summary summary, int count) {
        BucketHashes local = table.hashes(count);
        List<Integer> differing = new ArrayList<>();
        for (int bucket = 0; bucket < count; bucket++) {
            if (!local.agreesWith(summary.buckets(), bucket)) {
                differing.add(bucket);
            }
        }
        if (differing.isEmpty()) {
            // The 32-bit hashes of differing buckets may be equal by chance. Adding a random bucket finds such a
            // difference in a later round.
            differing.add(random.nextInt(count));
        }
        TreeSet<Integer> chosenBuckets = new TreeSet<>();
        List<ReportVersion> versions = new ArrayList<>();
        for (Integer bucket : selection.shuffled(differing)) {
            List<DatedReport> reports = table.bucket(bucket, count);
            int bytes = (versions.size() + reports.size()) * ReportVersion.BYTES_MAX;
            if (chosenBuckets.isEmpty() || bytes <= settings.messageBytesMax()) {
                chosenBuckets.add(bucket);
                versions.addAll(versions(reports));
            }
        }
        return new Digest(summary.correlation(), count, List.copyOf(chosenBuckets), versions);
    }

    /// Returns the reports that are newer here, and requests the reports that are newer on the digest's sender.
    private Delta replyTo(Digest digest, Now now) {
        TreeMap<NodeId, Version> remoteVersions = new TreeMap<>();
        digest.versions().forEach(entry -> remoteVersions.put(entry.origin(), entry.version()));
        List<DatedReport> newer = new ArrayList<>();
        for (Integer bucket : digest.buckets()) {
            for (DatedReport known : table.bucket(bucket, digest.count())) {
                Version version = remoteVersions.get(known.origin());
                if (version == null || known.report().version().compareTo(version) > 0) {
                    newer.add(known);
                }
            }
        }
        List<NodeId> wanted = new ArrayList<>();
        remoteVersions.forEach((origin, version) -> {
            if (isMissing(origin, version)) {
                wanted.add(origin);
            }
        });
        int wantedMax = settings.wantedBytesMax() / Long.BYTES;
        return new Delta(digest.correlation(), selection.select(newer, now), selection.sample(wanted, wantedMax));
    }

    private boolean isMissing(NodeId origin, Version version) {
        if (origin.equals(self)) {
            // A report about this node is never fetched. If its version is newer, this node issues a report above it.
            ownReports.onVersionSeen(version);
            return false;
        }
        DatedReport local = table.find(origin);
        return members.contains(origin)
                && (local == null || version.compareTo(local.report().version()) > 0);
    }

    private List<AgedReport> wanted(Delta delta, Now now) {
        List<DatedReport> reports = new ArrayList<>();
        for (NodeId origin : delta.wanted()) {
            DatedReport known = table.find(origin);
            if (known != null) {
                reports.add(known);
            }
        }
        return selection.select(reports, now);
    }

    private void mergeReport(AgedReport received, Now now) {
        DatedReport known = DatedReport.of(received, now);
        if (known.origin().equals(self)) {
            ownReports.onVersionSeen(received.report().version());
        } else if (members.contains(known.origin())) {
            boolean keepsNewest = settings.safeguards().has(Safeguard.NEWEST_REPORT_WINS);
            updateTable(keepsNewest ? table.withIfNewer(known) : table.put(known), known.origin());
        }
    }

    @SuppressWarnings("ReferenceEquality") // A table that learns nothing stays the same object.
    private void updateTable(GossipTable next, NodeId origin) {
        if (next != table) {
            table = next;
            recentReports.add(origin);
        }
    }
}
