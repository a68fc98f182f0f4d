package io.murmur.consensus.paxos;

import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import io.murmur.machine.LookupTable;
import io.murmur.machine.Now;
import io.murmur.resp.CommandTable;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What the replicas of all Paxos groups on one node share. Not thread-safe.
public final class PaxosNode {

    /// So many sweeps have a page under way. A page has up to a few megabytes.
    private static final int TURNS = 16;

    /// A sweep that is stuck loses its turn after this time.
    private static final int TURN_MILLIS = 2_000;

    /// Rounds on large registers wait while the open ones hold this much.
    static final long ROUND_BYTES_MAX = 8 << 20;

    private static final long SCRIPT_BYTES_MAX = 8 << 20;

    private record LargeRound(int bytes, long untilNanos) {}

    final CommandTable table;
    final PaxosSettings settings;

    private final Map<Sweep, Long> turns = new LinkedHashMap<>();

    /// The hidden rows of the scripts that have run here. In a register, a script of `EVAL` would outlive the key.
    private final LookupTable<Key, Item> scripts = new LookupTable<>();

    private long scriptBytes;
    private final LinkedHashMap<Long, LargeRound> largeRounds = new LinkedHashMap<>();
    private long roundBytes;

    /// @param table tells where the key of a command is
    public PaxosNode(CommandTable table, PaxosSettings settings) {
        this.table = table;
        this.settings = settings;
    }

    /// A round stops counting after a while, since its replica may have been dropped.
    boolean hasRoomForLargeRound(Now now) {
        while (!largeRounds.isEmpty()
                && now.hasReached(largeRounds.firstEntry().getValue().untilNanos())) {
            endLargeRound(largeRounds.firstEntry().getKey());
        }
        return roundBytes < ROUND_BYTES_MAX;
    }

    void beginLargeRound(long question, int bytes, Now now) {
        largeRounds.put(question, new LargeRound(bytes, now.nanosAfterMillis(Proposer.GIVE_UP_MILLIS)));
        roundBytes += bytes;
    }

    void endLargeRound(long question) {
        LargeRound ended = largeRounds.remove(question);
        roundBytes -= ended == null ? 0 : ended.bytes();
    }

    boolean takeTurn(Sweep sweep, Now now) {
        turns.values().removeIf(now::hasReached);
        boolean isFree = turns.size() < TURNS;
        if (isFree) {
            turns.put(sweep, now.nanosAfterMillis(TURN_MILLIS));
        }
        return isFree;
    }

    void endTurn(Sweep sweep) {
        turns.remove(sweep);
    }

    @Nullable
    Item findScript(Key row) {
        return scripts.get(row);
    }

    /// @param item null to remove the row
    void putScript(Key row, @Nullable Item item) {
        if (scriptBytes > SCRIPT_BYTES_MAX) {
            forgetScripts();
        }
        Item before = item == null ? scripts.remove(row) : scripts.put(row, item);
        scriptBytes += (item == null ? 0 : item.weight()) - (before == null ? 0 : before.weight());
    }

    void forgetScripts() {
        scripts.clear();
        scriptBytes = 0;
    }
}
