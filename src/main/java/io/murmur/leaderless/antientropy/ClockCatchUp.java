package io.murmur.leaderless.antientropy;

import io.murmur.leaderless.antientropy.message.KeyedObject;
import io.murmur.leaderless.antientropy.message.ReplicaClock;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Budget;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Safeguard;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The phase of an exchange that uses partition clocks to fetch the events that the peer has applied and this node
/// has not.
///
/// Steps:
/// 1. Wait for writes that are still in flight.
/// 2. Read this node's clocks. They are read again periodically, because client writes keep arriving.
/// 3. Request a page of the events that the peer has beyond these clocks. The page is enlarged for large objects
///    that keep changing ([HotObjects]).
/// 4. Store the page while the next page is requested. If the node is busy with clients, pause after each page
///    ([Budget]).
/// 5. When no partition is left, wait until all pages are stored.
///
/// Under heavy writes, clients may add events faster than this phase fetches them. If a [KeySweep] can follow, this
/// phase therefore measures its [Lag]. It leaves a partition to the sweep if the lag does not shrink fast enough.
///
/// Once all pages of a partition are stored, this node *adopts* the requested dots: it adds them to its clock. This
/// is safe for the following reason. Each dot was either live at the peer, and is now stored here, or it was
/// superseded by another event in the peer's clock. The last page of a partition covers the peer's whole clock at one
/// moment, so the superseding event was also requested or already known. Every such chain ends in an event that is
/// stored here.
public final class ClockCatchUp implements ExchangePhase {

    private static final long REFRESH_MILLIS = 2_000;
    private static final int FEW_SIBLINGS_MAX = 16;

    private enum Phase {
        /// Waiting for writes that are still in flight.
        SETTLING,
        /// Reading this node's clocks.
        ASKING_SELF,
        /// Reading the peer's clock, for the [Lag].
        MEASURING,
        WAITING_FOR_BUDGET,
        FETCHING,
        /// A page has arrived, and waits until the previous page is stored.
        HOLDING,
        STORING,
        /// All pages have arrived. The last objects and adoptions are being stored.
        ENDING,
        DONE
    }

    private final Context context;
    private final List<Integer> partitions;
    private final @Nullable PartitionClock copied;
    private final boolean maySweep;
    private final @Nullable Spooler spooler;
    private final PartitionClock fetched = new PartitionClock();
    private final TreeMap<Integer, PartitionProgress> remaining = new TreeMap<>();
    private final Adoptions adoptions;
    private final TreeMap<Integer, KeySweep.Outrun> outrun = new TreeMap<>();
    private final TreeMap<Integer, FetchedObjects.ReplicaEpochs> replicaEpochs = new TreeMap<>();
    private final List<Integer> caughtUp = new ArrayList<>();
    private final List<Integer> inSync = new ArrayList<>();
    private final List<Integer> differentDespiteClocks = new ArrayList<>();
    private final List<Integer> unexplained = new ArrayList<>();
    private final HotObjects hotObjects = new HotObjects();
    private Phase phase = Phase.SETTLING;
    /// The partition whose lag is being measured.
    private int measured;
    /// A received page that waits until the previous page is stored.
    private SyncReply.@Nullable MissingSent pendingPage;
    /// The time at which this node's clocks are read again.
    private long nextClockReadNanos;

    /// The progress of one partition in which events may be missing.
    private static final class PartitionProgress {
        private ReplicaClock localClock;
        private final PartitionClock firstClock;

        /// Whether `known` includes the events that the local replica has applied since `firstClock` was read. This
        /// matters only on a joining node, which otherwise ignores its own clock. The older dots in that clock
        /// may belong to rows that the node has handed off.
        private boolean trustsArrivals;

        /// The dots that the peer need not send: those that this node has, and those in `looked`.
        private PartitionClock known = new PartitionClock();
        /// The dots that the peer has looked up so far. It has sent the objects of those that are still live.
        private final PartitionClock looked = new PartitionClock();
        /// Dots that the merged objects add to the clock anyway.
        private final PartitionClock merged = new PartitionClock();

        private final @Nullable PartitionClock copied;

        private final Lag lag;

        PartitionProgress(ReplicaClock localClock, @Nullable PartitionClock copied, Lag lag) {
            this.lag = lag;
            this.copied = copied;
            this.localClock = localClock;
            this.firstClock = localClock.clock();
            refresh(localClock);
        }

        void refresh(ReplicaClock latestClock) {
            localClock = latestClock;
            known = (copied == null ? latestClock.clock() : copied).copy();
            known.addAll(looked);
            if (trustsArrivals) {
                known.addAll(latestClock.clock().minus(firstClock));
            }
        }

