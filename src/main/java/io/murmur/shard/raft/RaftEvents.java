package io.murmur.shard.raft;

import io.murmur.consensus.group.message.GroupId;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Counts and logs the elections and snapshot transfers of one namespace on this node. Used only on the shard's
/// thread.
///
/// Events are collected until [#flush] is called. Equal events of different groups share one log line, so the failure
/// of a node produces only a few lines, even in a namespace with hundreds of groups.
final class RaftEvents {

    private static final Logger LOG = LoggerFactory.getLogger(RaftEvents.class);

    /// The minimum time between two flushes for a *spread* namespace, which has one group for each partition. Its
    /// groups hold their elections one by one, as clients use them, so its events are collected for longer.
    private static final long SPREAD_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private enum Kind {
        ELECTION,
        WON,
        FOLLOWS,
        NO_LEADER,
        SNAPSHOT_BEGUN,
        SNAPSHOT_INSTALLED
    }

    /// The content of one log line, without the groups that it applies to.
    ///
    /// @param node the leader that the line names, or an empty string
    /// @param detail the text at the end of the line
    private record Event(Kind kind, String node, String detail) {}

    private static final class Occurrences {
        private final BitSet groups = new BitSet();
        private long term;
    }

    private final String namespace;
    private final Map<Event, Occurrences> pending = new LinkedHashMap<>();
    private final Map<ElectionReason, Long> winsByReason = new EnumMap<>(ElectionReason.class);
    private long elections;
    private long snapshots;
    private long snapshotBytes;
    private long nextFlushNanos;

    RaftEvents(String namespace, long nowNanos) {
        this.namespace = namespace;
        this.nextFlushNanos = nowNanos;
    }

    void onElectionStarted(GroupId group, long term, ElectionReason reason, String previousLeader) {
        elections++;
        add(new Event(Kind.ELECTION, "", reason.describe(previousLeader)), group, term);
    }

    void onElectionWon(GroupId group, long term, ElectionReason reason, String previousLeader) {
        winsByReason.merge(reason, 1L, Long::sum);
        add(new Event(Kind.WON, "", reason.describe(previousLeader)), group, term);
    }

    void onNewLeader(GroupId group, long term, String leader, String previousLeader) {
        add(new Event(Kind.FOLLOWS, leader, previousLeader), group, term);
    }

    void onNoLeader(GroupId group, long term) {
        add(new Event(Kind.NO_LEADER, "", ""), group, term);
    }

    void onSnapshotStarted(GroupId group, long term, String leader, String reason) {
        add(new Event(Kind.SNAPSHOT_BEGUN, leader, reason), group, term);
    }

    void onSnapshotRowsReceived(long bytes) {
        snapshotBytes += bytes;
    }

    void onSnapshotInstalled(GroupId group, long term) {
        snapshots++;
        add(new Event(Kind.SNAPSHOT_INSTALLED, "", ""), group, term);
    }

    private void add(Event event, GroupId group, long term) {
        Occurrences occurrences = pending.computeIfAbsent(event, _ -> new Occurrences());
        occurrences.groups.set(group.number());
        occurrences.term = Math.max(occurrences.term, term);
    }

    RaftFigures.Counts counts() {
        return new RaftFigures.Counts(elections, Map.copyOf(winsByReason), snapshots, snapshotBytes);
    }

    /// Logs the collected events, unless the namespace is spread and its events were logged recently.
    void flushIfDue(boolean isSpread, long nowNanos) {
        if (!pending.isEmpty() && nowNanos - nextFlushNanos >= 0) {
            flush(isSpread);
            nextFlushNanos = nowNanos + (isSpread ? SPREAD_PAUSE_NANOS : 0);
        }
    }

    void flush(boolean isSpread) {
        pending.forEach((event, occurrences) -> log(event, describe(occurrences, isSpread)));
        pending.clear();
    }

    /// Returns the groups of an event as text, for example "3 groups of namespace orders (highest term 7)".
    private String describe(Occurrences occurrences, boolean isSpread) {
        int count = occurrences.groups.cardinality();
        String prefix = isSpread ? count + (count == 1 ? " group of " : " groups of ") : "";
        return prefix + "namespace " + namespace + (count == 1 ? " (term " : " (highest term ") + occurrences.term
                + ")";
    }

    private static void log(Event event, String groups) {
        switch (event.kind()) {
            case ELECTION -> LOG.info("This node started an election for {}: {}", groups, event.detail());
            case WON -> LOG.info("This node is now the leader of {}: {}", groups, event.detail());
            case FOLLOWS ->
                LOG.info("{} is now the leader of {}; previous leader: {}", event.node(), groups, event.detail());
            case NO_LEADER -> LOG.warn("No leader can be elected for {}: too few replicas vote for this node", groups);
            case SNAPSHOT_BEGUN ->
                LOG.info("Fetching a snapshot of {} from {}: {}", groups, event.node(), event.detail());
            case SNAPSHOT_INSTALLED -> LOG.info("Installed a snapshot of {}", groups);
        }
    }
}
