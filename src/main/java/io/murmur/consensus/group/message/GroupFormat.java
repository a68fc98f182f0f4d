package io.murmur.consensus.group.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.consensus.group.message.GroupMessage.Answered;
import io.murmur.consensus.group.message.GroupMessage.AskLeader;
import io.murmur.consensus.group.message.GroupMessage.AskRows;
import io.murmur.consensus.group.message.GroupMessage.AttemptId;
import io.murmur.consensus.group.message.GroupMessage.Declined;
import io.murmur.consensus.group.message.GroupMessage.KnownLeader;
import io.murmur.consensus.group.message.GroupMessage.Page;
import io.murmur.consensus.group.message.GroupMessage.Range;
import io.murmur.consensus.group.message.GroupMessage.SnapshotEnd;
import io.murmur.consensus.group.message.GroupMessage.Submit;
import io.murmur.consensus.group.message.GroupMessage.Watched;
import io.murmur.consensus.group.rows.KeyedRow;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.state.Caller;
import io.murmur.consensus.group.state.ResultMemory;
import io.murmur.consensus.raft.Witness;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Notice;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.resp.ReplyFormat;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The wire format of [GroupMessage]: encodes and decodes the messages between the callers and the replicas of a
/// group. Nodes of different releases exchange these bytes, so existing encodings must not change.
public final class GroupFormat {

    // Message types: the first byte of each message.
    private static final int SUBMIT = 1;
    private static final int ANSWERED = 2;
    private static final int DECLINED = 3;
    private static final int ASK_ROWS = 4;
    private static final int PAGE = 5;
    private static final int ASK_LEADER = 6;
    private static final int KNOWN_LEADER = 7;
    private static final int AUDIT = 8;
    private static final int WOKEN = 9;
    private static final int ANNOUNCED = 10;
    private static final int ANSWERED_IN_DETAIL = 11;
    private static final int IN_DOUBT = 20;
    private static final int DECIDED = 21;
    private static final int ANSWERED_WITH_INDEX = 22;
    private static final int EARLY_REPLY = 23;
    private static final int DISPUTE = 171;
    private static final int OUTVOTED = 172;
    private static final int OVERRULED = 173;

    // Flag bits of Submit and Declined.
    private static final int MAY_HAVE_RUN = 1;
    private static final int IS_TRANSACTION = 2;
    private static final int IS_RESP3 = 4;
    private static final int HAS_USER = 8;
    private static final int HAS_WAITER = 16;
    private static final int IS_STEP = 32;
    private static final int HAS_WRITER = 64;
    private static final int HAS_WITNESS = 128;
    private static final int HAS_LEADER = 2;

    private GroupFormat() {}

    public static void write(GroupMessage message, BytesWriter out) {
        switch (message) {
            case Submit submit -> writeSubmit(submit, out);
            case GroupMessage.Woken(var waiter) -> out.u8(WOKEN).varint(waiter);
            case GroupMessage.Announced(var index, var term, var notices) ->
                Notice.write(notices, out.u8(ANNOUNCED).varint(index).varint(term));
            case Answered answered -> writeAnswered(answered, out);
            case GroupMessage.EarlyReply(var witness, var index, var answered) -> {
                out.u8(EARLY_REPLY).varint(witness.term()).varint(witness.epoch());
                writeAnswered(answered, out.varint(index));
            }
            case GroupMessage.Decided decided -> writeDecided(decided, out);
            case GroupMessage.Outdated(var attemptId, var mayHaveRun, var start) -> {
                // Encoded as a reply to attempt 0, which earlier releases ignore. The sign carries mayHaveRun.
                writeHeader(ANSWERED, new AttemptId(attemptId.caller(), attemptId.number(), 0), out);
                ReplyFormat.write(Reply.number(mayHaveRun ? -start : start), out);
                out.varint(attemptId.attempt());
            }
            case Declined(var attemptId, var mayHaveRun, var leader) -> {
                writeHeader(DECLINED, attemptId, out);
                out.u8((mayHaveRun ? MAY_HAVE_RUN : 0) | (leader != null ? HAS_LEADER : 0));
                if (leader != null) {
                    out.i64(leader.bits());
                }
            }
            case AskRows(var term, var isMember, var transferId, var since, var appliedPage) ->
                out.u8(ASK_ROWS)
                        .varint(term)
                        .u8(isMember ? 1 : 0)
                        .i64(transferId)
                        .varint(since)
                        .varint(appliedPage);
            case Page page -> writePage(page, out);
            case GroupMessage.InDoubt(var header, var isBlocked) -> {
                header.writeTo(out.u8(IN_DOUBT));
                out.u8(isBlocked ? 1 : 0);
            }
            case GroupMessage.Dispute(var term, var index, var versions) -> {
                out.u8(DISPUTE).varint(term).varint(index).varint(versions.size());
                versions.forEach(version -> out.varint(version.position()).i32(version.checksum()));
            }
            case GroupMessage.Overruled(var term, var index) ->
                out.u8(OVERRULED).varint(term).varint(index);
            case GroupMessage.Outvoted(var applied) -> out.u8(OUTVOTED).varint(applied);
            case AskLeader() -> out.u8(ASK_LEADER);
            case KnownLeader(var leader) -> out.u8(KNOWN_LEADER).i64(leader.bits());
            case GroupMessage.AuditMessage audit -> AuditFormat.write(audit, out.u8(AUDIT));
        }
    }

