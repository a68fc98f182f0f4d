package io.murmur.capacity;

import io.murmur.capacity.CapacityMessage.OfDatabase;
import io.murmur.capacity.SizeFigures.Counters;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Computes what other nodes add to this node's figures for one namespace in one database. Not thread-safe.
///
/// Each partition counts once:
///
/// - With a replica on this node, that replica's report counts, because it is the newest.
/// - Otherwise the median of the other nodes' reports counts, so that one stale replica has no effect.
/// - Without any report, it counts as empty. Guessing from other partitions could evict a whole cache, because one
///   partition may hold most of the data.
///
/// This node's replicas may be the stale ones, for example after a restart. If their sum differs from that of the
/// medians for a while, or as soon as they can be compared, they are *outvoted*. The medians then count instead.
///
/// They may also be ahead, because this node takes writes faster than the others fetch them. So whatever they have
/// gained since they became comparable is their *lead*. It makes writes wait ([Quota#room]), but evicts nothing.
/// The same holds for their *deficit*, the bytes by which single replicas are below their medians. This node may have
/// evicted those itself, and would otherwise go on until another replica had fetched the deletes.
final class SizeEstimate {

    private static final Comparator<Usage> BY_BYTES = Comparator.comparingLong(Usage::bytes);

    /// The difference from the medians, as a fraction of the size, that the delay of messages may explain.
    private static final double TOLERANCE = 0.04;
    /// How long a larger difference must last. A single large write causes one too, until the others report it.
    private static final long OUTVOTE_MILLIS = 500;
    /// A median outvotes a replica only among this number of reports.
    private static final int VOTES_MIN = 3;

    private static final long NEVER = Long.MAX_VALUE;

    private final NamespaceAccounts namespace;
    private final int database;
    private long differsSinceMillis = NEVER;
    private long previousOwnBytes;
    private int previousComparedCount;
    /// The smallest surplus over the medians since replicas last became comparable. It is no part of the lead.
    private long staleBytes;

    SizeEstimate(NamespaceAccounts namespace, int database) {
        this.namespace = namespace;
        this.database = database;
    }

    /// Updates the account from the latest messages of the reachable nodes.
    void update(List<PeerSizes> peers, long nowMillis) {
        Account account = namespace.account(database);
        Counters counters = Counters.NONE;
        long emptySearches = 0;
        boolean isUnused = account.isUnused();
        for (PeerSizes peer : peers) {
            OfDatabase sizes = peer.database(database);
            if (sizes != null) {
                isUnused = false;
                counters = counters.plus(sizes.counters());
                emptySearches += sizes.emptySearches();
            }
        }
        if (isUnused) {
            account.setRemote(Account.Remote.NONE);
            // The replicas agree that they are empty, so the first writes are no sign of a stale one.
            previousComparedCount = peers.isEmpty() ? 0 : namespace.partitionCount();
            return;
        }
        Sums sums = sum(peers);
        long surplusBytes = Math.max(0, -sums.correction.bytes());
        staleBytes = sums.comparedCount > previousComparedCount ? surplusBytes : Math.min(staleBytes, surplusBytes);
        boolean isOutvoted = isOutvoted(sums, account.ownBytes(), nowMillis);
        Usage usage = isOutvoted ? sums.others.plus(sums.correction) : sums.others;
        long leadBytes = isOutvoted ? surplusBytes - staleBytes : 0;
        double weight = (double) sums.otherCount / Math.max(1, sums.ownCount);
        long deficitBytes = isOutvoted ? sums.deficitBytes : 0;
        account.setRemote(new Account.Remote(
                usage,
                sums.otherPartitions,
                counters,
                emptySearches,
                sums.ownCount + sums.otherCount,
                previousOwnBytes,
                weight,
                leadBytes,
                deficitBytes));
        // Another thread may have made the first report for one of these partitions meanwhile.
        sums.otherPartitions.keySet().stream().filter(namespace::holds).forEach(account::removeRemote);
        previousOwnBytes = account.ownBytes();
    }

    private static final class Sums {
        /// The size of the partitions that only other nodes report.
        Usage others = Usage.NONE;
        /// The terms of `others`, by partition.
        final Map<Integer, Usage> otherPartitions = new TreeMap<>();
        /// The medians minus this node's reports, in the partitions that it holds.
        Usage correction = Usage.NONE;
        /// The sum of the positive terms of `correction`.
        long deficitBytes;

        int ownCount;
        /// The number of this node's partitions that have enough reports for a median.
        int comparedCount;
        int otherCount;
    }

    private Sums sum(List<PeerSizes> peers) {
        Sums sums = new Sums();
        List<Usage> votes = new ArrayList<>();
        for (int partition = 0; partition < namespace.partitionCount(); partition++) {
            votes.clear();
            for (PeerSizes peer : peers) {
                if (peer.holds(partition)) {
                    votes.add(peer.usage(database, partition));
                }
            }
            if (namespace.holds(partition)) {
                sums.ownCount++;
                Usage own = namespace.account(database).ownUsage(partition);
                votes.add(own);
                sums.comparedCount += votes.size() < VOTES_MIN ? 0 : 1;
                Usage agreed = votes.size() < VOTES_MIN ? own : medianOf(votes);
                sums.correction =
                        sums.correction.plus(new Usage(agreed.keys() - own.keys(), agreed.bytes() - own.bytes()));
                sums.deficitBytes += Math.max(0, agreed.bytes() - own.bytes());
            } else if (!votes.isEmpty()) {
                sums.otherCount++;
                Usage median = medianOf(votes);
                sums.others = sums.others.plus(median);
                sums.otherPartitions.put(partition, median);
            }
        }
        return sums;
    }

    /// Returns the median. Of two middle values it returns the lower one, which evicts less.
    private static Usage medianOf(List<Usage> votes) {
        votes.sort(BY_BYTES);
        return votes.get((votes.size() - 1) / 2);
    }

    private boolean isOutvoted(Sums sums, long ownBytes, long nowMillis) {
        boolean differs = Math.abs(sums.correction.bytes()) > (ownBytes + sums.others.bytes()) * TOLERANCE;
        // A replica that has just started or returned has been stale for some time already.
        long sinceMillis = sums.comparedCount > previousComparedCount ? nowMillis - OUTVOTE_MILLIS : nowMillis;
        previousComparedCount = sums.comparedCount;
        differsSinceMillis = differs ? Math.min(differsSinceMillis, sinceMillis) : NEVER;
        return differs && nowMillis - differsSinceMillis >= OUTVOTE_MILLIS;
    }
}
