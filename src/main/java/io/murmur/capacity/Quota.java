package io.murmur.capacity;

import java.util.List;

/// Enforces one limit on the sum of some accounts: all databases of a namespace, or all namespaces of a database. Any
/// thread may ask, and one thread calls [#tick].
///
/// | size | keys can be evicted | nothing can be evicted |
/// |---|---|---|
/// | below the limit | [Room#FREE] | [Room#FREE] |
/// | up to 5 % above | [Room#FREE], and replicas evict | [Room#HEADROOM] |
/// | more | [Room#EVICTION_BEHIND] | [Room#HEADROOM], and [Room#NONE] beyond the headroom |
///
/// Whether a key can be evicted is known only after a search. So a quota counts as *exhausted* when eviction has been
/// behind for a while without any progress. It recovers with the next eviction, or when the size is below the limit.
final class Quota {

    /// An account that counts towards the limit.
    ///
    /// @param evictable which of its keys this limit may evict
    record Member(Account account, Evictable evictable) {}

    /// Eviction aims at this fraction of the limit, so that it works in batches.
    private static final double TARGET = 0.98;
    /// Writes wait above this multiple of the limit. The margin also covers the differences between the nodes'
    /// estimates.
    private static final double BEHIND = 1.05;

    /// The size before a limit was set is an estimate, so the first ceiling adds the excess divided by this number.
    private static final int CEILING_MARGIN_DIVISOR = 8;

    private static final long HEADROOM_BYTES_MIN = 1L << 20;
    private static final int HEADROOM_DIVISOR = 2;

    /// How long writes wait for the other nodes after one node has found no expiring key.
    private static final long EMPTY_SEARCH_WAIT_MILLIS = 1_000;
    /// How long writes wait if no node evicts or reports an empty search. It is longer than a failover.
    private static final long STALL_WAIT_MILLIS = 5_000;

    private static final long NEVER = Long.MAX_VALUE;

    private final long bytesMax;
    private final long behindBytes;
    private final String refusal;
    private final Member[] members;
    private final ColdestKeys coldest;

    /// The size above which writes wait. See [#lowerCeiling] for when it exceeds the usual multiple of the limit.
    private volatile long ceilingBytes;

    private volatile boolean isExhausted;
    /// The size at which the headroom ends.
    private volatile long headroomEnd = NEVER;

    private long behindSinceMillis = NEVER;
    private long evictionsSeen;
    private long emptySearchesSeen;
    private long partitionsSeen;
    private long movedBytesSeen;
    private double turnover;

    /// The size when the limit was set, or 0 once the data has been drained below the limit.
    private long startBytes;

    private boolean hasBeenBelowLimit;

    /// @param refusal the text of the `OOM` error
    Quota(long bytesMax, String refusal, List<Member> members) {
        this.bytesMax = bytesMax;
        this.refusal = refusal;
        this.members = members.toArray(Member[]::new);
        this.coldest = new ColdestKeys(members.stream()
                .filter(member -> member.evictable() != Evictable.NONE)
                .map(member -> member.account().ages())
                .toList());
        this.behindBytes = (long) (bytesMax * BEHIND);
        long bytes = bytes();
        this.ceilingBytes = Math.max(behindBytes, bytes + (bytes - bytesMax) / CEILING_MARGIN_DIVISOR);
        this.startBytes = bytes;
        this.evictionsSeen = evictions();
        this.emptySearchesSeen = emptySearches();
    }

    long bytesMax() {
        return bytesMax;
    }

    Cutoff cutoff() {
        return coldest.cutoff(excessShare());
    }

    String refusal() {
        return refusal;
    }

    /// Writes also wait for evictable data that the other replicas have not fetched yet, but are never refused for it.
    Room room() {
        long bytes = bytes();
        if (bytes >= bytesMax && isFull()) {
            return bytes < headroomEnd ? Room.HEADROOM : Room.NONE;
        }
        return bytes + leadBytes() > ceilingBytes ? Room.EVICTION_BEHIND : Room.FREE;
    }

    private long leadBytes() {
        long bytes = 0;
        for (Member member : members) {
            if (member.evictable() != Evictable.NONE) {
                bytes += member.account().remote().leadBytes();
            }
        }
        return bytes;
    }

    /// Returns the evictable bytes that this node does not evict for, so that a pause of eviction is no stall.
    private long deficitBytes() {
        long bytes = 0;
        for (Member member : members) {
            if (member.evictable() != Evictable.NONE) {
                bytes += member.account().remote().deficitBytes();
            }
        }
        return bytes;
    }

    /// Returns the fraction of their bytes that the evictable members should give up.
    double excessShare() {
        long bytes = 0;
        long evictableBytes = 0;
        for (Member member : members) {
            long memberBytes = member.account().bytesAfterEvictions();
            bytes += memberBytes;
            evictableBytes += member.evictable() == Evictable.NONE ? 0 : memberBytes;
        }
        return bytes <= bytesMax || evictableBytes == 0 ? 0 : Math.min(1, (bytes - bytesMax * TARGET) / evictableBytes);
    }

