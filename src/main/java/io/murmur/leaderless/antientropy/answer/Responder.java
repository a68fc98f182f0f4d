package io.murmur.leaderless.antientropy.answer;

import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.antientropy.message.KeyedObject;
import io.murmur.leaderless.antientropy.message.ListedKey;
import io.murmur.leaderless.antientropy.message.Scope;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.merkle.ItemList;
import io.murmur.leaderless.merkle.MerkleTree;
import io.murmur.leaderless.merkle.Sketch;
import io.murmur.leaderless.replica.event.Provenance;
import io.murmur.leaderless.rows.LocalCollection;
import io.murmur.leaderless.rows.RowLimits;
import io.murmur.leaderless.rows.RowSender;
import io.murmur.leaderless.rows.RowStore;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.machine.Invariant;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Builds the reply to a [SyncRequest] from any node, including this one. It keeps no state between requests.
///
/// A reply takes two steps. [#surveyFor] returns the query for the lanes, and [#answer] builds the reply from their
/// result.
public final class Responder {

    /// The maximum number of live events to look up at a time. They are adjacent in the index, but clients wait
    /// while the lane reads them.
    private static final int DOTS_MAX = 1_024;

    private static final int DOTS_MIN = 16;

    /// The assumed size of a small object. It limits the number of events to look up to about the number that fits
    /// into the page.
    static final int ASSUMED_OBJECT_BYTES = 128;

    /// Maximum length of a plain list of items. For longer ones a sketch must be requested.
    public static final int ITEMS_MAX = 16_384;

    /// The number of index rows after which a reply ends, at the end of the current segment.
    private static final int ROWS_MAX = 1_000;

    /// The number of differing elements that `explain` gets from each replica.
    public static final int LISTED_ELEMENTS_MAX = 20;

    private final boolean reportsUnread;

    public Responder(Safeguards safeguards) {
        this.reportsUnread = safeguards.has(Safeguard.SKIP_UNREADABLE_EVENTS);
    }

    /// Returns the survey that the lanes must answer before the reply can be built, or null if none is needed.
    ///
    /// @param cluster the current state of the cluster
    public @Nullable Survey surveyFor(SyncRequest request, ClusterState cluster) {
        return switch (request) {
            case SyncRequest.DescribeHoldings(_, Scope.Shared(var peer), _) ->
                new Survey.OfPartitions(cluster.sharedWith(peer));
            case SyncRequest.DescribeHoldings(_, Scope.Segments(var partitions), _) ->
                new Survey.OfSegments(partitions);
            case SyncRequest.DescribeHoldings(_, Scope.Keys _, _) -> null;
            case SyncRequest.ShowClocks(_, var partitions) -> new Survey.OfClocks(partitions);
            case SyncRequest.ShowOperations(_, var partitions) -> new Survey.OfOperations(partitions);
            case SyncRequest.SendMissing(_, var known, var bytesMax) ->
                new Survey.OfMissing(known, Math.clamp(bytesMax / ASSUMED_OBJECT_BYTES, DOTS_MIN, DOTS_MAX));
            case SyncRequest.SendDeltas(var missing) -> surveyFor(missing, cluster);
            case SyncRequest.ShowKey(_, var partition, _) -> new Survey.OfClocks(List.of(partition));
            case SyncRequest.ShowKeys(_, var partition, _, _) -> new Survey.OfClocks(List.of(partition));
            case SyncRequest.ExplainKey(_, var partition, _) -> new Survey.OfClocks(List.of(partition));
            case SyncRequest.Inspect(_, var partition, var segment, _) ->
                new Survey.OfInspection(partition, segment);
            case SyncRequest.SendObjects _,
                    SyncRequest.SendPiece _,
                    SyncRequest.ListKeys _,
                    SyncRequest.ListDead _,
                    SyncRequest.ListElements _ -> null;
        };
    }

