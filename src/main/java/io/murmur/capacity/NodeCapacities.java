package io.murmur.capacity;

import io.murmur.capacity.SizeFigures.Counters;
import io.murmur.machine.Key;
import io.murmur.machine.LookupTable;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The [Capacities] of one node. Any thread may call the methods of that interface, and of the namespaces that it
/// returns. One thread at a time may call [#configure], and one thread at a time the other methods.
public final class NodeCapacities implements Capacities {

    /// The interval of ticks while a namespace with a limit is in use. A read reaches the replicas within this time.
    public static final long BUSY_TICK_MILLIS = 50;

    private static final String OUT_OF_MEMORY = NamespaceCapacity.UNLIMITED.describeRefusal(0);

    private record Entry(
            Limits.OfNamespace settings, NamespaceAccounts accounts, SizeExchange exchange, ReadCrossing crossing) {}

    /// The namespaces and limits in effect. Never changed once it is published.
    ///
    /// @param entries the namespaces, in the order of `limits`
    private record Layout(
            Limits limits,
            List<Entry> entries,
            LookupTable<String, Entry> byName,
            List<Quota> quotas,
            boolean tracksUses) {}

    private final long boot;
    private final int partitionCount;
    private final long useEntriesMax;
    private final LongSupplier clockMillis;
    private final PullLag pullLag = new PullLag();
    private volatile boolean comparesAges;
    private volatile Layout layout = new Layout(
            new Limits(List.of(), List.of(), _ -> 0, _ -> 0), List.of(), new LookupTable<>(), List.of(), false);

    /// @param boot identifies this process of the node
    /// @param partitionCount the number of partitions in the cluster
    /// @param useBytesMax the memory to which the tables of uses may grow
    /// @param clockMillis a monotonic clock that is never negative, which any thread may read
    public NodeCapacities(long boot, int partitionCount, long useBytesMax, LongSupplier clockMillis, Limits limits) {
        this.boot = boot;
        this.partitionCount = partitionCount;
        this.useEntriesMax = useBytesMax / Long.BYTES;
        this.clockMillis = clockMillis;
        configure(limits);
    }

    /// Applies the namespaces and limits of an epoch.
    public void configure(Limits limits) {
        Layout old = layout;
        if (limits.namespaces().equals(old.limits().namespaces())
                && limits.databases().equals(old.limits().databases())) {
            layout = new Layout(limits, old.entries(), old.byName(), old.quotas(), old.tracksUses());
            return;
        }
        List<Entry> entries = limits.namespaces().stream().map(this::entryFor).toList();
        LookupTable<String, Entry> byName = new LookupTable<>();
        entries.forEach(entry -> byName.put(entry.settings().name(), entry));
        List<Quota> quotas = new ArrayList<>();
        List<@Nullable Quota> databaseQuotas = new ArrayList<>();
        for (int database = 0; database < Key.DATABASES; database++) {
            databaseQuotas.add(quotaOfDatabase(database, limits.databases().get(database), entries, quotas));
        }
        boolean tracksUses = false;
        for (Entry entry : entries) {
            SizeLimit limit = entry.settings().limit();
            Quota quota = quotaOfNamespace(entry, quotas);
            List<Policy> policies = IntStream.range(0, Key.DATABASES)
                    .mapToObj(database -> new Policy(
                            quota,
                            limit.evictable(),
                            databaseQuotas.get(database),
                            limits.databases().get(database).evictableIn(limit)))
                    .toList();
            entry.accounts().setPolicies(policies);
            tracksUses |= policies.stream().anyMatch(Policy::mayEvict);
        }
        layout = new Layout(limits, entries, byName, quotas, tracksUses);
    }

    private Entry entryFor(Limits.OfNamespace settings) {
        Entry known = layout.byName().get(settings.name());
        if (known != null && known.settings().generation() == settings.generation()) {
            return new Entry(settings, known.accounts(), known.exchange(), known.crossing());
        }
        NamespaceAccounts accounts =
                new NamespaceAccounts(partitionCount, this::partitionOf, clockMillis, () -> comparesAges);
        return new Entry(
                settings,
                accounts,
                new SizeExchange(settings.name(), boot, accounts, clockMillis.getAsLong()),
                new ReadCrossing(settings.name(), accounts));
    }