    /// Uses the oldest of three encodings that can hold the reply.
    private static void writeAnswered(Answered answered, BytesWriter out) {
        boolean hasIndex = answered.logIndex() != 0;
        boolean isDetailed = hasIndex || answered.queuedMicros() != 0 || answered.ranMicros() != 0;
        int typeWithoutIndex = isDetailed ? ANSWERED_IN_DETAIL : ANSWERED;
        writeHeader(hasIndex ? ANSWERED_WITH_INDEX : typeWithoutIndex, answered.attemptId(), out);
        ReplyFormat.write(answered.reply(), out);
        out.varint(answered.micros());
        if (isDetailed) {
            out.varint(answered.queuedMicros()).varint(answered.ranMicros());
        }
        if (hasIndex) {
            out.varint(answered.logIndex());
        }
    }

    private static void writeDecided(GroupMessage.Decided decided, BytesWriter out) {
        writeHeader(DECIDED, decided.attemptId(), out);
        ReplyFormat.write(decided.reply(), out);
        out.varint(decided.micros()).varint(decided.ranMicros());
        out.varint(decided.readMicros()).varint(decided.prepareMicros()).varint(decided.acceptMicros());
    }

    private static void writeSubmit(Submit submit, BytesWriter out) {
        Client client = submit.client();
        GroupMessage.Waiter waiter = submit.waiter();
        Witness witness = submit.witness();
        boolean hasUser = !client.userRules().isEmpty();
        writeHeader(SUBMIT, submit.attemptId(), out);
        // The floor is written as its distance from the command's number, which makes a shorter varint.
        out.varint(submit.attemptId().number() - submit.floor()).varint(submit.after());
        out.u8((submit.mayHaveRun() ? MAY_HAVE_RUN : 0)
                | (submit.operation() instanceof GroupOperation.Transaction ? IS_TRANSACTION : 0)
                | (submit.operation() instanceof TransactionStep ? IS_STEP : 0)
                | (client.isResp3() ? IS_RESP3 : 0)
                | (hasUser ? HAS_USER : 0)
                | (waiter != null ? HAS_WAITER : 0)
                | (client.writerId() != 0 ? HAS_WRITER : 0)
                | (witness != null ? HAS_WITNESS : 0));
        out.varint(client.database());
        if (hasUser) {
            out.bytes(Value.of(client.userName()).bytes())
                    .bytes(Value.of(client.userRules()).bytes());
        }
        if (waiter != null) {
            out.varint(waiter.id()).varint(waiter.waitedMillis());
        }
        if (client.writerId() != 0) {
            out.i64(client.writerId());
        }
        if (witness != null) {
            out.varint(witness.term()).varint(witness.epoch());
        }
        if (submit.operation() instanceof TransactionStep step) {
            StepFormat.write(step, out);
            return;
        }
        List<Request> commands = submit.operation().commands();
        List<Watched> watched =
                submit.operation() instanceof GroupOperation.Transaction(_, var keys) ? keys : List.of();
        out.varint(commands.size());
        commands.forEach(command -> write(command, out));
        out.varint(watched.size());
        watched.forEach(element -> out.bytes(element.key().bytes()).varint(element.version()));
    }

    /// Writes a key that may be null.
    static void writeKey(@Nullable Key key, BytesWriter out) {
        out.u8(key == null ? 0 : 1);
        if (key != null) {
            out.bytes(key.bytes());
        }
    }

    static @Nullable Key readKey(BytesReader in) {
        return in.u8() == 0 ? null : Key.ofOwned(in.bytes());
    }