    private long bytes() {
        long bytes = 0;
        for (Member member : members) {
            bytes += member.account().bytes();
        }
        return bytes;
    }

    /// Returns whether eviction cannot make room.
    private boolean isFull() {
        long protectedBytes = 0;
        for (Member member : members) {
            if (member.evictable() == Evictable.NONE) {
                protectedBytes += member.account().bytes();
            }
        }
        return isExhausted || protectedBytes >= bytesMax;
    }

    void tick(long nowMillis) {
        long bytes = bytes();
        watchEviction(bytes, nowMillis);
        placeHeadroom(bytes);
        addTurnover();
        coldest.tick(excessShare(), Math.max(0, nowMillis - behindSinceMillis), nowMillis);
    }

    private void addTurnover() {
        long movedBytes = 0;
        long ownBytes = 0;
        for (Member member : members) {
            movedBytes += member.account().movedBytes();
            ownBytes += member.account().ownBytes();
        }
        turnover += (double) (movedBytes - movedBytesSeen) / Math.max(1, ownBytes);
        movedBytesSeen = movedBytes;
    }

    /// Returns how many times the data on this node has come or gone. Only the thread of the ticks may ask.
    double turnover() {
        return turnover;
    }

    /// See [ColdestKeys#coldMillis].
    long coldMillis() {
        return coldest.coldMillis();
    }

    private long evictions() {
        long evictions = 0;
        for (Member member : members) {
            if (member.evictable() != Evictable.NONE) {
                evictions += member.account().clusterEvictions();
            }
        }
        return evictions;
    }

    private long emptySearches() {
        long emptySearches = 0;
        for (Member member : members) {
            // If all keys may be evicted, an empty search only shows that the keys are on other nodes.
            if (member.evictable() == Evictable.EXPIRING) {
                emptySearches += member.account().clusterEmptySearches();
            }
        }
        return emptySearches;
    }

    private void watchEviction(long bytes, long nowMillis) {
        long evictions = evictions();
        long emptySearches = emptySearches();
        // The sums fall when a node becomes unreachable, which is no progress.
        boolean hasProgress = evictions > evictionsSeen;
        if (hasProgress && ceilingBytes > behindBytes) {
            lowerCeiling(evictions - evictionsSeen);
        }
        evictionsSeen = evictions;
        emptySearchesSeen = Math.min(emptySearchesSeen, emptySearches);
        // A node that spares its keys for now will evict them if the stall lasts.
        boolean foundNothing = emptySearches > emptySearchesSeen && !coldest.hasCandidates();
        if (hasProgress || bytes < bytesMax) {
            isExhausted = false;
            behindSinceMillis = NEVER;
            emptySearchesSeen = emptySearches;
        } else if (foundNothing ? bytes > behindBytes : bytes - deficitBytes() > ceilingBytes) {
            behindSinceMillis = Math.min(behindSinceMillis, nowMillis);
            long waitMillis = foundNothing ? EMPTY_SEARCH_WAIT_MILLIS : STALL_WAIT_MILLIS;
            if (nowMillis - behindSinceMillis >= waitMillis) {
                isExhausted = true;
            }
        } else {
            behindSinceMillis = NEVER;
        }
    }

    /// If a limit is set far below the size, writes must not wait until the whole excess is counted and evicted. So the
    /// ceiling begins above that size, and falls by half of the evicted bytes. Writes may use the other half.
    private void lowerCeiling(long evictedKeys) {
        Usage evictable = Usage.NONE;
        for (Member member : members) {
            if (member.evictable() != Evictable.NONE) {
                evictable = evictable.plus(member.account().usage());
            }
        }
        double keyBytes = (double) evictable.bytes() / Math.max(1, evictable.keys());
        long loweredBytes = ceilingBytes - (long) (evictedKeys * keyBytes / 2);
        ceilingBytes = Math.max(behindBytes, loweredBytes);
    }

    /// Lets the headroom begin at the lowest size since the limit was reached, and not at the limit. Otherwise
    /// workers could not drain a queue whose limit was set far below its size.
    ///
    /// Under a new limit, the replicas count from zero, so the size falls below the limit once and then rises. That
    /// must not use up the headroom, which therefore begins no lower than [#startBytes].
    private void placeHeadroom(long bytes) {
        long partitions = 0;
        for (Member member : members) {
            partitions += member.account().remote().partitionCount();
        }
        if (bytes < bytesMax) {
            startBytes = hasBeenBelowLimit && headroomEnd != NEVER ? 0 : startBytes;
            hasBeenBelowLimit = true;
        }
        // After a start, the size grows with each partition that reports, although no client writes.
        long previousEnd = partitions > partitionsSeen ? NEVER : headroomEnd;
        partitionsSeen = partitions;
        long headroom = Math.max(bytesMax / HEADROOM_DIVISOR, HEADROOM_BYTES_MIN);
        long end = Math.min(previousEnd, Math.max(bytes, startBytes) + headroom);
        headroomEnd = bytes >= bytesMax && isFull() ? end : NEVER;
    }
}
