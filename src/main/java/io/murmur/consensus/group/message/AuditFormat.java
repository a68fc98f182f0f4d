package io.murmur.consensus.group.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.consensus.group.message.GroupMessage.AskDigests;
import io.murmur.consensus.group.message.GroupMessage.AskHeld;
import io.murmur.consensus.group.message.GroupMessage.AskLogEnd;
import io.murmur.consensus.group.message.GroupMessage.AuditMessage;
import io.murmur.consensus.group.message.GroupMessage.Condition;
import io.murmur.consensus.group.message.GroupMessage.Digests;
import io.murmur.consensus.group.message.GroupMessage.Held;
import io.murmur.consensus.group.message.GroupMessage.HeldRow;
import io.murmur.consensus.group.message.GroupMessage.LogEnd;
import io.murmur.consensus.group.message.GroupMessage.ReplicaStatus;
import io.murmur.consensus.group.message.GroupMessage.RowDigest;
import io.murmur.consensus.group.message.GroupMessage.Scope;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Encodes and decodes the messages with which `bin/murmur verify` compares replicas ([AuditMessage]). [GroupFormat]
/// calls this class after it has handled the byte that marks such a message.
final class AuditFormat {

    private static final int ASK_DIGESTS = 1;
    private static final int DIGESTS = 2;
    private static final int ASK_HELD = 3;
    private static final int HELD = 4;
    private static final int ASK_LOG_END = 5;
    private static final int LOG_END = 6;

    /// The upper four bits of the type of a request are the index of its scope in this list.
    private static final List<Scope> SCOPES = List.of(Scope.KEYS, Scope.REGISTERS, Scope.SURVIVORS);

    private static final int SCOPE_SHIFT = 4;

    private AuditFormat() {}

    static void write(AuditMessage message, BytesWriter out) {
        switch (message) {
            case AskDigests(var requestId, var after, var scope) ->
                GroupFormat.writeKey(
                        after,
                        out.u8(ASK_DIGESTS | SCOPES.indexOf(scope) << SCOPE_SHIFT)
                                .i64(requestId));
            case Digests(var requestId, var status, var rows, var upTo) -> {
                write(status, out.u8(DIGESTS).i64(requestId));
                out.varint(rows.size());
                rows.forEach(
                        row -> out.bytes(row.key().bytes()).varint(row.index()).i64(row.digest()));
                GroupFormat.writeKey(upTo, out);
            }
            case AskHeld(var requestId, var keys, var scope) -> {
                out.u8(ASK_HELD | SCOPES.indexOf(scope) << SCOPE_SHIFT)
                        .i64(requestId)
                        .varint(keys.size());
                keys.forEach(key -> out.bytes(key.bytes()));
            }
            case AskLogEnd(var requestId, var discard) ->
                out.u8(ASK_LOG_END).i64(requestId).i64(discard);
            case LogEnd(var requestId, var status, var generation, var term, var index) -> {
                write(status, out.u8(LOG_END).i64(requestId));
                out.i64(generation).varint(term).varint(index);
            }
            case Held(var requestId, var status, var rows) -> {
                write(status, out.u8(HELD).i64(requestId));
                out.varint(rows.size());
                rows.forEach(row -> write(row, out));
            }
        }
    }

    private static void write(ReplicaStatus status, BytesWriter out) {
        NodeId leader = status.leader();
        out.varint(status.applied()).u8(codeOf(status.condition())).u8(leader == null ? 0 : 1);
        if (leader != null) {
            out.i64(leader.bits());
        }
    }

    private static int codeOf(Condition condition) {
        return switch (condition) {
            case WHOLE -> 0;
            case FETCHING -> 1;
            case UNREADABLE -> 2;
        };
    }

    private static void write(HeldRow row, BytesWriter out) {
        out.varint(row.index());
        if (row.exists()) {
            out.i64(row.digest())
                    .bytes(row.type().getBytes(StandardCharsets.UTF_8))
                    .varint(row.bytes())
                    .bytes(row.start().bytes())
                    .i64(row.expiresAt());
        }
    }

    static AuditMessage read(BytesReader in) {
        int type = in.u8();
        if (type >>> SCOPE_SHIFT >= SCOPES.size()) {
            throw new MalformedBytes("unknown type of audit message: " + type);
        }
        Scope scope = SCOPES.get(type >>> SCOPE_SHIFT);
        int kind = type & ((1 << SCOPE_SHIFT) - 1);
        long requestId = in.i64();
        return switch (kind) {
            case ASK_DIGESTS -> new AskDigests(requestId, GroupFormat.readKey(in), scope);
            case DIGESTS ->
                new Digests(
                        requestId,
                        readStatus(in),
                        StepFormat.readList(in, AuditFormat::readDigest),
                        GroupFormat.readKey(in));
            case ASK_HELD ->
                new AskHeld(requestId, StepFormat.readList(in, reader -> Key.ofOwned(reader.bytes())), scope);
            case ASK_LOG_END -> new AskLogEnd(requestId, in.i64());
            case LOG_END -> new LogEnd(requestId, readStatus(in), in.i64(), in.varint(), in.varint());
            case HELD -> new Held(requestId, readStatus(in), StepFormat.readList(in, AuditFormat::readHeldRow));
            default -> throw new MalformedBytes("unknown type of audit message: " + kind);
        };
    }

    private static ReplicaStatus readStatus(BytesReader in) {
        long applied = in.varint();
        int code = in.u8();
        Condition condition = switch (code) {
            case 0 -> Condition.WHOLE;
            case 1 -> Condition.FETCHING;
            case 2 -> Condition.UNREADABLE;
            default -> throw new MalformedBytes("unknown replica condition: " + code);
        };
        @Nullable NodeId leader = in.u8() == 0 ? null : new NodeId(in.i64());
        return new ReplicaStatus(applied, condition, leader);
    }

    private static RowDigest readDigest(BytesReader in) {
        return new RowDigest(Key.ofOwned(in.bytes()), in.varint(), in.i64());
    }

    private static HeldRow readHeldRow(BytesReader in) {
        // Index 0 stands for an absent key, and no further fields follow.
        long index = in.varint();
        return index == 0
                ? HeldRow.NONE
                : new HeldRow(
                        index,
                        in.i64(),
                        new String(in.bytes(), StandardCharsets.UTF_8),
                        in.varint(),
                        Value.ofOwned(in.bytes()),
                        in.i64());
    }
}
