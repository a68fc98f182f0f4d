package io.murmur.leaderless.antientropy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.features.CommonFeatures;
import io.murmur.cluster.ring.Partitions;
import io.murmur.leaderless.antientropy.message.KeyedObject;
import io.murmur.leaderless.antientropy.message.LargeObject;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.antientropy.pieces.PieceLimits;
import io.murmur.leaderless.antientropy.pieces.PieceSource;
import io.murmur.leaderless.version.ActorId;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Value;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests which version of a changing object the sender of pieces keeps, and for how long.
class PieceSourceTest {

    private static final NodeId SELF = new NodeId(1);
    private static final NodeId B = new NodeId(2);
    private static final NodeId C = new NodeId(3);
    private static final Key KEY = Key.of("large");
    private static final int PIECE_BYTES = 600;
    private static final Now START = new Now(0, 0);

    private final ModelNode node = new ModelNode(SELF, B, new Partitions(1), ExchangeSettings.DEFAULT);
    private final PieceSource source = new PieceSource(new PieceLimits(500, 5_000), CommonFeatures.ALL, node);
    private long counter;

    @Test
    void keepsAVersionUntilEachPeerHasItsLastPiece() {
        LargeObject first = changeAndAnnounce();
        pieceLength(B, first, 0);
        pieceLength(C, first, 0);
        changeAndAnnounce();
        assertEquals(first.bytes() - PIECE_BYTES, pieceLength(B, first, PIECE_BYTES));
        assertEquals(first.bytes() - PIECE_BYTES, pieceLength(C, first, PIECE_BYTES));
        assertEquals(0, pieceLength(C, first, 0));
    }

    @Test
    void readsASecondVersionFromTheTableUntilItChanges() {
        pieceLength(B, changeAndAnnounce(), 0);
        LargeObject second = changeAndAnnounce();
        assertEquals(PIECE_BYTES, pieceLength(C, second, 0));
        changeAndAnnounce();
        assertEquals(0, pieceLength(C, second, PIECE_BYTES));
    }

    @Test
    void dropsAVersionWhosePeerIsSilent() {
        LargeObject first = changeAndAnnounce();
        pieceLength(B, first, 0);
        changeAndAnnounce();
        source.tick(new Now(START.nanosAfterMillis(60_000), 60_000));
        assertEquals(0, pieceLength(B, first, PIECE_BYTES));
    }

    private LargeObject changeAndAnnounce() {
        node.write(new ActorId(C, 1), ++counter, KEY, Value.of("x".repeat(1_000)));
        var page = new SyncReply.MissingSent(1, List.of(new KeyedObject(0, KEY, node.rowOf(KEY))), List.of());
        return ((SyncReply.InPieces) source.shorten(new SyncRequest.SendMissing(1, List.of(), 100), page, START))
                .object();
    }

    private int pieceLength(NodeId peer, LargeObject object, int offset) {
        var request = new SyncRequest.SendPiece(2, object, offset, PIECE_BYTES);
        return ((SyncReply.InPieces) source.piece(peer, request, START)).piece().length();
    }
}
