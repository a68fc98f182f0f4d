package io.murmur.transport.wire.message;

import static io.murmur.transport.wire.message.Audience.ANYONE;
import static io.murmur.transport.wire.message.Audience.MEMBER;

import io.murmur.access.exchange.UserMessage;
import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.capacity.CapacityFrame;
import io.murmur.capacity.LinkedReads;
import io.murmur.cluster.bootstrap.heartbeat.Heartbeat;
import io.murmur.cluster.bootstrap.heartbeat.HeartbeatExtension;
import io.murmur.cluster.bootstrap.heartbeat.LinkAt;
import io.murmur.cluster.bootstrap.heartbeat.LinkOffered;
import io.murmur.cluster.bootstrap.heartbeat.LinkProbe;
import io.murmur.cluster.bootstrap.heartbeat.LinkReply;
import io.murmur.cluster.bootstrap.heartbeat.ObservedAddress;
import io.murmur.cluster.bootstrap.heartbeat.PlainPortAnnouncement;
import io.murmur.cluster.bootstrap.heartbeat.SentinelPortAnnouncement;
import io.murmur.cluster.bootstrap.message.BootstrapMessage.Answer;
import io.murmur.cluster.bootstrap.message.BootstrapMessage.Request;
import io.murmur.cluster.bootstrap.message.EpochFrame;
import io.murmur.cluster.bootstrap.recovery.Recovery;
import io.murmur.cluster.features.LevelAnnouncement;
import io.murmur.cluster.features.LevelSupported;
import io.murmur.cluster.gossip.message.GossipMessage;
import io.murmur.cluster.load.LoadMessage;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.operation.message.BrokerFrame;
import io.murmur.leaderless.operation.message.PeerMessage;
import io.murmur.leaderless.operation.message.ShardFrame;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.RunRequest;
import io.murmur.machine.Invariant;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.Message;
import io.murmur.machine.Value;
import io.murmur.machine.transfer.message.ChunkMessage;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The table of all messages between nodes, each with its tag, its audience, and the functions that encode and decode
/// it. Immutable and thread-safe.
///
/// A new message needs a new constant with an unused tag. Tags 64 to 127 belong to the membership. A node that does
/// not know a tag drops the frame, unless the message is optional (see [#isRequired]).
///
/// A message without a kind cannot come from another node. Only a node's own coordinators can therefore make its
/// replicas create events ([ReplicaRequest.CreateEvent]). The tags 1, 16 and 18 must stay unused, because older
/// versions would read them as those messages.
public enum MessageKind {
    RECALL(2, MEMBER, ReplicaRequest.Recall.class, RequestBodies::writeRecall, RequestBodies::readRecall),
    MERGE(3, MEMBER, ReplicaRequest.Merge.class, RequestBodies::writeMerge, RequestBodies::readMerge),
    FILL_VOID(4, MEMBER, ReplicaRequest.FillVoid.class, RequestBodies::writeFillVoid, RequestBodies::readFillVoid),
    READ(5, MEMBER, ReplicaRequest.Read.class, RequestBodies::writeRead, RequestBodies::readRead),
    COUNT(7, MEMBER, ReplicaRequest.Count.class, RequestBodies::writeCount, RequestBodies::readCount),
    VOUCH(8, MEMBER, ReplicaRequest.PurgeVote.class, RequestBodies::writePurgeVote, RequestBodies::readPurgeVote),
    PURGE(9, MEMBER, ReplicaRequest.Purge.class, RequestBodies::writePurge, RequestBodies::readPurge),
    READ_AFTER(10, MEMBER, ReplicaRequest.ReadAfter.class, RequestBodies::writeReadAfter, RequestBodies::readReadAfter),
    LIST_ROWS(11, MEMBER, ReplicaRequest.ListRows.class, RequestBodies::writeListRows, RequestBodies::readListRows),
    VOUCH_VOID(12, MEMBER, ReplicaRequest.VoidVote.class, RequestBodies::writeVoidVote, RequestBodies::readVoidVote),
    MERGE_CHANGE(
            13,
            MEMBER,
            ReplicaRequest.MergeChange.class,
            RequestBodies::writeMergeChange,
            RequestBodies::readMergeChange),

    PARTITIONS(14, MEMBER, ShardFrame.class, MessageKind::writeShardFrame, MessageKind::readShardFrame),