    /// Returns the reply to `request`.
    ///
    /// @param surveyAnswer the result of the survey, or null if the request needed none
    /// @param holdings the table at the time of the survey, or later
    public SyncReply answer(SyncRequest request, @Nullable SurveyAnswer surveyAnswer, Holdings holdings) {
        long correlation = request.correlation();
        return switch (request) {
            case SyncRequest.DescribeHoldings(_, Scope.Keys(var segments), var symbols) ->
                describeItems(correlation, new SurveyAnswer.OfItems(keyItems(segments, holdings), 0), symbols);
            case SyncRequest.DescribeHoldings(_, _, var symbols)
            when surveyAnswer instanceof SurveyAnswer.OfItems found -> describeItems(correlation, found, symbols);
            case SyncRequest.ShowClocks _
            when surveyAnswer instanceof SurveyAnswer.OfClocks(var clocks) ->
                new SyncReply.ClocksShown(correlation, clocks);
            case SyncRequest.ShowOperations _
            when surveyAnswer instanceof SurveyAnswer.OfOperations(var bounds) ->
                new SyncReply.OperationsShown(correlation, List.copyOf(bounds.values()));
            case SyncRequest.SendMissing(_, _, var bytesMax)
            when surveyAnswer instanceof SurveyAnswer.OfMissing(var replicas) ->
                new MissingAnswer(holdings, bytesMax, reportsUnread).build(correlation, replicas);
            case SyncRequest.Inspect inspect
            when surveyAnswer instanceof SurveyAnswer.OfInspection found ->
                new InspectionAnswer(holdings, found, inspect).build();
            case SyncRequest.ShowKey(_, var partition, var key)
            when surveyAnswer instanceof SurveyAnswer.OfClocks(var clocks) ->
                clocks.isEmpty()
                        ? new SyncReply.Declined(correlation, Refusal.NOT_AN_OWNER)
                        : new SyncReply.KeyShown(correlation, holdings.object(partition, key), clocks.getFirst());
            case SyncRequest.ShowKeys show
            when surveyAnswer instanceof SurveyAnswer.OfClocks(var clocks) ->
                clocks.isEmpty()
                        ? new SyncReply.Declined(correlation, Refusal.NOT_AN_OWNER)
                        : new KeysAnswer(holdings, show).build(clocks.getFirst());
            case SyncRequest.ExplainKey(_, var partition, var key) -> {
                // Read the provenance before the object. If the key changes in between, the new object is reported
                // with the provenance of the previous version.
                Provenance arrival = holdings.provenance(partition, key);
                SyncReply reply = answer(new SyncRequest.ShowKey(correlation, partition, key), surveyAnswer, holdings);
                yield reply instanceof SyncReply.KeyShown shown ? new SyncReply.KeyExplained(shown, arrival) : reply;
            }
            case SyncRequest.SendDeltas(var missing) -> {
                SyncReply reply = answer(missing, surveyAnswer, holdings);
                yield reply instanceof SyncReply.MissingSent page ? Deltas.of(page, missing.known()) : reply;
            }
            case SyncRequest.SendObjects sendObjects -> objects(sendObjects, holdings);
            // Pieces need state between requests, so the caller passes these requests to its `PieceSource`.
            case SyncRequest.SendPiece _ -> new SyncReply.Declined(correlation, Refusal.OVERLOADED);
            case SyncRequest.ListKeys(_, var segments) -> listKeys(correlation, segments, holdings);
            case SyncRequest.ListElements elements -> listElements(elements, holdings);
            case SyncRequest.ListDead dead -> listDeadKeys(dead, holdings);
            case SyncRequest.DescribeHoldings _,
                    SyncRequest.ShowClocks _,
                    SyncRequest.ShowOperations _,
                    SyncRequest.SendMissing _,
                    SyncRequest.ShowKey _,
                    SyncRequest.ShowKeys _,
                    SyncRequest.Inspect _ -> {
                Invariant.check(false, () -> "the lanes have not answered what " + request + " needs");
                yield new SyncReply.Declined(correlation, Refusal.OVERLOADED);
            }
        };
    }

    private static SyncReply describeItems(long correlation, SurveyAnswer.OfItems found, int symbols) {
        ItemList items = found.items();
        if (symbols > 0) {
            int symbolCount = Math.min(symbols, Sketch.SYMBOLS_MAX);
            return new SyncReply.HoldingsSketched(correlation, Sketch.of(items.toArray(), symbolCount));
        }
        return symbols == SyncRequest.LIST_WHOLE || items.size() <= ITEMS_MAX
                ? new SyncReply.HoldingsListed(correlation, items, found.applied())
                : new SyncReply.Declined(correlation, Refusal.OVERLOADED);
    }

