package io.murmur.node;

import io.murmur.actor.ClusterClock;
import io.murmur.actor.gossip.GossipView;
import io.murmur.actor.membership.StartsFile;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.features.RaiseGate;
import io.murmur.cluster.gossip.DatedReport;
import io.murmur.machine.NodeId;
import io.murmur.machine.dialogue.Quorums;
import io.murmur.node.configuration.BadSettings;
import io.murmur.node.epochs.KnownFunctions;
import io.murmur.node.settings.AgreedSettings;
import io.murmur.node.settings.NodeSettings;
import io.murmur.node.transport.FeatureTracker;
import io.murmur.storage.DataDirectory;
import io.murmur.storage.StateFile;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What a member knows of its cluster: the epoch that it has applied, the agreed settings and features, the time, and
/// the state of the other members. Thread-safe.
final class KnownCluster {

    private static final Logger LOG = LoggerFactory.getLogger(KnownCluster.class);

    private final NodeContext context;
    private final NodeSettings settings;
    private final FeatureTracker features;
    private final CurrentCluster cluster;
    private final ClusterClock clock = new ClusterClock();
    private final ClusterTracker tracker;
    private final GossipView gossip;
    private final KnownFunctions functions;
    private volatile FormedCluster formed;
    private volatile AgreedSettings agreedSettings;
    private volatile Runnable epochListener = () -> {};

    /// @throws BadSettings if this version does not know a setting that the cluster has agreed on
    KnownCluster(NodeContext context, FormedCluster formed) throws BadSettings {
        this.context = context;
        this.settings = context.settings();
        this.formed = formed;
        DataDirectory data = context.dataDirectory();
        this.features = new FeatureTracker(
                context.self(),
                formed,
                new StateFile<>(data.file(FeatureTracker.FILE), FeatureTracker.FORM),
                data,
                new RaiseGate(settings.membership().pekkoWaitMillis()));
        boolean hasServed = Files.exists(data.file(StartsFile.NAME).path());
        this.agreedSettings =
                AgreedSettings.of(settings.cluster().terms(), settings.place().name(), formed);
        agreedSettings
                .overruled()
                .forEach(message -> LOG.warn("The configuration differs from the cluster: {}", message));
        warnOfSmallCache(settings, agreedSettings);
        this.cluster = new CurrentCluster(
                data.identity().actor(),
                formed,
                agreedSettings.namespaces(),
                new SlotOrder(formed.partitionMap(), features, hasServed, System::nanoTime));
        this.gossip = new GossipView(formed.members().size(), System::nanoTime);
        this.tracker = context.actors().newTracker(formed, cluster, gossip, clock);
        this.functions = new KnownFunctions(formed);
    }

    /// Adopts a later epoch. [EpochMember] calls this method when the replicas are prepared for that epoch.
    void applyEpoch(FormedCluster nextEpoch, AgreedSettings nextSettings) {
        cluster.applyEpoch(nextEpoch, nextSettings.namespaces());
        if (settings.resources().warningFor(agreedSettings.namespaces()) == null) {
            warnOfSmallCache(settings, nextSettings);
        }
        agreedSettings = nextSettings;
        formed = nextEpoch;
        epochListener.run();
    }

    /// Registers `action` to run after each later epoch has been adopted.
    void whenEpochApplied(Runnable action) {
        epochListener = action;
    }

    private static void warnOfSmallCache(NodeSettings settings, AgreedSettings agreed) {
        String warning = settings.resources().warningFor(agreed.namespaces());
        if (warning != null) {
            LOG.warn(warning);
        }
    }

    FormedCluster formed() {
        return formed;
    }

    AgreedSettings agreedSettings() {
        return agreedSettings;
    }

    FeatureTracker features() {
        return features;
    }

    CurrentCluster cluster() {
        return cluster;
    }

    ClusterClock clock() {
        return clock;
    }

    ClusterTracker tracker() {
        return tracker;
    }

    GossipView gossip() {
        return gossip;
    }

    KnownFunctions functions() {
        return functions;
    }

    List<NodeId> otherMembers(Predicate<NodeId> filter) {
        return formed.members().stream()
                .map(FormedCluster.Member::node)
                .filter(node -> !node.equals(context.self()) && filter.test(node))
                .toList();
    }

    Map<NodeId, String> namesOfOtherMembers() {
        return formed.members().stream()
                .filter(member -> !member.node().equals(context.self()))
                .collect(Collectors.toMap(FormedCluster.Member::node, FormedCluster.Member::name));
    }

    boolean mayServe() {
        return tracker.mayServe() && !context.actors().isMisplaced();
    }

    /// Returns whether this node can be sure that it knows the latest epoch.
    ///
    /// An outdated copy of a data directory may have an old partition map, according to which it lacks no data. A
    /// member confirms a start only if it knows no later epoch, and a majority of the members cannot all have
    /// missed an epoch.
    boolean knowsLatestEpoch() {
        List<NodeId> nodes = formed.nodes();
        return nodes.size() == 1
                || (tracker.isConfirmed()
                        && (formed.isAsFormed()
                                || context.recoveries().isFilling()
                                || nodes.stream().filter(tracker::isReachable).count()
                                        >= Quorums.majorityOf(nodes.size())));
    }

    /// Returns whether a Raft group may set the time in its log back. That is allowed only if a majority of the
    /// clocks agrees on the earlier time.
    boolean mayTurnTimeBack() {
        return features.has(Feature.TIME_GOES_BACK)
                && tracker.isConfirmed()
                && clock.uncertaintyMillis() <= settings.membership().clockGuardMillis();
    }

    /// Returns the free space that a member has last reported, less the reserve. All members are assumed to have the
    /// reserve of this node.
    OptionalLong spareDiskBytesOf(NodeId node) {
        OptionalLong freeBytes = freeDiskBytesOf(node);
        return freeBytes.isEmpty()
                ? freeBytes
                : OptionalLong.of(freeBytes.getAsLong() - settings.storage().reserveBytes());
    }

    OptionalLong freeDiskBytesOf(NodeId node) {
        if (node.equals(context.self())) {
            // Gossip has no report in the first second after a start.
            return OptionalLong.of(context.report().disk().freeBytes());
        }
        DatedReport known = gossip.reportOf(node);
        return known == null
                ? OptionalLong.empty()
                : OptionalLong.of(known.report().condition().freeDiskBytes());
    }
}