    BROKER(15, MEMBER, BrokerFrame.class, BrokerFrame::writeTo, BrokerFrame::readFrom),
    RECALLED(17, MEMBER, ReplicaReply.Recalled.class, ReplyBodies::writeRecalled, ReplyBodies::readRecalled),
    STORED(19, MEMBER, ReplicaReply.Stored.class, ReplyBodies::writeStored, ReplyBodies::readStored),
    HELD(20, MEMBER, ReplicaReply.Held.class, ReplyBodies::writeHeld, ReplyBodies::readHeld),
    HELD_DIGEST(21, MEMBER, ReplicaReply.HeldDigest.class, ReplyBodies::writeHeldDigest, ReplyBodies::readHeldDigest),
    COUNTED(23, MEMBER, ReplicaReply.Counted.class, ReplyBodies::writeCounted, ReplyBodies::readCounted),
    STALE_EPOCH(24, MEMBER, ReplicaReply.StaleEpoch.class, ReplyBodies::writeStaleEpoch, ReplyBodies::readStaleEpoch),
    REFUSED(25, MEMBER, ReplicaReply.Refused.class, ReplyBodies::writeRefused, ReplyBodies::readRefused),
    VOUCHED(26, MEMBER, ReplicaReply.PurgeVoted.class, ReplyBodies::writePurgeVoted, ReplyBodies::readPurgeVoted),
    HELD_BEHIND(27, MEMBER, ReplicaReply.HeldBehind.class, ReplyBodies::writeHeldBehind, ReplyBodies::readHeldBehind),
    ROWS_LISTED(28, MEMBER, ReplicaReply.RowsListed.class, ReplyBodies::writeRowsListed, ReplyBodies::readRowsListed),
    PURGE_BATCH_VOTE(
            29,
            MEMBER,
            ReplicaRequest.PurgeBatchVote.class,
            RequestBodies::writeBatchChange,
            RequestBodies::readPurgeBatchVote),
    FALLBACK_VOTE(
            191,
            MEMBER,
            ReplicaRequest.FallbackVote.class,
            RequestBodies::writeFallbackVote,
            RequestBodies::readFallbackVote),
    PURGE_BATCH(
            30,
            MEMBER,
            ReplicaRequest.PurgeBatch.class,
            RequestBodies::writeBatchChange,
            RequestBodies::readPurgeBatch),
    PURGE_BATCH_VOTED(
            31,
            MEMBER,
            ReplicaReply.PurgeBatchVoted.class,
            ReplyBodies::writePurgeBatchVoted,
            ReplyBodies::readPurgeBatchVoted),
    READ_ROWS(80, MEMBER, ReplicaRequest.ReadRows.class, RowBodies::writeReadRows, RowBodies::readReadRows),
    MERGE_ROWS(81, MEMBER, ReplicaRequest.MergeRows.class, RowBodies::writeMergeRows, RowBodies::readMergeRows),
    SPOOL_ROWS(160, MEMBER, ReplicaRequest.SpoolRows.class, RowBodies::writeSpoolRows, RowBodies::readSpoolRows),
    SPOOL_HELD(161, MEMBER, ReplicaRequest.SpoolHeld.class, RowBodies::writeSpoolHeld, RowBodies::readSpoolHeld),
    ROWS_HELD(82, MEMBER, ReplicaReply.RowsHeld.class, RowBodies::writeRowsHeld, RowBodies::readRowsHeld),
    LIST_ELEMENTS(
            83, MEMBER, SyncRequest.ListElements.class, RowBodies::writeListElements, RowBodies::readListElements),

