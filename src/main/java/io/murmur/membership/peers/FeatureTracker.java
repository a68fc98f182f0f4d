package io.murmur.membership.peers;

import io.murmur.actor.NodeClock;
import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.RepairRecord;
import io.murmur.cluster.features.CommonFeatures;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.features.FeatureAgreement;
import io.murmur.cluster.features.LevelAnnouncement;
import io.murmur.cluster.features.LevelSupported;
import io.murmur.cluster.features.RaiseGate;
import io.murmur.cluster.membership.MemberStage;
import io.murmur.cluster.membership.MembershipView;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.NodeId;
import io.murmur.storage.DirectoryLevel;
import io.murmur.storage.StateFile;
import io.murmur.storage.failure.FileErrors;
import io.murmur.storage.failure.ProblemLogLimiter;
import io.murmur.transport.wire.FrameHeader;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tracks which features all members of the cluster support, based on the feature levels that they report with their
/// heartbeats. The result is persisted and survives restarts. Thread-safe.
public final class FeatureTracker implements CommonFeatures {

    /// The name of the file in the data directory that holds the result.
    public static final String FILE = "features";

    private static final Logger LOG = LoggerFactory.getLogger(FeatureTracker.class);
    private static final int FORMAT = 1;
    /// The same layout as `FORMAT`. This number is written only if numbered databases have been switched on.
    private static final int FORMAT_WITH_DATABASES = 2;

    /// The persisted state: the feature level that all members support, and whether numbered databases are switched
    /// on.
    public record StoredState(int commonLevel, boolean databases) {}

    /// The file format of the persisted state.
    public static final StateFile.Codec<StoredState> FORM = new StateFile.Codec<>(
            new StoredState(0, false),
            FeatureTracker::encode,
            FeatureTracker::decode,
            "this node asks the other nodes which features they support");

    private final ClusterId cluster;
    private final StateFile<StoredState> file;
    private final DirectoryLevel directory;
    private final RaiseGate gate;
    private final ProblemLogLimiter failureLogLimiter = new ProblemLogLimiter();
    private final FeatureAgreement agreement;
    private final boolean formedWithDatabases;
    private volatile StoredState stored;

    public FeatureTracker(
            NodeId self, FormedCluster formed, StateFile<StoredState> file, DirectoryLevel directory, RaiseGate gate) {
        this.gate = gate;
        this.directory = directory;
        this.cluster = formed.cluster();
        this.file = file;
        this.formedWithDatabases = formed.terms().hasDatabases();
        this.stored = file.read();
        this.agreement = new FeatureAgreement(
                formed.members().stream()
                        .map(FormedCluster.Member::node)
                        .filter(node -> !node.equals(self))
                        .toList(),
                // A cluster that is past its first epoch supports epochs, even if the file is lost.
                Math.max(stored.commonLevel(), levelProvedBy(formed)),
                stored.databases(),
                directory.level());
        persistIfChanged();
    }

    @Override
    public boolean has(Feature feature) {
        return feature == Feature.DATABASES ? hasDatabases() : feature.isAvailableAt(stored.commonLevel());
    }

    /// Returns whether a member ran release 0.3 or earlier when this node last heard from it. Returns false in
    /// a new cluster, whose level is not known yet.
    boolean hasEarlierRelease() {
        return has(Feature.SLOTS_IN_RUNS) && !has(Feature.PROTOCOL_CHANGES);
    }

    /// Applies a new view of the members. It takes effect with the next heartbeat.
    public synchronized void update(MembershipView view) {
        gate.setAllUp(view.members().stream().allMatch(member -> member.stage() == MemberStage.UP));
    }

    /// Replaces the list of the other members.
    public synchronized void updateMembers(List<NodeId> otherMembers) {
        agreement.updateMembers(otherMembers);
        persistIfChanged();
    }

    /// Returns the highest level that the release of another member supports, or 0 if that is unknown.
    public synchronized int supportedBy(NodeId member) {
        return agreement.supportedBy(member);
    }

    /// Returns the level that this node reports with each heartbeat.
    public synchronized LevelAnnouncement own() {
        return agreement.announcement();
    }

    /// Records the process that sent a heartbeat. Called for each heartbeat.
    synchronized void heartbeatReceived(FrameHeader header) {
        if (header.cluster().equals(cluster)) {
            agreement.onHeartbeat(header.sender().node(), header.sender().boot());
        }
    }

    /// Returns whether a node that asks to join supports all features that the cluster uses.
    public synchronized boolean admits(NodeId applicant) {
        return agreement.admits(applicant);
    }