        ReplicaClock toRequestClock() {
            // The peer ignores the Merkle root and the purge epoch of a request, so both are 0.
            return new ReplicaClock(localClock.partition(), localClock.epoch(), 0, 0, known.copy());
        }
    }

    /// @param context the context of the exchange, which names the peer
    public ClockCatchUp(Context context, List<Integer> partitions) {
        this(context, partitions, null, false);
    }

    /// @param copied the events that need not be fetched, or null to use this node's clock instead. Allowed only
    ///     with a single partition. The fetched events are added to it once all of them are stored
    /// @param maySweep whether the caller runs a [KeySweep] for the partitions that were [#outrun]
    ClockCatchUp(Context context, List<Integer> partitions, @Nullable PartitionClock copied, boolean maySweep) {
        this.copied = copied;
        this.maySweep = maySweep && context.settings().sweep().showsKeys();
        this.adoptions = new Adoptions(context.stores());
        this.spooler = context.spooler();
        this.context = context;
        this.partitions = List.copyOf(partitions);
    }

    @Override
    public void begin(Now now, Outputs<ExchangeNotice> out) {
        nextClockReadNanos = now.nanosAfterMillis(context.settings().settleMillis());
    }

    @Override
    public void onReply(SyncReply reply, Now now, Outputs<ExchangeNotice> out) {
        if (phase == Phase.ASKING_SELF && reply instanceof SyncReply.ClocksShown(_, var clocks)) {
            nextClockReadNanos = now.nanosAfterMillis(REFRESH_MILLIS);
            clocks.forEach(clock -> updateLocalClock(clock, now));
            fetchNext(now, out);
        } else if (phase == Phase.MEASURING && reply instanceof SyncReply.ClocksShown(_, var clocks)) {
            onLagMeasured(measured, clocks);
            fetchNext(now, out);
        } else if (phase == Phase.FETCHING && reply instanceof SyncReply.MissingSent page) {
            pendingPage = page;
            phase = Phase.HOLDING;
            advance(now, out);
        } else {
            context.requests().failOnUnexpectedReply(reply);
        }
    }

    private void onLagMeasured(int partition, List<ReplicaClock> peerClocks) {
        PartitionProgress progress = Objects.requireNonNull(remaining.get(partition));
        if (peerClocks.isEmpty() || peerClocks.getFirst().epoch() != progress.localClock.epoch()) {
            finish(partition);
            return;
        }
        ReplicaClock peer = peerClocks.getFirst();
        progress.lag.onMeasured(peer.clock().minus(progress.known).size());
        if (progress.lag.isOutrun()) {
            unexplained.add(partition);
            outrun.put(
                    partition,
                    new KeySweep.Outrun(peer, progress.known, peer.clock().minus(progress.localClock.clock())));
            finish(partition);
        }
    }

    private void finish(int partition) {
        remaining.remove(partition);
        hotObjects.clear();
    }

    @Override
    public void advance(Now now, Outputs<ExchangeNotice> out) {
        switch (phase) {
            case SETTLING -> {
                if (now.hasReached(nextClockReadNanos)) {
                    requestLocalClocks(partitions, now, out);
                }
            }
            case WAITING_FOR_BUDGET -> fetchNext(now, out);
            case HOLDING -> {
                if (pendingPage != null && adoptions.drain(now, out)) {
                    store(pendingPage, now, out);
                }
            }
            case STORING -> {
                if (context.stores().isDone()) {
                    context.budget().end(now);
                    fetchNext(now, out);
                }
            }
            case ENDING -> {
                if (adoptions.drain(now, out) && context.stores().isDone()) {
                    phase = Phase.DONE;
                    if (copied != null && !caughtUp().isEmpty()) {
                        copied.addAll(fetched);
                    }
                }
            }
            case ASKING_SELF, MEASURING, FETCHING, DONE -> {}
        }
    }

    /// Gives up the unfinished partitions. The others still get their adoptions, which need only this node.
    void stopFetching() {
        context.requests().cancel();
        remaining.clear();
        pendingPage = null;
        phase = Phase.ENDING;
    }

    private void requestLocalClocks(List<Integer> partitionsToRead, Now now, Outputs<ExchangeNotice> out) {
        phase = Phase.ASKING_SELF;
        var request = new SyncRequest.ShowClocks(context.requests().nextCorrelation(), partitionsToRead);
        context.requests().send(context.self(), request, now, out);
    }

    private void updateLocalClock(ReplicaClock clock, Now now) {
        replicaEpochs.put(clock.partition(), FetchedObjects.ReplicaEpochs.of(clock));
        PartitionProgress progress = remaining.get(clock.partition());
        if (progress == null) {
            var lag = new Lag(context.settings().sweep().pagesPerMeasurement());
            var begun = new PartitionProgress(clock, copied, lag);
            remaining.put(clock.partition(), begun);
            if (spooler != null) {
                begun.looked.addAll(spooler.resume(clock.partition(), now));
                begun.known.addAll(begun.looked);
            }
        } else {
            progress.refresh(clock);
        }
    }