    private static @Nullable Quota quotaOfNamespace(Entry entry, List<Quota> quotas) {
        SizeLimit limit = entry.settings().limit();
        List<Quota.Member> members = IntStream.range(0, Key.DATABASES)
                .mapToObj(database -> new Quota.Member(entry.accounts().account(database), limit.evictable()))
                .toList();
        return addQuota("namespace " + entry.settings().name(), limit, members, quotas);
    }

    private static @Nullable Quota quotaOfDatabase(
            int database, SizeLimit limit, List<Entry> entries, List<Quota> quotas) {
        List<Quota.Member> members = entries.stream()
                .map(entry -> new Quota.Member(
                        entry.accounts().account(database),
                        limit.evictableIn(entry.settings().limit())))
                .toList();
        return addQuota("database " + database, limit, members, quotas);
    }

    /// Adds the quota for a limit to `quotas` and returns it, or returns null if the limit is not set.
    private static @Nullable Quota addQuota(
            String subject, SizeLimit limit, List<Quota.Member> members, List<Quota> quotas) {
        if (!limit.isSet()) {
            return null;
        }
        String refusal = OUT_OF_MEMORY + " The " + subject + " has reached its size-max of " + limit.bytesMax()
                + " bytes" + (limit.evictable() == Evictable.NONE ? "" : ", and no key can be evicted")
                + (limit.evictable() == Evictable.EXPIRING ? ". It evicts only keys with an expiry time" : "")
                + ". Delete keys, or raise the limit with murmur plan";
        quotas.add(new Quota(limit.bytesMax(), refusal, members));
        return quotas.getLast();
    }

    @Override
    public NamespaceCapacity of(String namespace) {
        Entry entry = layout.byName().get(namespace);
        return entry == null ? NamespaceCapacity.UNLIMITED : entry.accounts();
    }

    @Override
    public boolean tracksUses() {
        return layout.tracksUses();
    }

    @Override
    public void recordRead(Key key) {
        entryOf(key).accounts().recordRead(key);
    }

    @Override
    public @Nullable IdleTime idleTime(Key key) {
        return entryOf(key).accounts().idleTime(key);
    }

    /// Returns the other nodes that report a replica of a key.
    List<NodeId> holdersOf(Key key) {
        return entryOf(key).exchange().holdersOf(partitionOf(key));
    }

    @Override
    public PullLag pullLag() {
        return pullLag;
    }

    private Entry entryOf(Key key) {
        Layout current = layout;
        return current.entries().get(current.limits().indexOf().applyAsInt(key));
    }

    private int partitionOf(Key key) {
        return layout.limits().partitionOf().applyAsInt(key);
    }

    @Override
    public List<SizeFigures> figures() {
        List<SizeFigures> figures = new ArrayList<>();
        for (Entry entry : layout.entries()) {
            for (int database = 0; database < Key.DATABASES; database++) {
                Account account = entry.accounts().account(database);
                Usage usage = account.usage();
                Counters own = account.ownCounters();
                Counters cluster = own.plus(account.remote().counters());
                if (!usage.equals(Usage.NONE) || !cluster.equals(Counters.NONE)) {
                    figures.add(new SizeFigures(entry.settings().name(), database, usage, own, cluster));
                }
            }
        }
        return Collections.unmodifiableList(figures);
    }

    /// Takes the sizes of another node. Those of a namespace that this node does not know yet are dropped.
    public void receive(NodeId from, CapacityMessage.Sizes sizes) {
        Entry entry = layout.byName().get(sizes.namespace());
        if (entry != null) {
            entry.exchange().receive(from, sizes);
        }
    }

    /// Records the reads of another node's clients.
    public void receive(CapacityMessage.Reads reads) {
        Entry entry = layout.byName().get(reads.namespace());
        if (entry != null) {
            entry.accounts().uses().receive(reads);
        }
    }