    private static void writePage(Page page, BytesWriter out) {
        out.u8(PAGE)
                .varint(page.term())
                .i64(page.transferId())
                .varint(page.number())
                .varint(page.previous());
        Range range = page.range();
        out.u8(range == null ? 0 : 1);
        if (range != null) {
            writeKey(range.after(), out);
            writeKey(range.upTo(), out);
            out.varint(range.rows().size());
            range.rows()
                    .forEach(element ->
                            writeRow(element.row(), out.bytes(element.key().bytes())));
            out.varint(range.unchangedKeys().size());
            range.unchangedKeys().forEach(key -> out.bytes(key.bytes()));
        }
        out.varint(page.changes().size());
        page.changes().forEach((key, row) -> {
            out.bytes(key.bytes()).u8(row == null ? 0 : 1);
            if (row != null) {
                writeRow(row, out);
            }
        });
        SnapshotEnd end = page.end();
        out.u8(end == null ? 0 : 1);
        if (end != null) {
            end.results()
                    .writeTo(out.varint(end.index()).varint(end.indexTerm()).i64(end.wallMillis()));
        }
    }

    private static void writeRow(Row row, BytesWriter out) {
        row.item().writeTo(out.varint(row.index()));
    }

    private static Row readRow(BytesReader in) {
        long index = in.varint();
        return new Row(Item.readFrom(in), index);
    }

    private static Page readPage(BytesReader in) {
        long term = in.varint();
        long transferId = in.i64();
        long number = in.varint();
        long previous = in.varint();
        Range range = in.u8() == 0 ? null : readRange(in);
        SortedMap<Key, @Nullable Row> changes = new TreeMap<>();
        // Each element takes at least one byte, so the remaining bytes limit a valid count.
        int count = in.count(in.remaining());
        for (int i = 0; i < count; i++) {
            Key key = Key.ofOwned(in.bytes());
            changes.put(key, in.u8() == 0 ? null : readRow(in));
        }
        SnapshotEnd end =
                in.u8() == 0 ? null : new SnapshotEnd(in.varint(), in.varint(), in.i64(), ResultMemory.readFrom(in));
        return new Page(term, transferId, number, previous, range, changes, end);
    }

    private static Range readRange(BytesReader in) {
        Key after = readKey(in);
        Key upTo = readKey(in);
        int changedCount = in.count(in.remaining());
        List<KeyedRow> rows = new ArrayList<>(changedCount);
        for (int i = 0; i < changedCount; i++) {
            rows.add(new KeyedRow(Key.ofOwned(in.bytes()), readRow(in)));
        }
        int unchangedCount = in.count(in.remaining());
        List<Key> unchangedKeys = new ArrayList<>(unchangedCount);
        for (int i = 0; i < unchangedCount; i++) {
            unchangedKeys.add(Key.ofOwned(in.bytes()));
        }
        return new Range(after, upTo, rows, unchangedKeys);
    }

    /// Writes the message type and the id of the attempt.
    private static void writeHeader(int messageType, AttemptId attemptId, BytesWriter out) {
        out.u8(messageType);
        attemptId.caller().writeTo(out);
        out.varint(attemptId.number()).varint(attemptId.attempt());
    }

    static void write(Request command, BytesWriter out) {
        out.varint(command.size());
        for (int i = 0; i < command.size(); i++) {
            out.shared(command.bytesAt(i));
        }
    }

    public static GroupMessage read(BytesReader in) {
        int messageType = in.u8();
        return switch (messageType) {
            case ASK_ROWS -> new AskRows(in.varint(), in.u8() != 0, in.i64(), in.varint(), in.varint());
            case PAGE -> readPage(in);
            case WOKEN -> new GroupMessage.Woken(in.varint());
            case ANNOUNCED -> new GroupMessage.Announced(in.varint(), in.varint(), Notice.read(in));
            case IN_DOUBT -> new GroupMessage.InDoubt(TransactionHeader.readFrom(in), in.u8() != 0);
            case EARLY_REPLY -> readEarlyReply(in);
            case DISPUTE ->
                new GroupMessage.Dispute(in.varint(), in.varint(), StepFormat.readList(in, GroupFormat::readVersion));
            case OVERRULED -> new GroupMessage.Overruled(in.varint(), in.varint());
            case OUTVOTED -> new GroupMessage.Outvoted(in.varint());
            case ASK_LEADER -> new AskLeader();
            case KNOWN_LEADER -> new KnownLeader(new NodeId(in.i64()));
            case AUDIT -> AuditFormat.read(in);
            default -> readWithAttemptId(messageType, in);
        };
    }