    /// Returns whether the sender of a frame has reported a feature level below the common one. Such a process
    /// could misread messages and rows.
    synchronized boolean isOutdated(FrameHeader header) {
        return header.cluster().equals(cluster)
                && agreement.isOutdated(header.sender().node());
    }

    /// Records that the sender's release supports a higher level than its data directory has. The same frame ends
    /// with a [LevelAnnouncement].
    synchronized void supportedLevelReported(FrameHeader header, LevelSupported level) {
        if (header.cluster().equals(cluster)) {
            agreement.onLevelSupported(header.sender().node(), header.sender().boot(), level);
        }
    }

    /// Records the level that the sender of a heartbeat or of a join request has reported.
    synchronized void levelReported(FrameHeader header, LevelAnnouncement level) {
        // A node that asks to join reports the common level 0.
        if (level.common() == 0) {
            agreement.onJoinRequest(header.sender().node(), level);
        }
        if (header.cluster().equals(cluster)) {
            agreement.reported(header.sender().node(), header.sender().boot(), level);
            persistIfChanged();
        }
    }

    /// Returns whether numbered databases are on. A cluster that was formed without them uses them only after an
    /// operator has switched them on. Until then, its clients that select a database other than 0 have their keys
    /// in database 0.
    private boolean hasDatabases() {
        return formedWithDatabases || stored.databases();
    }

    /// Returns whether numbered databases are on or could be switched on.
    public boolean supportsDatabases() {
        return hasDatabases() || Feature.DATABASES.isAvailableAt(stored.commonLevel());
    }

    /// Switches numbered databases on. The change applies to this node immediately, and to the other nodes with the
    /// next heartbeat.
    ///
    /// @return false if not all members support numbered databases
    public synchronized boolean switchDatabasesOn() {
        boolean isOn = formedWithDatabases || agreement.switchDatabasesOn();
        persistIfChanged();
        return isOn;
    }

    /// Raises the feature level of the data directory to the level that all members support. If that fails, the
    /// cluster stays at its level, and the next heartbeat causes a retry.
    private void raiseDirectoryLevel() {
        int level = agreement.supportedByAll();
        // Nothing to do unless the level is above the one that this node already announces for its directory.
        boolean isPossible = level > agreement.announcement().own();
        if (!(agreement.mayPostponeRaise() ? gate.allows(isPossible, NodeClock.SYSTEM.now()) : isPossible)) {
            return;
        }
        try {
            directory.raiseLevel(level);
            agreement.onDirectoryRaised(level);
        } catch (IOException failed) {
            switch (failureLogLimiter.update(true, System.nanoTime())) {
                case NONE, ENDED -> {}
                case BEGAN, LASTS ->
                    LOG.warn(
                            "New features stay off until the file identity can be written: {}",
                            FileErrors.describe(failed));
            }
        }
    }

    /// Persists and logs the agreed state if it has changed.
    private void persistIfChanged() {
        raiseDirectoryLevel();
        StoredState previous = stored;
        StoredState agreed = new StoredState(agreement.commonLevel(), agreement.hasDatabases());
        if (agreed.equals(previous)) {
            return;
        }
        stored = agreed;
        file.storeAsync(agreed);
        if (agreed.commonLevel() > previous.commonLevel()) {
            LOG.info("All members of the cluster have reached feature level {}", agreed.commonLevel());
        }
        if (agreed.databases() && !previous.databases()) {
            LOG.info("Numbered databases are enabled: each database that clients select has its own keys");
        }
    }

    private static byte[] encode(StoredState stored) {
        BytesWriter out = new BytesWriter(4);
        out.u8(stored.databases() ? FORMAT_WITH_DATABASES : FORMAT).u16(stored.commonLevel());
        return out.toByteArray();
    }

    private static StoredState decode(byte[] bytes) {
        BytesReader in = new BytesReader(bytes);
        int format = in.u8();
        if (format != FORMAT && format != FORMAT_WITH_DATABASES) {
            throw new MalformedBytes("feature levels of format " + format + " are not known to this version");
        }
        StoredState stored = new StoredState(in.u16(), format == FORMAT_WITH_DATABASES);
        in.expectEnd();
        return stored;
    }

    /// Returns the level that the cluster must have reached before it decided this epoch.
    private static int levelProvedBy(FormedCluster formed) {
        if (!formed.planning().repairs().equals(RepairRecord.NONE)) {
            return Feature.SELF_REPAIR.level();
        } else if (formed.functions().changes() > 0) {
            return Feature.FUNCTIONS.level();
        } else if (formed.placement().changes() > 0) {
            return Feature.LEADER_PLACEMENT.level();
        }
        return formed.epoch() > 1 ? Feature.EPOCHS.level() : 0;
    }
}