    READ_CLOCK(90, MEMBER, ReplicaRequest.ReadClock.class, RequestBodies::writeReadClock, RequestBodies::readReadClock),
    CLOCK_HELD(91, MEMBER, ReplicaReply.ClockHeld.class, ReplyBodies::writeClockHeld, ReplyBodies::readClockHeld),
    NEEDS_TIME(92, MEMBER, ReplicaReply.NeedsTime.class, ReplyBodies::writeNeedsTime, ReplyBodies::readNeedsTime),
    SHOW_KEYS(93, MEMBER, SyncRequest.ShowKeys.class, InspectionBodies::writeShowKeys, InspectionBodies::readShowKeys),
    KEYS_SHOWN(
            94, MEMBER, SyncReply.KeysShown.class, InspectionBodies::writeKeysShown, InspectionBodies::readKeysShown),
    SHOW_OPERATIONS(
            187,
            MEMBER,
            SyncRequest.ShowOperations.class,
            SyncBodies::writeShowOperations,
            SyncBodies::readShowOperations),
    OPERATIONS_SHOWN(
            188,
            MEMBER,
            SyncReply.OperationsShown.class,
            SyncBodies::writeOperationsShown,
            SyncBodies::readOperationsShown),
    INHERIT(192, MEMBER, ReplicaRequest.Inherit.class, RequestBodies::writeInherit, RequestBodies::readInherit),
    SEND_PIECE(189, MEMBER, SyncRequest.SendPiece.class, PieceBodies::writeSendPiece, PieceBodies::readSendPiece),
    IN_PIECES(190, MEMBER, SyncReply.InPieces.class, PieceBodies::writeInPieces, PieceBodies::readInPieces),
    RUN_MERGES(95, MEMBER, RunRequest.Merges.class, RunBodies::writeMerges, RunBodies::readMerges),
    RUN_COMPARISONS(96, MEMBER, RunRequest.Comparisons.class, RunBodies::writeComparisons, RunBodies::readComparisons),
    RUN_ACKNOWLEDGED(
            97, MEMBER, ReplicaReply.OfRun.class, RunBodies::writeAcknowledgements, RunBodies::readAcknowledgements),

    SEND_DELTAS(133, MEMBER, SyncRequest.SendDeltas.class, SyncBodies::writeSendDeltas, SyncBodies::readSendDeltas),
    DELTAS_SENT(134, MEMBER, SyncReply.DeltasSent.class, SyncBodies::writeDeltasSent, SyncBodies::readDeltasSent),
    PULL_ENDED(135, MEMBER, SyncMessage.PullEnded.class, SyncBodies::writePullEnded, SyncBodies::readPullEnded),
    OFFERED(150, MEMBER, SyncMessage.Offered.class, SyncBodies::writeOffered, SyncBodies::readOffered),
    RELAYED(136, MEMBER, Relayed.class, Relayed::writeTo, Relayed::readFrom),
    ASK_TARGETS(155, MEMBER, SyncMessage.AskTargets.class, MoveBodies::writeAskTargets, MoveBodies::readAskTargets),
    TARGETS_SHOWN(
            156, MEMBER, SyncMessage.TargetsShown.class, MoveBodies::writeTargetsShown, MoveBodies::readTargetsShown),
    FORWARD(32, MEMBER, PeerMessage.Forward.class, PeerBodies::writeForward, PeerBodies::readForward),
    FORWARDED(33, MEMBER, PeerMessage.Forwarded.class, PeerBodies::writeForwarded, PeerBodies::readForwarded),