    private static GroupMessage.RowVersion readVersion(BytesReader in) {
        return new GroupMessage.RowVersion(in.count(Integer.MAX_VALUE), in.i32());
    }

    private static GroupMessage readEarlyReply(BytesReader in) {
        Witness witness = new Witness(in.varint(), in.varint());
        long index = in.varint();
        if (!(readWithAttemptId(in.u8(), in) instanceof Answered answered)) {
            throw new MalformedBytes("an early reply contains no reply");
        }
        return new GroupMessage.EarlyReply(witness, index, answered);
    }

    /// Decodes the rest of a message that starts with the id of an attempt.
    private static GroupMessage readWithAttemptId(int messageType, BytesReader in) {
        AttemptId attemptId = new AttemptId(Caller.readFrom(in), in.varint(), in.count(Integer.MAX_VALUE));
        return switch (messageType) {
            case SUBMIT -> readSubmit(attemptId, in);
            case ANSWERED ->
                // Real attempts start at 1. Attempt 0 marks an `Outdated`.
                attemptId.attempt() == 0
                        ? readOutdated(attemptId, in)
                        : new Answered(attemptId, ReplyFormat.read(in), in.varint());
            case ANSWERED_IN_DETAIL ->
                new Answered(attemptId, ReplyFormat.read(in), in.varint(), in.varint(), in.varint());
            case ANSWERED_WITH_INDEX ->
                new Answered(attemptId, ReplyFormat.read(in), in.varint(), in.varint(), in.varint(), in.varint());
            case DECIDED ->
                new GroupMessage.Decided(
                        attemptId,
                        ReplyFormat.read(in),
                        in.varint(),
                        in.varint(),
                        in.varint(),
                        in.varint(),
                        in.varint());
            case DECLINED -> {
                int flags = in.u8();
                @Nullable NodeId leader = (flags & HAS_LEADER) != 0 ? new NodeId(in.i64()) : null;
                yield new Declined(attemptId, (flags & MAY_HAVE_RUN) != 0, leader);
            }
            default -> throw new MalformedBytes("unknown type of group message: " + messageType);
        };
    }

    private static GroupMessage readOutdated(AttemptId attemptId, BytesReader in) {
        if (!(ReplyFormat.read(in) instanceof Reply.Int(var start))) {
            throw new MalformedBytes("the reply to attempt 0 contains no start number");
        }
        AttemptId refusedAttempt = new AttemptId(attemptId.caller(), attemptId.number(), in.count(Integer.MAX_VALUE));
        return new GroupMessage.Outdated(refusedAttempt, start < 0, Math.abs(start));
    }

    private static Submit readSubmit(AttemptId attemptId, BytesReader in) {
        long floor = attemptId.number() - in.varint();
        long after = in.varint();
        int flags = in.u8();
        int database = in.count(Integer.MAX_VALUE);
        String userName =
                (flags & HAS_USER) == 0 ? "" : Value.ofOwned(in.bytes()).toString();
        String userRules =
                (flags & HAS_USER) == 0 ? "" : Value.ofOwned(in.bytes()).toString();
        GroupMessage.Waiter waiter =
                (flags & HAS_WAITER) == 0 ? null : new GroupMessage.Waiter(in.varint(), in.varint());
        long writer = (flags & HAS_WRITER) == 0 ? 0 : in.i64();
        Witness witness = (flags & HAS_WITNESS) == 0 ? null : new Witness(in.varint(), in.varint());
        return new Submit(
                attemptId,
                floor,
                after,
                (flags & MAY_HAVE_RUN) != 0,
                new Client(database, (flags & IS_RESP3) != 0, userName, userRules, writer),
                waiter,
                (flags & IS_STEP) != 0 ? StepFormat.read(in) : readOperation((flags & IS_TRANSACTION) != 0, in),
                witness);
    }

    private static GroupOperation readOperation(boolean isTransaction, BytesReader in) {
        List<Request> commands = StepFormat.readList(in, GroupFormat::readRequest);
        return GroupOperation.of(isTransaction, StepFormat.readWatched(in), commands);
    }

    static Request readRequest(BytesReader in) {
        byte[][] arguments = new byte[in.count(in.remaining())][];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = in.bytes();
        }
        return Request.ofBytes(arguments);
    }
}