    /// Takes reads for the linked regions, or records those of a linked region and sends them to the other replicas.
    public void receive(LinkedReads message, BiConsumer<NodeId, CapacityMessage> send) {
        Entry entry = layout.byName().get(message.namespace());
        if (entry == null) {
            return;
        }
        long nowMillis = clockMillis.getAsLong();
        List<Long> reads = message.reads().stream()
                .filter(read -> UnsentReads.partitionOf(read) < partitionCount)
                .toList();
        if (message.hasCrossed()) {
            reads.forEach(read -> entry.accounts().uses().receive(UnsentReads.useOf(read), nowMillis));
            entry.exchange().sendReads(toPeers -> reads.forEach(toPeers::accept), send);
        } else {
            reads.forEach(read -> entry.crossing().addAsGateway(read, nowMillis));
        }
    }

    /// Takes the ages of the keys for which another node evicts.
    public void receive(NodeId from, CapacityMessage.Ages ages) {
        Entry entry = layout.byName().get(ages.namespace());
        if (entry != null) {
            entry.accounts().account(ages.database()).ages().receive(from, ages, clockMillis.getAsLong());
        }
    }

    /// Sets whether all nodes exchange the ages of their keys. Until then, the cutoff is [Cutoff#NONE].
    public void setComparesAges(boolean comparesAges) {
        this.comparesAges = comparesAges;
    }

    /// Sends the messages that are due, and updates the estimates and the tables of uses.
    ///
    /// @param reachable the other nodes that are reachable
    /// @return the milliseconds until the next tick
    public long tick(
            List<NodeId> reachable,
            Gateways gateways,
            BiConsumer<NodeId, CapacityMessage> send,
            BiConsumer<NodeId, LinkedReads> sendLinked) {
        Layout current = layout;
        long nowMillis = clockMillis.getAsLong();
        boolean isBusy = false;
        for (Entry entry : current.entries()) {
            // The keys of other protocols stay in their region.
            boolean isShared = entry.settings().generation() == Limits.OfNamespace.LEADERLESS;
            ReadCrossing crossing = entry.crossing();
            crossing.update(isShared ? gateways : Gateways.NONE, nowMillis);
            isBusy |= entry.exchange().tick(reachable, send, read -> crossing.addOwn(read, nowMillis), nowMillis);
            isBusy |= crossing.flush(sendLinked);
            for (int rest = entry.accounts().limitedDatabases(); rest != 0; rest &= rest - 1) {
                int database = Integer.numberOfTrailingZeros(rest);
                AgeExchange ages = entry.accounts().account(database).ages();
                ages.tick(entry.settings().name(), database, reachable, send, nowMillis);
                // Writes that wait for a new cutoff change no size.
                isBusy |= entry.accounts().room(database) == Room.EVICTION_BEHIND;
            }
        }
        current.quotas().forEach(quota -> quota.tick(nowMillis));
        if (current.tracksUses()) {
            fitUseTables(current.entries());
        }
        if (isBusy) {
            return BUSY_TICK_MILLIS;
        }
        return current.quotas().isEmpty()
                ? SizeExchange.UNLIMITED_INTERVAL_MILLIS
                : SizeExchange.LIMITED_INTERVAL_MILLIS;
    }

    /// Lets each table of uses follow the number of its keys. If the memory does not suffice for all, the largest
    /// tables are halved. Tables of the minimum size do not count, because most databases are empty.
    private void fitUseTables(List<Entry> entries) {
        int[] wanted = new int[entries.size() * Key.DATABASES];
        long total = 0;
        for (int index = 0; index < wanted.length; index++) {
            NamespaceAccounts accounts = entries.get(index / Key.DATABASES).accounts();
            int database = index % Key.DATABASES;
            wanted[index] = accounts.uses()
                    .entriesWanted(database, accounts.account(database).ownKeys());
            total += wanted[index] > UseTable.ENTRIES_MIN ? wanted[index] : 0;
        }
        while (total > useEntriesMax) {
            int largest = 0;
            for (int index = 1; index < wanted.length; index++) {
                largest = wanted[index] > wanted[largest] ? index : largest;
            }
            total -= wanted[largest];
            wanted[largest] /= 2;
            total += wanted[largest] > UseTable.ENTRIES_MIN ? wanted[largest] : 0;
        }
        for (int index = 0; index < wanted.length; index++) {
            entries.get(index / Key.DATABASES).accounts().uses().fit(index % Key.DATABASES, wanted[index]);
        }
    }
}
