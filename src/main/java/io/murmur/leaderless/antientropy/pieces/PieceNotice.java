package io.murmur.leaderless.antientropy.pieces;

import io.murmur.leaderless.antientropy.message.LargeObject;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;

/// The results that a [PieceMachine] reports to its own node.
public sealed interface PieceNotice extends Message {

    /// The protocols must handle `reply` as if `peer` had sent it.
    record Replied(NodeId peer, SyncReply reply) implements PieceNotice {}

    /// This node has too little memory to merge the object of `peer`.
    record TooLarge(NodeId peer, LargeObject object) implements PieceNotice {}
}
