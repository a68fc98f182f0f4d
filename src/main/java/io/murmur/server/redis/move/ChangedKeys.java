package io.murmur.server.redis.move;

import io.murmur.cluster.namespace.KeyMove;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/// The names of the keys that this node's replicas have changed in a moving namespace, until the mover has fetched
/// them. They are only in memory. A *ticket* proves to the mover that none was lost. Thread-safe.
public final class ChangedKeys {

    private static final int PAGE_BYTES = 1 << 20;

    /// The memory of a name in addition to its bytes.
    private static final int OVERHEAD_BYTES = 100;

    private static final long NO_TICKET = 0;

    /// The names that the mover has taken in one request.
    ///
    /// @param isLast whether no further name was waiting when the page was taken
    public record Page(List<Key> keys, boolean isLast) {}

    private final NamespaceSource namespaces;
    private final long bytesMax;
    private final Safeguards safeguards;
    private final SequencedSet<Key> names = new LinkedHashSet<>();
    private volatile long ticket = NO_TICKET;
    private long bytes;
    private long pageNumber;
    private Page lastPage = new Page(List.of(), true);

    public ChangedKeys(NamespaceSource namespaces, long bytesMax, Safeguards safeguards) {
        this.safeguards = safeguards;
        this.namespaces = namespaces;
        this.bytesMax = bytesMax;
    }

    /// Starts to note names, and ends an earlier ticket.
    ///
    /// @param newTicket a positive number that no process of this node has used
    public synchronized void begin(long newTicket) {
        forget();
        ticket = newTicket;
    }

    private synchronized void forget() {
        ticket = NO_TICKET;
        names.clear();
        bytes = 0;
        pageNumber = 0;
        lastPage = new Page(List.of(), true);
    }

    /// Notes a change of a row of a group. Must be called after reads can see the change.
    ///
    /// @param key for a fence or a reply in a Raft group of the moving namespace, the name of [HiddenKeys#foreign]
    public void onGroupRowChanged(Key key) {
        if (ticket != NO_TICKET && HiddenKeys.groupOfForeign(key) >= 0) {
            add(key);
        } else if (ticket != NO_TICKET && !HiddenKeys.isHidden(key)) {
            note(key, false);
        }
    }

    /// Notes a change of a leaderless row. Must be called after reads can see the change, and before it is
    /// acknowledged.
    public void onLeaderlessRowChanged(Key key) {
        if (ticket != NO_TICKET) {
            note(key.owner(), true);
        }
    }

    private void note(Key key, boolean isLeaderless) {
        Namespaces current = namespaces.current();
        KeyMove move = current.move();
        if (move == null || move.isDecided()) {
            forget();
        } else if (current.isMoving(key) && current.of(key).isLeaderless() == isLeaderless) {
            add(key);
        }
    }

    private synchronized void add(Key key) {
        bytes += ticket != NO_TICKET && names.add(key) ? weightOf(key) : 0;
        if (bytes > bytesMax && safeguards.has(Safeguard.MOVE_REPORTS_LOST_NAMES)) {
            forget();
        } else if (bytes > bytesMax) {
            bytes -= weightOf(names.removeFirst());
        }
    }

    private static int weightOf(Key key) {
        return OVERHEAD_BYTES + key.length();
    }

    /// Removes the next names. Repeating the last request returns the same page, in case its reply was lost.
    ///
    /// @param number the number of the page, from 1
    /// @return null if names have been lost since the ticket was issued
    public synchronized @Nullable Page take(long ownTicket, long number) {
        if (ownTicket != ticket || ticket == NO_TICKET || number < pageNumber || number > pageNumber + 1) {
            return null;
        } else if (number > pageNumber) {
            List<Key> keys = new ArrayList<>();
            for (long before = bytes; !names.isEmpty() && before - bytes < PAGE_BYTES; ) {
                keys.add(names.removeFirst());
                bytes -= weightOf(keys.getLast());
            }
            pageNumber = number;
            lastPage = new Page(keys, names.isEmpty());
        }
        return lastPage;
    }
}
