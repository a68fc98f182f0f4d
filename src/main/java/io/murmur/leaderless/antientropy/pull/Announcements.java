package io.murmur.leaderless.antientropy.pull;

import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Correlations;
import io.murmur.machine.dialogue.Poll;
import io.murmur.machine.dialogue.RetryPolicy;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.IntPredicate;

/// Tracks the partitions in which one peer lacks writes of this node, and announces them to it. The peer is another
/// replica, or a node of a linked cluster. Mutable.
///
/// An announcement is resent until the peer confirms it. A partition is in at most one pending announcement. Writes
/// that happen meanwhile wait for the next one, so a busy peer gets large batches.
public final class Announcements {

    /// The pause after an announcement, for each one that is pending. Without it, a few writes would reach
    /// `pendingMax` at once, and later writes would wait for a whole pull.
    private static final long SPACING_NANOS = 4_000_000;

    /// The pause of the partitions that the peer could not fetch.
    private static final long PAUSE_MILLIS = 250;

    /// Limits the announcements to one peer.
    ///
    /// @param partitionsMax the maximum number of partitions in one announcement
    /// @param pendingMax the maximum number of pending announcements
    public record Limits(int partitionsMax, int pendingMax, RetryPolicy resends) {}

    private record Pending(Backlog writes, Poll poll) {}

    private final NodeId peer;
    private final Correlations ids;
    private final Limits limits;
    private final Backlog unannounced = new Backlog();
    private final Map<Long, Pending> pending = new LinkedHashMap<>();
    /// The partitions that are pending or paused.
    private final BitSet blocked = new BitSet();

    private final BitSet paused = new BitSet();
    private long pauseEndNanos;
    private long announcedNanos;

    public Announcements(NodeId peer, Correlations ids, Limits limits) {
        this.peer = peer;
        this.ids = ids;
        this.limits = limits;
    }

    public void add(int partition, long sinceNanos) {
        unannounced.add(partition, sinceNanos);
    }

    /// Sends the new announcements that are due.
    public void send(Now now, Outputs<?> out) {
        while (pending.size() < limits.pendingMax() && !unannounced.isEmpty()) {
            boolean isEarly = !pending.isEmpty() && now.nanos() - announcedNanos < SPACING_NANOS * pending.size();
            if (isEarly && unannounced.size() < limits.partitionsMax()) {
                return;
            }
            Backlog writes = unannounced.take(partition -> !blocked.get(partition), limits.partitionsMax());
            if (writes.isEmpty()) {
                return;
            }
            var unpushed = new SyncMessage.Unpushed(ids.next(), writes.partitions());
            var poll = new Poll(List.of(peer), 1, limits.resends());
            pending.put(unpushed.correlation(), new Pending(writes, poll));
            unpushed.partitions().forEach(blocked::set);
            announcedNanos = now.nanos();
            poll.send(unpushed, now, out);
        }
    }

    /// Resends the announcements that are overdue. If only one may be pending, it also names the later writes, so
    /// that a partition which the peer cannot fetch does not hold back the others.
    public void tick(Now now, Outputs<?> out) {
        if (now.hasReached(pauseEndNanos)) {
            blocked.andNot(paused);
            paused.clear();
        }
        pending.forEach((id, sent) -> {
            if (sent.poll().tick(now)) {
                var partitions = new TreeSet<>(sent.writes().partitions());
                partitions.addAll(limits.pendingMax() == 1 ? unannounced.partitions() : List.of());
                sent.poll().send(new SyncMessage.Unpushed(id, List.copyOf(partitions)), now, out);
            }
        });
    }

    /// Removes the partitions that the peer should no longer fetch, and returns their writes. An announcement keeps
    /// its id. Otherwise a pull that takes longer than the time between two moves could never confirm one.
    public Backlog takeBack(IntPredicate isObsolete) {
        Backlog taken = unannounced.take(isObsolete, Integer.MAX_VALUE);
        pending.values()
                .forEach(sent ->
                        sent.writes().take(isObsolete, Integer.MAX_VALUE).forEach(taken::add));
        pending.values().removeIf(sent -> sent.writes().isEmpty());
        taken.partitions().forEach(blocked::clear);
        taken.partitions().forEach(paused::clear);
        return taken;
    }

    /// Returns the partitions of a pending announcement, or an empty list if it is not pending.
    public List<Integer> partitionsOf(long id) {
        Pending sent = pending.get(id);
        return sent == null ? List.of() : sent.writes().partitions();
    }

    /// Ends an announcement.
    ///
    /// @param failed the partitions that the peer has not fetched. They are announced again after a pause
    /// @return the writes that the peer has fetched, which are none if the announcement is not pending
    public Backlog onEnded(long id, List<Integer> failed, Now now) {
        Pending sent = pending.remove(id);
        Backlog writes = sent == null ? new Backlog() : sent.writes();
        if (!failed.isEmpty()) {
            pauseEndNanos = paused.isEmpty() ? now.nanosAfterMillis(PAUSE_MILLIS) : pauseEndNanos;
            writes.take(failed::contains, Integer.MAX_VALUE).forEach((partition, sinceNanos) -> {
                add(partition, sinceNanos);
                paused.set(partition);
            });
        }
        writes.forEach((partition, _) -> blocked.clear(partition));
        return writes;
    }

    /// Returns the age of the oldest write that the peer may lack, or 0 if it has all.
    public long behindNanos(Now now) {
        long nanos = unannounced.ageNanos(now);
        for (Pending sent : pending.values()) {
            nanos = Math.max(nanos, sent.writes().ageNanos(now));
        }
        return nanos;
    }
}
