package io.murmur.capacity;

import io.murmur.bytes.BytesWriter;
import io.murmur.capacity.CapacityMessage.OfDatabase;
import io.murmur.capacity.CapacityMessage.Reads;
import io.murmur.capacity.CapacityMessage.Sizes;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

/// Exchanges the sizes, counters and reads of one namespace with the other nodes. Not thread-safe.
///
/// A node sends its sizes only if they have changed, if another node may lack them, or to repair a lost message. It
/// keeps the sizes of another node for as long as that node is reachable.
final class SizeExchange {

    /// How often a namespace without a limit is examined. Its figures are only displayed.
    static final long UNLIMITED_INTERVAL_MILLIS = 1_000;
    /// How often small changes of a namespace with a limit are sent.
    static final long LIMITED_INTERVAL_MILLIS = 250;
    /// Unchanged sizes are sent again after this number of intervals.
    private static final int REPEAT_INTERVALS = 8;

    /// The first repeat goes to all nodes. Later ones go to this many in turn, so that the idle cost stays level.
    private static final int LATER_REPEAT_RECIPIENTS = 4;

    /// Sizes with this sequence number ask for the receiver's. It may not have noticed that the sender had lost it.
    private static final long REQUEST_SEQUENCE = 0;
    /// With a limit, a change by this fraction of the size is sent at the next tick.
    private static final double LARGE_CHANGE = 0.01;

    private final String name;
    private final long boot;
    private final NamespaceAccounts namespace;
    private final List<SizeEstimate> estimates;
    private final Map<NodeId, PeerSizes> peers = new TreeMap<>();
    private final long[] sentBytes = new long[Key.DATABASES];

    private Sizes sent;
    private List<NodeId> recipients = List.of();
    private boolean mustResend = true;
    private boolean hasNews;
    private long examinedMillis;
    private long sentMillis;
    private long repeats;

    SizeExchange(String name, long boot, NamespaceAccounts namespace, long nowMillis) {
        this.name = name;
        this.boot = boot;
        this.namespace = namespace;
        this.estimates = IntStream.range(0, Key.DATABASES)
                .mapToObj(database -> new SizeEstimate(namespace, database))
                .toList();
        this.sent = new Sizes(name, boot, 0, List.of(), List.of());
        this.examinedMillis = nowMillis;
    }

    void receive(NodeId from, Sizes sizes) {
        mustResend |= sizes.sequence() == REQUEST_SEQUENCE;
        PeerSizes known = peers.get(from);
        if (known == null || known.message().boot() != sizes.boot()) {
            // A node that has just started, or has just learned of the namespace, lacks this node's sizes.
            mustResend = true;
            hasNews = true;
        } else if (sizes.sequence() > known.message().sequence()) {
            hasNews |= !hasSameContent(sizes, known.message());
        } else {
            return;
        }
        peers.put(from, new PeerSizes(sizes, namespace.partitionCount()));
    }

    /// Sends what is due, and updates the estimates.
    ///
    /// @param reachable the other nodes that are reachable
    /// @param onRead also gets each read of this node's clients
    /// @return whether the namespace has a limit and is in use, so that the next tick should come soon
    boolean tick(
            List<NodeId> reachable, BiConsumer<NodeId, CapacityMessage> send, LongConsumer onRead, long nowMillis) {
        peers.keySet().retainAll(reachable);
        mustResend |= !recipients.containsAll(reachable);
        recipients = reachable;
        boolean isLimited = namespace.limitedDatabases() != 0;
        long intervalMillis = isLimited ? LIMITED_INTERVAL_MILLIS : UNLIMITED_INTERVAL_MILLIS;
        boolean hasReads = sendReads(toPeers -> namespace.uses().drainReads(toPeers.andThen(onRead)), send);
        boolean isBusy = hasReads || hasNews || hasChanged(0);
        boolean isDue =
                mustResend || nowMillis - examinedMillis >= intervalMillis || (isLimited && hasChanged(LARGE_CHANGE));
        if (isDue) {
            sendSizes(nowMillis - sentMillis >= REPEAT_INTERVALS * intervalMillis, send, nowMillis);
        }
        if (isDue || (isLimited && hasNews)) {
            hasNews = false;
            List<PeerSizes> known = List.copyOf(peers.values());
            estimates.forEach(estimate -> estimate.update(known, nowMillis));
        }
        return isLimited && isBusy;
    }