    private static ItemList keyItems(List<Scope.Segment> segments, Holdings holdings) {
        ItemList items = new ItemList();
        for (Scope.Segment segment : segments) {
            for (Holdings.IndexedKey stored : keysOf(segment, holdings)) {
                items.add(MerkleTree.itemOf(stored.key().hash(), stored.digest()));
            }
        }
        return items;
    }

    /// Lists the keys of `segments`. Declines if a segment cannot be read completely, because the missing keys
    /// would look as if they did not exist on this node.
    private static SyncReply listKeys(long correlation, List<Scope.Segment> segments, Holdings holdings) {
        List<ListedKey> listed = new ArrayList<>();
        for (Scope.Segment segment : segments) {
            Holdings.StoredSegment stored = holdings.segment(segment.partition(), segment.segment());
            if (!stored.isComplete()) {
                return new SyncReply.Declined(correlation, Refusal.ROTTEN);
            }
            stored.keys().forEach(key -> listed.add(new ListedKey(segment.partition(), key.key(), key.digest())));
        }
        return new SyncReply.KeysListed(correlation, listed);
    }

    private static SyncReply listElements(SyncRequest.ListElements request, Holdings holdings) {
        int partition = request.partition();
        RowStore store = holdings.rows();
        try {
            var sender = new RowSender(
                    request.key(),
                    new LocalCollection(store, partition, request.key()),
                    key -> store.object(partition, key),
                    RowLimits.DEFAULT);
            return new SyncReply.KeysListed(
                    request.correlation(),
                    sender.eventsOutside(request.common()).values().stream()
                            .distinct()
                            .limit(LISTED_ELEMENTS_MAX)
                            .map(row -> new ListedKey(partition, row, holdings.digest(partition, row)))
                            .toList());
        } catch (RowStore.Damaged _) {
            return new SyncReply.Declined(request.correlation(), Refusal.ROTTEN);
        }
    }

    /// Lists one page of the keys that are deleted or expired.
    private static SyncReply listDeadKeys(SyncRequest.ListDead request, Holdings holdings) {
        List<ListedKey> dead = new ArrayList<>();
        long nextExpiryMillis = Expiry.NEVER;
        Holdings.StoredSegment stored = holdings.segments(request.partition(), request.segment(), ROWS_MAX);
        if (!stored.isComplete()) {
            return new SyncReply.Declined(request.correlation(), Refusal.ROTTEN);
        }
        for (Holdings.IndexedKey key : stored.keys()) {
            if (key.expiresAt() <= request.wallMillis()) {
                dead.add(new ListedKey(request.partition(), key.key(), key.digest()));
            } else {
                nextExpiryMillis = Math.min(nextExpiryMillis, key.expiresAt());
            }
        }
        return new SyncReply.DeadListed(request.correlation(), stored.nextSegment(), dead, nextExpiryMillis);
    }

    private static List<Holdings.IndexedKey> keysOf(Scope.Segment segment, Holdings holdings) {
        return holdings.segment(segment.partition(), segment.segment()).keys();
    }

    private static SyncReply objects(SyncRequest.SendObjects request, Holdings holdings) {
        long[] items = request.items().sorted();
        List<KeyedObject> objects = new ArrayList<>();
        int bytes = 0;
        for (Scope.Segment segment : request.segments()) {
            for (Holdings.IndexedKey stored : keysOf(segment, holdings)) {
                boolean isWanted = bytes < request.bytesMax() && containsItemOf(items, stored);
                StoredObject object = isWanted ? holdings.object(segment.partition(), stored.key()) : null;
                if (object != null && object.isKnown()) {
                    bytes += object.encodedBytes();
                    objects.add(new KeyedObject(segment.partition(), stored.key(), object));
                }
            }
        }
        // If the size limit was not reached, the reply contains all requested objects that still exist.
        return new SyncReply.ObjectsSent(request.correlation(), objects, bytes < request.bytesMax());
    }

    private static boolean containsItemOf(long[] items, Holdings.IndexedKey stored) {
        return Arrays.binarySearch(items, MerkleTree.itemOf(stored.key().hash(), stored.digest())) >= 0;
    }
}