    private OptionalInt partitionToMeasure() {
        return remaining.entrySet().stream()
                .filter(entry -> maySweep && entry.getValue().lag.isMeasurementDue())
                .mapToInt(Map.Entry::getKey)
                .findFirst();
    }

    private void fetchNext(Now now, Outputs<ExchangeNotice> out) {
        OptionalInt toMeasure = partitionToMeasure();
        if (remaining.isEmpty()) {
            phase = Phase.ENDING;
            advance(now, out);
        } else if (!context.budget().mayProceed(now)) {
            phase = Phase.WAITING_FOR_BUDGET;
        } else if (now.hasReached(nextClockReadNanos)) {
            requestLocalClocks(List.copyOf(remaining.keySet()), now, out);
        } else if (toMeasure.isPresent()) {
            measured = toMeasure.getAsInt();
            phase = Phase.MEASURING;
            var request = new SyncRequest.ShowClocks(context.requests().nextCorrelation(), List.of(measured));
            context.requests().send(context.peer(), request, now, out);
        } else {
            phase = Phase.FETCHING;
            List<ReplicaClock> known = remaining.values().stream()
                    .map(PartitionProgress::toRequestClock)
                    .toList();
            int bytes = context.budget().begin(context.settings().pageBytes(), now)
                    + (int) Math.min(hotObjects.extraBytes(), context.settings().hotBytesMax());
            var request = new SyncRequest.SendMissing(context.requests().nextCorrelation(), known, bytes);
            context.requests().send(context.peer(), request, now, out);
        }
    }

    private void store(SyncReply.MissingSent page, Now now, Outputs<ExchangeNotice> out) {
        pendingPage = null;
        long bytes = 0;
        for (List<KeyedObject> group : groupByOwner(page.objects())) {
            KeyedObject fetched = group.getFirst();
            PartitionProgress progress = remaining.get(fetched.partition());
            if (progress == null) {
                context.requests().fail("the peer sent an object that was not asked for");
                return;
            }
            // A head that has rows after it is never left out. If it is absent, it was purged before these rows.
            if (group.size() == 1 && !fetched.object().isKnown()) {
                // The object did not fit into the page, and was not fetched in pieces either.
                context.stores().markIncomplete(fetched.partition());
                continue;
            }
            bytes += group.stream()
                    .mapToLong(keyed -> keyed.object().encodedBytes())
                    .sum();
            hotObjects.onFetched(fetched.key(), fetched.object());
            if (hotObjects.hasRows()) {
                // Clients can change more than a page of rows between two requests. Their writes also reach this
                // node directly, so read the local clock again to avoid fetching them.
                progress.trustsArrivals = true;
                nextClockReadNanos = now.nanos();
            }
            if (spooler == null || !spooler.takes(group, context.stores(), now)) {
                VersionVector reached = group.size() > 1 ? reachedWith(page, progress) : VersionVector.EMPTY;
                context.stores().merge(group, reached, FetchedObjects.ReplicaEpochs.of(progress.localClock), now, out);
            }
            recordSiblings(progress, group);
        }
        context.budget().spend(bytes);
        if (!page.objects().isEmpty()) {
            out.publish(
                    new ExchangeNotice.Fetched(context.peer(), page.objects().size(), bytes, true));
        }
        page.replicas().forEach(looked -> recordLookup(looked, now, out));
        // The peer is in another epoch of the partition map, or is no longer a replica.
        if (page.replicas().isEmpty()) {
            remaining.clear();
        }
        if (!context.settings().safeguards().has(Safeguard.ADOPT_WHEN_STORED)) {
            adoptions.sendNext(now, out);
        }
        // On an idle node, request the next page while this one is being stored.
        if (context.budget().hasNoClients()) {
            fetchNext(now, out);
        } else {
            phase = Phase.STORING;
            advance(now, out);
        }
    }

    /// Returns the events that the clock will cover after the adoption, or an empty vector unless this page
    /// completes the partition. With these events, a large collection can show its new rows without waiting for the
    /// adoption.
    private VersionVector reachedWith(SyncReply.MissingSent page, PartitionProgress progress) {
        int partition = progress.localClock.partition();
        for (SyncReply.Looked looked : page.replicas()) {
            if (looked.partition() == partition
                    && looked.complete()
                    && copied == null
                    && !context.stores().isIncomplete(partition)) {
                PartitionClock reached = progress.known.copy();
                reached.addAll(looked.dots());
                return reached.withoutGaps();
            }
        }
        return VersionVector.EMPTY;
    }

