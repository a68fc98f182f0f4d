package io.murmur.leaderless.antientropy.answer;

import io.murmur.leaderless.antientropy.message.Flaw;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.merkle.ItemList;
import io.murmur.leaderless.merkle.MerkleTree;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Builds one reply to [SyncRequest.Inspect]: it reads a page of a partition's rows and reports any damage.
///
/// Rows may change while they are read. An object is therefore reported only if its index row was the same before and
/// after the read.
///
/// The lane has compared the first segment with its Merkle tree between two batches. Further segments are compared
/// with the tree as it was at that time. A mismatch in such a segment ends the page, so that the lane checks that
/// segment for the next request.
final class InspectionAnswer {

    private static final int FLAWS_MAX = 64;
    private static final int ROWS_MAX = 4_096;

    private final Holdings holdings;
    private final SyncRequest.Inspect request;
    private final SurveyAnswer.Fit firstSegmentFit;
    /// The item of each segment that is not empty according to the tree, by segment.
    private final TreeMap<Integer, Long> treeItems = new TreeMap<>();
    private final List<Flaw> flaws = new ArrayList<>();
    private int rowCount;
    private long bytes;

    InspectionAnswer(Holdings holdings, SurveyAnswer.OfInspection surveyAnswer, SyncRequest.Inspect request) {
        this.holdings = holdings;
        this.request = request;
        this.firstSegmentFit = surveyAnswer.fit();
        ItemList tree = surveyAnswer.items();
        for (int i = 0; i < tree.size(); i++) {
            treeItems.put(Items.segmentOf(tree.get(i)), tree.get(i));
        }
    }

    SyncReply build() {
        int segment = request.segment();
        boolean hasCapacity = true;
        reportFirstSegment(segment);
        while (hasCapacity && segment < MerkleTree.SEGMENTS) {
            Holdings.StoredSegment stored = holdings.segment(request.partition(), segment);
            boolean matches = stored.isComplete() && matchesTree(segment, stored.sum());
            if (!matches && segment > request.segment()) {
                break;
            }
            stored.keys().forEach(this::checkRow);
            // Skip the segments that are empty in both the table and the tree.
            segment = Math.min(stored.nextSegment(), nextNonEmptySegment(segment));
            hasCapacity = bytes < request.bytesMax() && rowCount < ROWS_MAX && flaws.size() < FLAWS_MAX;
        }
        return new SyncReply.Inspected(request.correlation(), request.partition(), segment, rowCount, bytes, flaws);
    }

    private void reportFirstSegment(int segment) {
        switch (firstSegmentFit) {
            case FITS -> {}
            case DIFFERS -> flaws.add(new Flaw(Flaw.Kind.INDEX_UNLIKE_TREE, segment, null));
            case UNREADABLE -> flaws.add(new Flaw(Flaw.Kind.INDEX_UNREADABLE, segment, null));
        }
    }

    private int nextNonEmptySegment(int segment) {
        Integer next = treeItems.higherKey(segment);
        return next == null ? MerkleTree.SEGMENTS : next;
    }

    private boolean matchesTree(int segment, long sum) {
        Long tree = treeItems.get(segment);
        return sum == 0 ? tree == null : tree != null && tree == Items.ofSegment(request.partition(), segment, sum);
    }

    private void checkRow(Holdings.IndexedKey stored) {
        Key key = stored.key();
        StoredObject object = holdings.object(request.partition(), key);
        rowCount++;
        bytes += object == null ? 0 : object.encodedBytes();
        Flaw.Kind kind = flawOf(object, stored.digest());
        // If the digest has changed, the object was written in the meantime, and the mismatch is not damage.
        if (kind != null && holdings.digest(request.partition(), key) == stored.digest()) {
            flaws.add(new Flaw(kind, MerkleTree.segmentOf(key.hash()), key));
        }
    }

    private static Flaw.@Nullable Kind flawOf(@Nullable StoredObject object, long digest) {
        if (object == null || !object.isKnown()) {
            return Flaw.Kind.OBJECT_UNREADABLE;
        }
        return ObjectDigest.contentOf(object) == digest ? null : Flaw.Kind.OBJECT_UNLIKE_INDEX;
    }
}
