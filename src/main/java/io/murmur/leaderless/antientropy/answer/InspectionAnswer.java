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
    private final SurveyAnswer.Fit first;
    /// The item of each segment that is not empty according to the tree, by segment.
    private final TreeMap<Integer, Long> expected = new TreeMap<>();
    private final List<Flaw> flaws = new ArrayList<>();
    private int rows;
    private long bytes;

    InspectionAnswer(Holdings holdings, SurveyAnswer.OfInspection found, SyncRequest.Inspect request) {
        this.holdings = holdings;
        this.request = request;
        this.first = found.fit();
        ItemList tree = found.items();
        for (int i = 0; i < tree.size(); i++) {
            expected.put(Items.segmentOf(tree.get(i)), tree.get(i));
        }
    }

    SyncReply make() {
        int segment = request.segment();
        boolean more = true;
        noteFirst(segment);
        while (more && segment < MerkleTree.SEGMENTS) {
            Holdings.HeldSegment held = holdings.segment(request.partition(), segment);
            boolean fits = held.isWhole() && fitsTree(segment, held.sum());
            if (!fits && segment > request.segment()) {
                break;
            }
            held.keys().forEach(this::read);
            // Skip the segments that are empty in both the table and the tree.
            segment = Math.min(held.next(), nextInTree(segment));
            more = bytes < request.bytesMax() && rows < ROWS_MAX && flaws.size() < FLAWS_MAX;
        }
        return new SyncReply.Inspected(request.correlation(), request.partition(), segment, rows, bytes, flaws);
    }

    private void noteFirst(int segment) {
        switch (first) {
            case FITS -> {}
            case DIFFERS -> flaws.add(new Flaw(Flaw.Kind.INDEX_UNLIKE_TREE, segment, null));
            case UNREADABLE -> flaws.add(new Flaw(Flaw.Kind.INDEX_UNREADABLE, segment, null));
        }
    }

    private int nextInTree(int segment) {
        Integer next = expected.higherKey(segment);
        return next == null ? MerkleTree.SEGMENTS : next;
    }

    private boolean fitsTree(int segment, long sum) {
        Long tree = expected.get(segment);
        return sum == 0 ? tree == null : tree != null && tree == Items.ofSegment(request.partition(), segment, sum);
    }

    private void read(Holdings.HeldKey held) {
        Key key = held.key();
        StoredObject object = holdings.object(request.partition(), key);
        rows++;
        bytes += object == null ? 0 : object.encoded().length;
        Flaw.Kind kind = flawOf(object, held.digest());
        // If the digest has changed, the object was written in the meantime, and the mismatch is not damage.
        if (kind != null && holdings.digest(request.partition(), key) == held.digest()) {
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