    /// Splits the objects into groups. The head of a large collection and the rows that follow it form one group.
    /// Every other object is a group of its own.
    private static List<List<KeyedObject>> groupByOwner(List<KeyedObject> objects) {
        List<List<KeyedObject>> groups = new ArrayList<>();
        for (KeyedObject object : objects) {
            if (groups.isEmpty() || !object.key().isElementRow()) {
                groups.add(new ArrayList<>(1));
            }
            groups.getLast().add(object);
        }
        return groups;
    }

    /// Records the events of a fetched object. If there are more than `FEW_SIBLINGS_MAX`, as in a big collection,
    /// they count as looked up. Otherwise the peer would send the whole collection again for each page of its
    /// events.
    private void recordSiblings(PartitionProgress progress, List<KeyedObject> group) {
        List<Dot> dots = group.stream()
                .flatMap(keyed -> keyed.object().siblings().stream())
                .map(Sibling::dot)
                .toList();
        if (dots.size() <= FEW_SIBLINGS_MAX) {
            progress.merged.addAll(dots);
            return;
        }
        progress.known.addAll(dots);
        progress.looked.addAll(dots);
        if (copied != null) {
            fetched.addAll(dots);
        }
    }

    private void recordLookup(SyncReply.Looked looked, Now now, Outputs<ExchangeNotice> out) {
        PartitionProgress progress = remaining.get(looked.partition());
        if (progress == null) {
            return;
        }
        progress.lag.onPage(looked.dots().size());
        progress.known.addAll(looked.dots());
        progress.looked.addAll(looked.dots());
        if (copied != null) {
            fetched.addAll(looked.dots());
        }
        boolean isWhole = spooler == null
                || spooler.store(looked, progress.localClock, progress.known, context.stores(), now, out);
        boolean shouldAdopt =
                looked.complete() || !context.settings().safeguards().has(Safeguard.ADOPT_WHEN_COMPLETE);
        if (shouldAdopt) {
            PartitionClock dots = progress.looked.minus(progress.merged);
            adoptions.add(
                    looked.partition(),
                    progress.localClock.epoch(),
                    spooler == null ? dots : spooler.withoutSpooled(looked.partition(), dots));
        }
        if (looked.complete() && isWhole) {
            classify(progress, looked);
        }
        // An incomplete page without dots means that the peer cannot read the rows of the missing events. Give up
        // the partition, because another replica may be able to read them.
        boolean asksAgain = spooler != null && looked.complete() && !isWhole && spooler.asksAgain(looked.partition());
        if ((looked.complete() && !asksAgain) || looked.dots().isEmpty()) {
            finish(looked.partition());
        }
    }

    /// Classifies a finished partition. The Merkle roots of the two nodes can be compared only if no events were
    /// missing. Otherwise the roots describe different moments.
    private void classify(PartitionProgress progress, SyncReply.Looked looked) {
        boolean sameClock = progress.looked.isEmpty() && looked.coversKnown();
        int partition = looked.partition();
        caughtUp.add(partition);
        if (!sameClock) {
            unexplained.add(partition);
        } else if (progress.localClock.root() == looked.root()) {
            inSync.add(partition);
        } else {
            differentDespiteClocks.add(partition);
        }
    }

    /// Returns the number of events that this node lacks in the current partition, or -1 if that is not known yet.
    long lag() {
        return remaining.isEmpty() ? -1 : remaining.firstEntry().getValue().lag.events();
    }

    /// Returns the partitions that a [KeySweep] must complete.
    SortedMap<Integer, KeySweep.Outrun> outrun() {
        return outrun;
    }

    /// Returns whether the rate limit or a pause for clients delays the next page.
    boolean waitsForBudget() {
        return phase == Phase.WAITING_FOR_BUDGET;
    }

    /// Returns the partitions in which this node has applied every event that the peer had applied.
    public List<Integer> caughtUp() {
        caughtUp.removeIf(context.stores()::isIncomplete);
        return caughtUp;
    }

    /// Returns the state of this node's replicas when it was last read.
    SortedMap<Integer, FetchedObjects.ReplicaEpochs> replicaEpochs() {
        return replicaEpochs;
    }

    /// Returns the partitions whose clocks and contents were equal.
    List<Integer> inSync() {
        return inSync;
    }

    /// Returns the partitions with equal clocks but different contents.
    List<Integer> differentDespiteClocks() {
        return differentDespiteClocks;
    }

    /// Returns the partitions whose clocks differed. The clocks may or may not explain all differences in them.
    List<Integer> unexplained() {
        return unexplained;
    }

    @Override
    public boolean isDone() {
        return phase == Phase.DONE;
    }
}
