package io.murmur.consensus.raft;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import java.util.List;

/// Encodes and decodes each [RaftMessage] for the network, and each [RaftRecord] for the node's log. Other releases
/// read these bytes, so existing encodings must not change.
public final class RaftFormat {

    // Message types: the first byte of each message.
    private static final int ASK_VOTE = 1;
    private static final int VOTE = 2;
    private static final int APPEND = 3;
    private static final int APPENDED = 4;
    private static final int COMPACTED = 5;
    private static final int PROBE = 6;
    private static final int TAKE_OVER = 7;
    private static final int ASK_CAUGHT_UP = 8;
    private static final int CAUGHT_UP = 9;
    private static final int IN_EPOCH = 10;
    private static final int ACKNOWLEDGED = 11;

    // Record types: the first byte of each record.
    private static final int BALLOT = 1;
    private static final int BALLOT_WITHOUT_VOTE = 2;
    private static final int ENTRIES = 3;
    private static final int SNAPSHOT_INSTALLED = 4;
    private static final int SUSPENDED = 5;
    private static final int REINSTATED = 6;
    private static final int EARLY_SNAPSHOT = 7;

    private RaftFormat() {}

    public static void write(RaftMessage message, BytesWriter out) {
        switch (message) {
            case RaftMessage.AskVote(var term, var lastIndex, var lastTerm, var isPreVote) ->
                out.u8(ASK_VOTE).varint(term).varint(lastIndex).varint(lastTerm).u8(isPreVote ? 1 : 0);
            case RaftMessage.Vote(var term, var isGranted, var isPreVote, var isProvisional) ->
                // The flag bits are 1 for a granted vote, 2 for a pre-vote and 4 for a provisional vote.
                out.u8(VOTE).varint(term).u8((isGranted ? 1 : 0) | (isPreVote ? 2 : 0) | (isProvisional ? 4 : 0));
            case RaftMessage.Append append -> {
                out.u8(APPEND)
                        .varint(append.term())
                        .varint(append.previousIndex())
                        .varint(append.previousTerm());
                out.varint(append.commitIndex()).varint(append.heldByAll()).varint(append.round());
                writeEntries(append.entries(), out);
            }
            case RaftMessage.Appended(var term, var isMatch, var index, var round, var commitIndex) -> {
                out.u8(APPENDED).varint(term).u8(isMatch ? 1 : 0).varint(index);
                out.varint(round).varint(commitIndex);
            }
            case RaftMessage.Compacted(var term, var baseIndex, var baseTerm) ->
                out.u8(COMPACTED).varint(term).varint(baseIndex).varint(baseTerm);
            case RaftMessage.Acknowledged(var term, var index, var indexTerm) ->
                out.u8(ACKNOWLEDGED).varint(term).varint(index).varint(indexTerm);
            case RaftMessage.AskCaughtUp(var term) -> out.u8(ASK_CAUGHT_UP).varint(term);
            case RaftMessage.CaughtUp(var term) -> out.u8(CAUGHT_UP).varint(term);
            case RaftMessage.InEpoch(var epoch, var inner) ->
                write(inner, out.u8(IN_EPOCH).varint(epoch));
            case RaftMessage.Probe(var term) -> out.u8(PROBE).varint(term);
            case RaftMessage.TakeOver(var term) -> out.u8(TAKE_OVER).varint(term);
        }
    }

    public static RaftMessage readMessage(BytesReader in) {
        int kind = in.u8();
        return kind == IN_EPOCH
                ? new RaftMessage.InEpoch(in.varint(), readMessage(in.u8(), in))
                : readMessage(kind, in);
    }

