package io.murmur.cluster.features;

import io.murmur.machine.NodeId;
import java.util.Collection;
import java.util.TreeMap;

/// Determines the feature level that all members of the cluster support.
///
/// The common level rises when every member has reported a higher one, or when one member reports that it has risen.
public final class FeatureAgreement {

    /// The level assumed for a joining node that reports none. Release `b0c0f80f` has this level, and does not report
    /// it when it asks to join.
    private static final int UNREPORTED_APPLICANT_LEVEL = 3;

    private static final int APPLICANTS_MAX = 1_000;

    /// The levels that a member's process has reported.
    ///
    /// @param level the level of the member's data directory
    /// @param supported the highest level that the member's version supports
    private record MemberLevels(long boot, int level, int supported) {}

    private final TreeMap<NodeId, MemberLevels> others = new TreeMap<>();
    private final TreeMap<NodeId, Integer> applicants = new TreeMap<>();
    private int directoryLevel;
    private int common;
    private boolean databases;

    /// Creates the agreement for one node.
    ///
    /// @param others all other members
    /// @param common the common level stored by an earlier process of this node; 0 if there is none
    /// @param databases whether that process knew that numbered databases are switched on
    /// @param directoryLevel the highest level whose data this node's data directory may hold
    public FeatureAgreement(Collection<NodeId> others, int common, boolean databases, int directoryLevel) {
        this.directoryLevel = directoryLevel;
        this.common = common;
        this.databases = databases;
        others.forEach(node -> this.others.put(node, new MemberLevels(0, 0, 0)));
        raise();
    }

    /// Replaces the set of other members with `nodes`.
    public void follow(Collection<NodeId> nodes) {
        others.keySet().retainAll(nodes);
        nodes.forEach(node -> others.putIfAbsent(node, new MemberLevels(0, 0, 0)));
        raise();
    }

    /// Records a heartbeat of a member's process. Until a new process reports its level, it counts as the first
    /// release.
    public void onHeartbeat(NodeId node, long boot) {
        MemberLevels told = others.get(node);
        if (told != null && told.boot() != boot) {
            others.put(node, new MemberLevels(boot, 0, 0));
        }
    }

    /// Records the level that a member's process has reported.
    public void told(NodeId node, long boot, LevelAnnouncement level) {
        onHeartbeat(node, boot);
        MemberLevels before = others.get(node);
        if (before != null) {
            others.put(node, new MemberLevels(boot, level.own(), Math.max(level.own(), before.supported())));
            // The common level never falls, so a higher value from any member is valid.
            common = Math.max(common, level.common());
            databases |= level.databases();
            raise();
        }
    }

    /// Records that a member's process supports a higher level than that of its data directory.
    public void supports(NodeId node, long boot, LevelSupported supported) {
        onHeartbeat(node, boot);
        others.computeIfPresent(node, (_, told) -> new MemberLevels(boot, told.level(), supported.level()));
    }

    /// Returns the level that all members support. This node's data directory should be raised to it.
    public int supportedByAll() {
        int lowest =
                others.values().stream().mapToInt(MemberLevels::supported).min().orElse(Feature.OWN_LEVEL);
        return Math.min(Feature.OWN_LEVEL, Math.max(common, lowest));
    }

    /// Records that this node's data directory has durably been raised to `level`.
    public void directoryRaised(int level) {
        directoryLevel = level;
        raise();
    }

    /// Records the level of a node that is not a member and asks to join.
    public void applied(NodeId node, LevelAnnouncement level) {
        if (applicants.size() >= APPLICANTS_MAX) {
            // Forgetting the applicants is safe, because they retry.
            applicants.clear();
        }
        applicants.put(node, level.own());
    }

    /// Returns whether a node that asks to join supports all features that the cluster uses.
    public boolean admits(NodeId applicant) {
        return applicants.getOrDefault(applicant, UNREPORTED_APPLICANT_LEVEL) >= common;
    }

    /// Returns whether the current process of a member has reported a level below the common one. Such a process
    /// could misread messages and rows.
    public boolean isOutdated(NodeId member) {
        MemberLevels told = others.get(member);
        // A level of 0 means that the process has not reported yet, or runs the first release.
        return told != null && told.supported() > 0 && told.supported() < common;
    }

    /// Switches numbered databases on, at once on this node and soon on all members. They cannot be switched off.
    ///
    /// @return whether they are on, which requires that all members support them
    public boolean switchDatabasesOn() {
        databases |= has(Feature.DATABASES);
        return databases;
    }

    /// Returns whether numbered databases were switched on.
    public boolean hasDatabases() {
        return databases;
    }

    private void raise() {
        int lowest = directoryLevel;
        for (MemberLevels told : others.values()) {
            lowest = Math.min(lowest, told.level());
        }
        common = Math.max(common, lowest);
    }

    /// Returns the levels that this node reports.
    public LevelAnnouncement own() {
        return new LevelAnnouncement(directoryLevel, common, databases);
    }

    public int common() {
        return common;
    }

    /// Returns whether all members support the feature. [Feature#DATABASES] is in use only if [#hasDatabases] is also
    /// true.
    public boolean has(Feature feature) {
        return feature.isIn(common);
    }
}