    /// Returns whether the size of a database differs by more than a fraction from the size that was last sent.
    private boolean hasChanged(double fraction) {
        for (int database = 0; database < Key.DATABASES; database++) {
            long bytes = namespace.account(database).ownBytes();
            if (Math.abs(bytes - sentBytes[database]) > bytes * fraction) {
                return true;
            }
        }
        return false;
    }

    private void sendSizes(boolean isRepeatDue, BiConsumer<NodeId, CapacityMessage> send, long nowMillis) {
        examinedMillis = nowMillis;
        List<Integer> partitions = IntStream.range(0, namespace.partitionCount())
                .filter(namespace::holds)
                .boxed()
                .toList();
        List<OfDatabase> databases = new ArrayList<>();
        for (int database = 0; database < Key.DATABASES; database++) {
            Account account = namespace.account(database);
            sentBytes[database] = account.ownBytes();
            if (!account.isUnused()) {
                List<Usage> usages = partitions.stream().map(account::ownUsage).toList();
                databases.add(new OfDatabase(database, account.ownCounters(), account.ownEmptySearches(), usages));
            }
        }
        // The time keeps the sequence rising when a change of the protocol replaces this object.
        Sizes sizes = new Sizes(name, boot, Math.max(sent.sequence() + 1, nowMillis), partitions, databases);
        boolean isNews = mustResend || !hasSameContent(sizes, sent);
        if (isNews || isRepeatDue) {
            repeats = isNews ? 0 : repeats + 1;
            int count = repeats <= 1 ? recipients.size() : Math.min(recipients.size(), LATER_REPEAT_RECIPIENTS);
            for (int i = 0; i < count; i++) {
                send.accept(recipients.get(Math.floorMod(repeats * count + i, recipients.size())), sizes);
            }
            if (recipients.size() > LATER_REPEAT_RECIPIENTS) {
                Sizes request = new Sizes(name, boot, REQUEST_SEQUENCE, partitions, databases);
                recipients.stream()
                        .filter(node -> !peers.containsKey(node))
                        .forEach(node -> send.accept(node, request));
            }
            sent = sizes;
            sentMillis = nowMillis;
            mustResend = false;
        }
    }

    private static boolean hasSameContent(Sizes first, Sizes second) {
        return first.partitions().equals(second.partitions())
                && first.databases().equals(second.databases());
    }

    /// Sends each read to the nodes that report its partition, and returns whether there were reads.
    boolean sendReads(Consumer<LongConsumer> forEachRead, BiConsumer<NodeId, CapacityMessage> send) {
        record Batch(NodeId to, PeerSizes sizes, BytesWriter uses) {}
        List<Batch> batches = new ArrayList<>();
        peers.forEach((node, sizes) -> batches.add(new Batch(node, sizes, new BytesWriter(Reads.USE_BYTES))));
        forEachRead.accept(read -> {
            for (Batch batch : batches) {
                if (batch.sizes().holds(UnsentReads.partitionOf(read))) {
                    Reads.writeUse(UnsentReads.useOf(read), batch.uses());
                }
            }
        });
        batches.removeIf(batch -> batch.uses().size() == 0);
        batches.forEach(batch -> send.accept(
                batch.to(), new Reads(name, Value.ofOwned(batch.uses().toByteArray()))));
        return !batches.isEmpty();
    }

    /// Returns the other nodes that report a partition.
    List<NodeId> holdersOf(int partition) {
        return peers.entrySet().stream()
                .filter(peer -> peer.getValue().holds(partition))
                .map(Map.Entry::getKey)
                .toList();
    }
}