    private static RaftMessage readMessage(int kind, BytesReader in) {
        long term = in.varint();
        return switch (kind) {
            case ASK_VOTE -> new RaftMessage.AskVote(term, in.varint(), in.varint(), in.u8() != 0);
            case VOTE -> {
                int flags = in.u8();
                yield new RaftMessage.Vote(term, (flags & 1) != 0, (flags & 2) != 0, (flags & 4) != 0);
            }
            case APPEND -> {
                long index = in.varint();
                long indexTerm = in.varint();
                long commitIndex = in.varint();
                long heldByAll = in.varint();
                long round = in.varint();
                yield new RaftMessage.Append(
                        term, index, indexTerm, readEntries(index + 1, in), commitIndex, heldByAll, round);
            }
            case APPENDED -> new RaftMessage.Appended(term, in.u8() != 0, in.varint(), in.varint(), in.varint());
            case COMPACTED -> new RaftMessage.Compacted(term, in.varint(), in.varint());
            case ACKNOWLEDGED -> new RaftMessage.Acknowledged(term, in.varint(), in.varint());
            case ASK_CAUGHT_UP -> new RaftMessage.AskCaughtUp(term);
            case CAUGHT_UP -> new RaftMessage.CaughtUp(term);
            case PROBE -> new RaftMessage.Probe(term);
            case TAKE_OVER -> new RaftMessage.TakeOver(term);
            default -> throw new MalformedBytes("unknown type of Raft message: " + kind);
        };
    }

    public static void write(RaftRecord record, BytesWriter out) {
        switch (record) {
            case RaftRecord.Ballot(var term, var vote) -> {
                out.u8(vote == null ? BALLOT_WITHOUT_VOTE : BALLOT).varint(term);
                if (vote != null) {
                    out.i64(vote.bits());
                }
            }
            case RaftRecord.Entries(var entries) -> {
                out.u8(ENTRIES).varint(entries.getFirst().index());
                writeEntries(entries, out);
            }
            case RaftRecord.SnapshotInstalled(var index, var term, var suspensions) ->
                out.u8(SNAPSHOT_INSTALLED).varint(index).varint(term).varint(suspensions);
            case RaftRecord.Suspended(var count) -> out.u8(SUSPENDED).varint(count);
            case RaftRecord.Reinstated(var suspensions) -> out.u8(REINSTATED).varint(suspensions);
            case RaftRecord.EarlySnapshot(var term) -> out.u8(EARLY_SNAPSHOT).varint(term);
        }
    }

    public static RaftRecord readRecord(BytesReader in) {
        int kind = in.u8();
        return switch (kind) {
            case BALLOT -> new RaftRecord.Ballot(in.varint(), new NodeId(in.i64()));
            case BALLOT_WITHOUT_VOTE -> new RaftRecord.Ballot(in.varint(), null);
            case ENTRIES -> new RaftRecord.Entries(readEntries(in.varint(), in));
            case SNAPSHOT_INSTALLED -> new RaftRecord.SnapshotInstalled(in.varint(), in.varint(), in.varint());
            case SUSPENDED -> new RaftRecord.Suspended(in.varint());
            case EARLY_SNAPSHOT -> new RaftRecord.EarlySnapshot(in.varint());
            case REINSTATED -> new RaftRecord.Reinstated(in.varint());
            default -> throw new MalformedBytes("unknown type of Raft log record: " + kind);
        };
    }

    /// Writes entries without their indexes, which are consecutive.
    private static void writeEntries(List<LogEntry> entries, BytesWriter out) {
        out.varint(entries.size());
        for (LogEntry entry : entries) {
            out.varint(entry.term()).shared(entry.payload().bytes());
        }
    }

    private static List<LogEntry> readEntries(long firstIndex, BytesReader in) {
        // Each entry takes at least one byte, so the remaining bytes limit a valid count.
        int count = in.count(in.remaining());
        LogEntry[] entries = new LogEntry[count];
        for (int i = 0; i < count; i++) {
            entries[i] = new LogEntry(firstIndex + i, in.varint(), Value.ofOwned(in.bytes()));
        }
        return List.of(entries);
    }
}
