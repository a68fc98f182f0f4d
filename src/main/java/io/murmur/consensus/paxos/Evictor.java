package io.murmur.consensus.paxos;

import io.murmur.capacity.EvictionPace;
import io.murmur.capacity.NamespaceCapacity;
import io.murmur.capacity.Usage;
import io.murmur.capacity.VictimSearch;
import io.murmur.capacity.VictimSearch.Found;
import io.murmur.capacity.Victims;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.lock.Eviction;
import io.murmur.machine.Key;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Evicts keys while a size limit is exceeded. Only the first reachable voter of a group does this work. Not
/// thread-safe.
///
/// A step reads the next registers of one database from this replica, and chooses the least recently used keys. The
/// [Proposer] deletes each in an ordinary round, unless the register has changed. The next step waits for those rounds.
final class Evictor {

    // The limits on the number of candidates among which a step chooses.
    private static final int CANDIDATES_MIN = 16;
    private static final int CANDIDATES_MAX = 256;

    /// The state of a database that has exceeded a limit.
    private static final class Database {
        private final int number;
        private final EvictionPace pace;

        /// The last key that was examined, or null at the start of a lap.
        private @Nullable Key position;

        private Database(int number, RandomGenerator random, long nanos) {
            this.number = number;
            this.pace = new EvictionPace(random.nextDouble(), nanos);
            // Otherwise every new process would evict from the same range.
            this.position = Key.beforeHash(random.nextLong());
        }
    }

    /// The part of a step that collects candidates.
    private static final class Search {
        private final Database database;
        private final long bytesWanted;
        private final int candidatesWanted;

        /// Each candidate has the ballot of the version that was examined.
        private final VictimSearch<Ballot> candidates;

        private int pageRows;
        private int lapEnds;

        private Search(Database database, long bytesWanted, int candidatesWanted, VictimSearch<Ballot> candidates) {
            this.database = database;
            this.candidates = candidates;
            this.bytesWanted = bytesWanted;
            this.candidatesWanted = candidatesWanted;
            this.pageRows = Math.max(CANDIDATES_MIN, candidatesWanted);
        }
    }

    private final ReplicaContext context;
    private final Acceptor acceptor;
    private final Proposer proposer;
    private final RegisterSizes sizes;
    private final PageReader pages;
    private final Eviction eviction;
    private final RandomGenerator random;
    private final Map<Integer, Database> databases = new TreeMap<>();

    /// The database of the last step. The databases take turns.
    private int lastDatabase;

    private @Nullable Search search;
    private int pendingRounds;
    private boolean mayStart;

    Evictor(
            ReplicaContext context,
            Acceptor acceptor,
            Proposer proposer,
            RegisterSizes sizes,
            PageReader pages,
            RandomGenerator random) {
        this.context = context;
        this.acceptor = acceptor;
        this.proposer = proposer;
        this.sizes = sizes;
        this.pages = pages;
        this.eviction = new Eviction(context.safeguards);
        this.random = random;
    }

    /// Returns the bit mask of the databases that exceed a limit.
    int exceededDatabases() {
        int exceeded = 0;
        for (int rest = sizes.counted(); rest != 0; rest &= rest - 1) {
            int number = Integer.numberOfTrailingZeros(rest);
            exceeded |= sizes.capacity().excessShare(number) > 0 ? 1 << number : 0;
        }
        return exceeded;
    }

    /// Returns the bit mask of the databases from which this replica should evict, and may find a key.
    int evictingDatabases() {
        int evicting = 0;
        for (int rest = exceededDatabases(); rest != 0; rest &= rest - 1) {
            int number = Integer.numberOfTrailingZeros(rest);
            evicting |= sizes.evictableKeys(number) > 0 || sizes.isScanning() || needsSample(number) ? 1 << number : 0;
        }
        return evicting != 0 && isResponsible() ? evicting : 0;
    }

    private boolean needsSample(int database) {
        return sizes.capacity().needsSample(sizes.partition(), database);
    }