    ANNOUNCED(34, MEMBER, SyncMessage.Announced.class, SyncBodies::writeAnnounced, SyncBodies::readAnnounced),
    DESCRIBE_HOLDINGS(
            35,
            MEMBER,
            SyncRequest.DescribeHoldings.class,
            SyncBodies::writeDescribeHoldings,
            SyncBodies::readDescribeHoldings),
    SHOW_CLOCKS(36, MEMBER, SyncRequest.ShowClocks.class, SyncBodies::writeShowClocks, SyncBodies::readShowClocks),
    SEND_MISSING(37, MEMBER, SyncRequest.SendMissing.class, SyncBodies::writeSendMissing, SyncBodies::readSendMissing),
    SEND_OBJECTS(38, MEMBER, SyncRequest.SendObjects.class, SyncBodies::writeSendObjects, SyncBodies::readSendObjects),
    LIST_KEYS(39, MEMBER, SyncRequest.ListKeys.class, InspectionBodies::writeListKeys, InspectionBodies::readListKeys),
    HOLDINGS_SKETCHED(
            40,
            MEMBER,
            SyncReply.HoldingsSketched.class,
            SyncBodies::writeHoldingsSketched,
            SyncBodies::readHoldingsSketched),
    HOLDINGS_LISTED(
            41,
            MEMBER,
            SyncReply.HoldingsListed.class,
            SyncBodies::writeHoldingsListed,
            SyncBodies::readHoldingsListed),
    CLOCKS_SHOWN(42, MEMBER, SyncReply.ClocksShown.class, SyncBodies::writeClocksShown, SyncBodies::readClocksShown),
    MISSING_SENT(43, MEMBER, SyncReply.MissingSent.class, SyncBodies::writeMissingSent, SyncBodies::readMissingSent),
    OBJECTS_SENT(44, MEMBER, SyncReply.ObjectsSent.class, SyncBodies::writeObjectsSent, SyncBodies::readObjectsSent),
    DECLINED(45, MEMBER, SyncReply.Declined.class, SyncBodies::writeDeclined, SyncBodies::readDeclined),
    INSPECT(46, MEMBER, SyncRequest.Inspect.class, InspectionBodies::writeInspect, InspectionBodies::readInspect),
    KEYS_LISTED(
            47,
            MEMBER,
            SyncReply.KeysListed.class,
            InspectionBodies::writeKeysListed,
            InspectionBodies::readKeysListed),
    INSPECTED(52, MEMBER, SyncReply.Inspected.class, InspectionBodies::writeInspected, InspectionBodies::readInspected),
    SHOW_KEY(53, MEMBER, SyncRequest.ShowKey.class, InspectionBodies::writeShowKey, InspectionBodies::readShowKey),
    KEY_SHOWN(54, MEMBER, SyncReply.KeyShown.class, InspectionBodies::writeKeyShown, InspectionBodies::readKeyShown),
    EXPLAIN_KEY(
            62,
            MEMBER,
            SyncRequest.ExplainKey.class,
            InspectionBodies::writeExplainKey,
            InspectionBodies::readExplainKey),
    KEY_EXPLAINED(
            63,
            MEMBER,
            SyncReply.KeyExplained.class,
            InspectionBodies::writeKeyExplained,
            InspectionBodies::readKeyExplained),

    UNPUSHED(55, MEMBER, SyncMessage.Unpushed.class, SyncBodies::writeUnpushed, SyncBodies::readUnpushed),
    PULLED(56, MEMBER, SyncMessage.Pulled.class, SyncBodies::writePulled, SyncBodies::readPulled),

    GOSSIP_SUMMARY(
            57, MEMBER, GossipMessage.Summary.class, GossipMessage.Summary::writeTo, GossipMessage.Summary::readFrom),
    GOSSIP_DIGEST(
            58, MEMBER, GossipMessage.Digest.class, GossipMessage.Digest::writeTo, GossipMessage.Digest::readFrom),
    GOSSIP_DELTA(59, MEMBER, GossipMessage.Delta.class, GossipMessage.Delta::writeTo, GossipMessage.Delta::readFrom),

    USERS_COMPARED(60, MEMBER, UserMessage.Compare.class, UserMessage.Compare::writeTo, UserMessage.Compare::readFrom),
    USERS_TOLD(61, MEMBER, UserMessage.Tell.class, UserMessage.Tell::writeTo, UserMessage.Tell::readFrom),
    USER_RIGHTS_TOLD(
            178,
            MEMBER,
            UserMessage.TellRights.class,
            UserMessage.TellRights::writeTo,
            UserMessage.TellRights::readFrom),

    CHUNK_OFFERED(48, MEMBER, ChunkMessage.Offered.class, ChunkBodies::writeOffered, ChunkBodies::readOffered),
    CHUNK_GRANTED(49, MEMBER, ChunkMessage.Granted.class, ChunkBodies::writeGranted, ChunkBodies::readGranted),
    CHUNK_SENT(50, MEMBER, ChunkMessage.Sent.class, ChunkBodies::writeSent, ChunkBodies::readSent),
    CHUNK_STOPPED(51, MEMBER, ChunkMessage.Stopped.class, ChunkBodies::writeStopped, ChunkBodies::readStopped),

