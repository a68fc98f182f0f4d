package io.murmur.consensus.paxos;

import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import io.murmur.machine.LookupTable;
import io.murmur.machine.Now;
import io.murmur.resp.CommandTable;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The state that all Paxos replicas on one node share: the memory limits for sweeps, pages and large rounds, and
/// the cache of scripts. Not thread-safe.
public final class PaxosNode {

    /// The maximum number of sweeps that have a page in flight. A page can be a few megabytes.
    private static final int SWEEP_PERMITS_MAX = 16;

    /// A sweep that is stuck loses its permit for a page after this time.
    private static final int PERMIT_TIMEOUT_MILLIS = 2_000;

    /// New rounds on large registers wait while the running rounds on large registers hold this number of bytes.
    static final long ROUND_BYTES_MAX = 8 << 20;

    private static final long SCRIPT_BYTES_MAX = 8 << 20;

    /// The approximate limit on the pages that are being read for counting, and separately for eviction.
    private static final long PAGE_BYTES_MAX = 1 << 20;

    final CommandTable commandTable;
    final PaxosSettings settings;
    final ByteBudget largeRounds = new ByteBudget(ROUND_BYTES_MAX);
    final ByteBudget countedPages = new ByteBudget(PAGE_BYTES_MAX);
    final ByteBudget evictionPages = new ByteBudget(PAGE_BYTES_MAX);

    private final Map<Sweep, Long> permitDeadlines = new LinkedHashMap<>();

    /// The hidden rows of the scripts that have run on this node. They are not stored in the register of the script's
    /// key, because a script from `EVAL` would then outlive that key.
    private final LookupTable<Key, Item> scripts = new LookupTable<>();

    private long scriptBytes;

    /// Creates the shared state of one node.
    ///
    /// @param commandTable the command table, which says where the key of a command is
    public PaxosNode(CommandTable commandTable, PaxosSettings settings) {
        this.commandTable = commandTable;
        this.settings = settings;
    }

    /// Returns whether a sweep may request a page, and if so, gives it a permit. A *sweep* is a pass over a group's
    /// registers that repairs or fills a replica.
    boolean tryAcquirePermit(Sweep sweep, Now now) {
        permitDeadlines.values().removeIf(now::hasReached);
        boolean isAvailable = permitDeadlines.size() < SWEEP_PERMITS_MAX;
        if (isAvailable) {
            permitDeadlines.put(sweep, now.nanosAfterMillis(PERMIT_TIMEOUT_MILLIS));
        }
        return isAvailable;
    }

    void releasePermit(Sweep sweep) {
        permitDeadlines.remove(sweep);
    }

    @Nullable
    Item findScript(Key row) {
        return scripts.get(row);
    }

    /// Caches or removes the row of a script.
    ///
    /// @param item the content of the row, or null to remove the row
    void putScript(Key row, @Nullable Item item) {
        if (scriptBytes > SCRIPT_BYTES_MAX) {
            // The cache has no eviction order. It is emptied when it is full.
            forgetScripts();
        }
        Item previous = item == null ? scripts.remove(row) : scripts.put(row, item);
        scriptBytes += (item == null ? 0 : item.weight()) - (previous == null ? 0 : previous.weight());
    }

    void forgetScripts() {
        scripts.clear();
        scriptBytes = 0;
    }
}