    private boolean isResponsible() {
        return acceptor.isVoter() && context.isPreferredProposer();
    }

    boolean needsTicks() {
        return search != null || evictingDatabases() != 0;
    }

    /// Allows the next step. Starting one in every batch would make the steps very small.
    void tick() {
        mayStart = sizes.counted() != 0;
    }

    void endBatch() {
        if (mayStart && search == null && pendingRounds == 0) {
            mayStart = false;
            search = isResponsible() ? nextSearch() : null;
        }
        Search current = search;
        if (current != null) {
            Database database = current.database;
            pages.tryRead(
                    new WantedRows(database.position, current.pageRows, 1 << database.number),
                    page -> examine(current, page));
        }
    }

    private @Nullable Search nextSearch() {
        for (int turn = 1; turn <= Key.DATABASES; turn++) {
            int number = (lastDatabase + turn) % Key.DATABASES;
            Search due = (sizes.counted() >>> number & 1) == 0 ? null : searchIfDue(number);
            if (due != null) {
                lastDatabase = number;
                return due;
            }
        }
        return null;
    }

    private @Nullable Search searchIfDue(int number) {
        long evictableKeys = sizes.evictableKeys(number);
        double share = evictableKeys == 0 ? 0 : sizes.capacity().excessShare(number);
        boolean needsSample = needsSample(number);
        if (share == 0 && !needsSample && !databases.containsKey(number)) {
            return null;
        }
        long nanos = context.step.now().nanos();
        Database database = databases.computeIfAbsent(number, _ -> new Database(number, random, nanos));
        Usage usage = sizes.usage(number);
        boolean owesShare = share > 0 && sizes.capacity().mayHaveVictims(sizes.partition(), number);
        long bytes = database.pace.bytesDue(owesShare ? share : 0, usage, nanos);
        if (bytes == 0 && !needsSample) {
            return null;
        }

        int candidates = Math.clamp(
                VictimSearch.keysIn(bytes, usage) * Victims.CANDIDATES_PER_VICTIM,
                needsSample ? Victims.SAMPLE_CANDIDATES : CANDIDATES_MIN,
                CANDIDATES_MAX);
        return new Search(
                database,
                bytes,
                (int) Math.min(candidates, evictableKeys),
                VictimSearch.inPartition(sizes.capacity(), number, sizes.partition()));
    }

    private void examine(Search current, List<PaxosMessage.Listed> page) {
        NamespaceCapacity capacity = sizes.capacity();
        Database database = current.database;
        for (PaxosMessage.Listed listed : page) {
            Key key = listed.key();
            Proposal proposal = listed.proposal();
            Item item = Register.itemOfKey(proposal);
            if (item != null && eviction.allows(key, item, capacity.evictable(database.number))) {
                current.candidates.add(new Found<>(
                        proposal.ballot(),
                        sizes.partition(),
                        key,
                        RegisterSizes.sizeOf(key, item, proposal),
                        proposal.ballot().round()));
            }
        }
        database.position = page.isEmpty() ? null : page.getLast().key();
        current.lapEnds += page.isEmpty() ? 1 : 0;
        // The pages grow if candidates are rare, as between the empty registers that wait for their purge.
        current.pageRows = Math.min(CANDIDATES_MAX, 2 * current.pageRows);
        if (!isResponsible() || capacity.excessShare(database.number) == 0) {
            search = null;
        } else if (current.candidates.hasEnough(current.candidatesWanted) || current.lapEnds > 1) {
            search = null;
            current.candidates
                    .choose(current.bytesWanted, capacity.cutoff(database.number))
                    .forEach(victim -> evict(database, victim));
        }
    }

    private void evict(Database database, Found<Ballot> victim) {
        pendingRounds++;
        proposer.evict(victim.key(), victim.subject(), isEvicted -> {
            pendingRounds--;
            if (isEvicted) {
                mayStart = true;
                database.pace.recordEvicted(victim.bytes());
                sizes.capacity().recordEvictions(database.number, 1);
            }
        });
    }
}
