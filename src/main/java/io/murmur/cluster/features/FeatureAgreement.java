package io.murmur.cluster.features;

import io.murmur.machine.NodeId;
import java.util.Collection;
import java.util.TreeMap;

/// Determines the feature level that all members of the cluster support.
///
/// The common level rises when every member has reported a higher one, or when one member reports that it has risen.
public final class FeatureAgreement {

    /// The level assumed for a joining node that reports none. Release 0.3 has this level, and does not report
    /// it when it asks to join.
    private static final int UNREPORTED_APPLICANT_LEVEL = 3;

    private static final int APPLICANTS_MAX = 1_000;

    /// The levels that a member's process has reported.
    ///
    /// @param level the level of the member's data directory
    /// @param supported the highest level that the member's version supports
    private record MemberLevels(long boot, int level, int supported) {}

    private final TreeMap<NodeId, MemberLevels> others = new TreeMap<>();
    private final TreeMap<NodeId, Integer> applicantLevels = new TreeMap<>();
    private int directoryLevel;
    private int commonLevel;
    private boolean areDatabasesOn;

    /// Creates the agreement for one node.
    ///
    /// @param others all other members
    /// @param commonLevel the common level stored by an earlier process of this node; 0 if there is none
    /// @param areDatabasesOn whether that process knew that numbered databases are switched on
    /// @param directoryLevel the highest level whose data this node's data directory may hold
    public FeatureAgreement(Collection<NodeId> others, int commonLevel, boolean areDatabasesOn, int directoryLevel) {
        this.directoryLevel = directoryLevel;
        this.commonLevel = commonLevel;
        this.areDatabasesOn = areDatabasesOn;
        others.forEach(node -> this.others.put(node, new MemberLevels(0, 0, 0)));
        raiseCommonLevel();
    }

    /// Replaces the set of other members with `nodes`.
    public void updateMembers(Collection<NodeId> nodes) {
        others.keySet().retainAll(nodes);
        nodes.forEach(node -> others.putIfAbsent(node, new MemberLevels(0, 0, 0)));
        raiseCommonLevel();
    }

    /// Records a heartbeat of a member's process. Until a new process reports its level, it counts as the first
    /// release.
    public void onHeartbeat(NodeId node, long boot) {
        MemberLevels reported = others.get(node);
        if (reported != null && reported.boot() != boot) {
            others.put(node, new MemberLevels(boot, 0, 0));
        }
    }

    /// Records the level that a member's process has reported.
    public void reported(NodeId node, long boot, LevelAnnouncement level) {
        onHeartbeat(node, boot);
        MemberLevels previous = others.get(node);
        if (previous != null) {
            others.put(node, new MemberLevels(boot, level.own(), Math.max(level.own(), previous.supported())));
            // The common level never falls, so a higher value from any member is valid.
            commonLevel = Math.max(commonLevel, level.common());
            areDatabasesOn |= level.databases();
            raiseCommonLevel();
        }
    }

    /// Records that a member's process supports a higher level than that of its data directory.
    public void onLevelSupported(NodeId node, long boot, LevelSupported supported) {
        onHeartbeat(node, boot);
        others.computeIfPresent(node, (_, reported) -> new MemberLevels(boot, reported.level(), supported.level()));
    }

    /// Returns the highest level that the current process of another member supports, or 0 if it has reported none.
    public int supportedBy(NodeId member) {
        MemberLevels reported = others.get(member);
        return reported == null ? 0 : reported.supported();
    }

    /// Returns the level that all members support. This node's data directory should be raised to it.
    public int supportedByAll() {
        int lowest =
                others.values().stream().mapToInt(MemberLevels::supported).min().orElse(Feature.OWN_LEVEL);
        return Math.min(Feature.OWN_LEVEL, Math.max(commonLevel, lowest));
    }

    /// Records that this node's data directory has durably been raised to `level`.
    public void onDirectoryRaised(int level) {
        directoryLevel = level;
        raiseCommonLevel();
    }

    /// Records the level of a node that is not a member and asks to join.
    public void onJoinRequest(NodeId node, LevelAnnouncement level) {
        if (applicantLevels.size() >= APPLICANTS_MAX) {
            // Forgetting the applicants is safe, because they retry.
            applicantLevels.clear();
        }
        applicantLevels.put(node, level.own());
    }

    /// Returns whether a node that asks to join supports all features that the cluster uses.
    public boolean admits(NodeId applicant) {
        return applicantLevels.getOrDefault(applicant, UNREPORTED_APPLICANT_LEVEL) >= commonLevel;
    }

    /// Returns whether the current process of a member has reported a level below the common one. Such a process
    /// could misread messages and rows.
    public boolean isOutdated(NodeId member) {
        MemberLevels reported = others.get(member);
        // A level of 0 means that the process has not reported yet, or runs the first release.
        return reported != null && reported.supported() > 0 && reported.supported() < commonLevel;
    }

    /// Switches numbered databases on, at once on this node and soon on all members. They cannot be switched off.
    ///
    /// @return whether they are on, which requires that all members support them
    public boolean switchDatabasesOn() {
        areDatabasesOn |= has(Feature.DATABASES);
        return areDatabasesOn;
    }

    /// Returns whether numbered databases were switched on.
    public boolean hasDatabases() {
        return areDatabasesOn;
    }

    private void raiseCommonLevel() {
        int lowest = directoryLevel;
        for (MemberLevels reported : others.values()) {
            lowest = Math.min(lowest, reported.level());
        }
        commonLevel = Math.max(commonLevel, lowest);
    }

    /// Returns the levels that this node reports.
    public LevelAnnouncement announcement() {
        return new LevelAnnouncement(directoryLevel, commonLevel, areDatabasesOn);
    }

    public int commonLevel() {
        return commonLevel;
    }

    /// Returns whether all members support the feature. [Feature#DATABASES] is in use only if [#hasDatabases] is also
    /// true.
    public boolean has(Feature feature) {
        return feature.isAvailableAt(commonLevel);
    }

    /// Returns whether a rise of this node's data directory could still be postponed. It cannot once the cluster uses
    /// the level, and a single node has no member to wait for.
    public boolean mayPostponeRaise() {
        return !others.isEmpty() && commonLevel <= directoryLevel;
    }
}