    QUESTION(64, ANYONE, Request.class, Request::writeTo, Request::readFrom),
    ANSWER(65, ANYONE, Answer.class, Answer::writeTo, Answer::readFrom),
    HELLO(66, ANYONE, Heartbeat.class, Heartbeat::writeTo, Heartbeat::readFrom),
    LINK_OFFERED(67, ANYONE, LinkOffered.class, LinkOffered::writeTo, LinkOffered::readFrom),
    LEVEL_TOLD(68, ANYONE, LevelAnnouncement.class, LevelAnnouncement::writeTo, LevelAnnouncement::readFrom),
    RECOVERY(70, ANYONE, Recovery.class, Recovery::writeTo, Recovery::readFrom),
    SIGHTING(71, ANYONE, ObservedAddress.class, ObservedAddress::writeTo, ObservedAddress::readFrom),
    LINK_AT(72, ANYONE, LinkAt.class, LinkAt::writeTo, LinkAt::readFrom),
    EPOCH(73, ANYONE, EpochFrame.class, EpochFrame::writeTo, EpochFrame::readFrom),
    PLAIN_PORT(
            74, ANYONE, PlainPortAnnouncement.class, PlainPortAnnouncement::writeTo, PlainPortAnnouncement::readFrom),
    LEVEL_SUPPORTED(75, ANYONE, LevelSupported.class, LevelSupported::writeTo, LevelSupported::readFrom),
    LINK_PROBE(76, ANYONE, LinkProbe.class, LinkProbe::writeTo, LinkProbe::readFrom),
    SENTINEL_PORT(
            77,
            ANYONE,
            SentinelPortAnnouncement.class,
            SentinelPortAnnouncement::writeTo,
            SentinelPortAnnouncement::readFrom),
    HEARTBEAT_EXTENSION(
            78, ANYONE, HeartbeatExtension.class, HeartbeatExtension::writeTo, HeartbeatExtension::readFrom),
    LINK_REPLY(79, ANYONE, LinkReply.class, LinkReply::writeTo, LinkReply::readFrom),

    CAPACITY(128, MEMBER, CapacityFrame.class, CapacityFrame::writeTo, CapacityFrame::readFrom),
    LINKED_READS(170, MEMBER, LinkedReads.class, LinkedReads::writeTo, LinkedReads::readFrom),

    LOAD_REQUEST(129, MEMBER, LoadMessage.Request.class, LoadMessage.Request::writeTo, LoadMessage.Request::readFrom),
    LOAD_REPLY(130, MEMBER, LoadMessage.Reply.class, LoadMessage.Reply::writeTo, LoadMessage.Reply::readFrom),
    LOAD_REFUSALS(
            131, MEMBER, LoadMessage.Refusals.class, LoadMessage.Refusals::writeTo, LoadMessage.Refusals::readFrom),
    LOAD_TUNING(132, MEMBER, LoadMessage.Tuning.class, LoadMessage.Tuning::writeTo, LoadMessage.Tuning::readFrom),
    LOAD_RESTORES(
            140, MEMBER, LoadMessage.Restores.class, LoadMessage.Restores::writeTo, LoadMessage.Restores::readFrom);

    private static final int TAG_MAX = 255;
    private static final Map<Class<?>, MessageKind> BY_TYPE = indexByType();
    private static final TagTable BY_TAG = new TagTable();

    private final int tag;
    private final Audience audience;
    private final Class<? extends Message> type;
    // The fields are stateless method references, which the checker cannot see.
    @SuppressWarnings("ImmutableEnumChecker")
    private final BiConsumer<Message, BytesWriter> writer;

    @SuppressWarnings("ImmutableEnumChecker")
    private final Function<BytesReader, ? extends Message> reader;

    <M extends Message> MessageKind(
            int tag,
            Audience audience,
            Class<M> type,
            BiConsumer<M, BytesWriter> writer,
            Function<BytesReader, M> reader) {
        this.tag = tag;
        this.audience = audience;
        this.type = type;
        this.writer = (message, out) -> writer.accept(type.cast(message), out);
        this.reader = reader;
    }

    /// Returns the kind of `message`. Only messages with a kind can be sent.
    public static MessageKind of(Message message) {
        MessageKind kind = BY_TYPE.get(message.getClass());
        if (kind == null) {
            throw new InvariantViolation("no message kind for " + message.getClass());
        }
        return kind;
    }

    /// Returns the kind with this tag (0 to 255), or null if it is unknown.
    public static @Nullable MessageKind ofTag(int tag) {
        return BY_TAG.kinds[tag];
    }

    /// Returns the tag that identifies this kind in frames, 1 to 255.
    public int tag() {
        return tag;
    }

    public Audience audience() {
        return audience;
    }

    /// Returns whether a node that does not know this kind must drop the whole frame. A message is optional if its
    /// sender can do without a reply.
    public boolean isRequired() {
        return switch (this) {
            case MERGE_CHANGE,
                    BROKER,
                    CAPACITY,
                    LINKED_READS,
                    LOAD_REQUEST,
                    LOAD_REPLY,
                    LOAD_REFUSALS,
                    LOAD_TUNING,
                    LOAD_RESTORES,
                    USERS_COMPARED,
                    USERS_TOLD,
                    USER_RIGHTS_TOLD,
                    LINK_OFFERED,
                    LEVEL_TOLD,
                    LEVEL_SUPPORTED,
                    RECOVERY,
                    SIGHTING,
                    LINK_AT,
                    LINK_PROBE,
                    LINK_REPLY,
                    HEARTBEAT_EXTENSION,
                    PLAIN_PORT,
                    SENTINEL_PORT,
                    EPOCH -> false;
            default -> true;
        };
    }

    /// Returns whether idle members exchange messages of this kind, for which no client and no repair waits.
    public boolean isBackground() {
        return switch (this) {
            case GOSSIP_SUMMARY,
                    GOSSIP_DIGEST,
                    GOSSIP_DELTA,
                    USERS_COMPARED,
                    USERS_TOLD,
                    USER_RIGHTS_TOLD,
                    ANNOUNCED,
                    CAPACITY,
                    LINKED_READS,
                    LOAD_REQUEST,
                    LOAD_REPLY -> true;
            default -> false;
        };
    }

    /// Returns whether a node of a linked cluster may send this kind. Those are the messages of pulls, of purges, of
    /// cleanups, of `murmur verify` and of `WAIT`.
    public boolean crossesLinks() {
        return switch (this) {
            case UNPUSHED,
                    OFFERED,
                    PULL_ENDED,
                    SEND_MISSING,
                    MISSING_SENT,
                    SEND_DELTAS,
                    DELTAS_SENT,
                    SHOW_CLOCKS,
                    CLOCKS_SHOWN,
                    DESCRIBE_HOLDINGS,
                    HOLDINGS_SKETCHED,
                    HOLDINGS_LISTED,
                    SEND_OBJECTS,
                    OBJECTS_SENT,
                    LIST_KEYS,
                    KEYS_LISTED,
                    INSPECT,
                    INSPECTED,
                    DECLINED -> true;
            case PURGE_BATCH_VOTE,
                    PURGE_BATCH_VOTED,
                    PURGE_BATCH,
                    VOUCH_VOID,
                    VOUCHED,
                    FILL_VOID,
                    STORED,
                    REFUSED,
                    STALE_EPOCH -> true;
            case READ_AFTER, HELD, HELD_DIGEST, HELD_BEHIND -> true;
            case LINKED_READS, READ_ROWS, ROWS_HELD -> true;
            default -> false;
        };
    }

    /// Encodes `message`, which must be of this kind.
    public void write(Message message, BytesWriter out) {
        writer.accept(message, out);
    }

    /// Decodes a message. The caller must check that no bytes are left.
    ///
    /// @throws io.murmur.bytes.MalformedBytes when the bytes are not valid
    public Message read(BytesReader in) {
        return reader.apply(in);
    }

    private static void writeShardFrame(ShardFrame frame, BytesWriter out) {
        out.shared(frame.content().bytes());
    }

    private static ShardFrame readShardFrame(BytesReader in) {
        return new ShardFrame(Value.ofOwned(in.bytes()));
    }

    private static Map<Class<?>, MessageKind> indexByType() {
        Map<Class<?>, MessageKind> kinds = new HashMap<>();
        for (MessageKind kind : values()) {
            MessageKind duplicate = kinds.put(kind.type, kind);
            Invariant.check(duplicate == null, () -> kind + " and " + duplicate + " have the same message class");
        }
        return Collections.unmodifiableMap(kinds);
    }

    /// The kinds by tag; null for unused tags.
    private static final class TagTable {

        private final @Nullable MessageKind[] kinds = new @Nullable MessageKind[TAG_MAX + 1];

        private TagTable() {
            for (MessageKind kind : values()) {
                Invariant.check(kind.tag > 0 && kinds[kind.tag] == null, () -> "tag " + kind.tag + " is taken");
                kinds[kind.tag] = kind;
            }
        }
    }
}
