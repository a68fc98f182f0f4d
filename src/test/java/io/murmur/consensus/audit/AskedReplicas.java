package io.murmur.consensus.audit;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.MemoryRows;
import io.murmur.consensus.group.message.GroupFormat;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupMessage.AskDigests;
import io.murmur.consensus.group.message.GroupMessage.AskHeld;
import io.murmur.consensus.group.message.GroupMessage.Condition;
import io.murmur.consensus.group.message.GroupMessage.Digests;
import io.murmur.consensus.group.message.GroupMessage.Held;
import io.murmur.consensus.group.message.GroupMessage.ReplicaStatus;
import io.murmur.consensus.group.message.GroupMessage.ToAuditor;
import io.murmur.consensus.group.rows.KeyedRow;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.consensus.group.snapshot.RowSummaries;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Value;
import io.murmur.machine.dialogue.Correlations;
import io.murmur.machine.dialogue.DialogueTable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Three replicas that reply to an [Inquiry]. A test changes their rows one by one, either consistently with a log or
/// not.
final class AskedReplicas {

    private static final int PAGE_ROWS = 50;

    /// One replica.
    static final class Replica {
        final NodeId node;
        final MemoryRows rows = new MemoryRows(new TreeMap<>());
        long applied;
        /// The number of log entries that the replica has not applied yet.
        long unapplied;
        Condition condition = Condition.WHOLE;

        @Nullable
        NodeId leader = new NodeId(1);

        boolean isSilent;

        private Replica(NodeId node) {
            this.node = node;
        }

        /// Applies a log entry; without a value it deletes the key.
        void apply(long index, String key, @Nullable String value) {
            applied = index;
            if (value == null) {
                rows.remove(Key.of(key));
            } else {
                put(index, key, value);
            }
        }

        void put(long index, String key, String value) {
            rows.put(Key.of(key), new Row(Item.text(Value.of(value).bytes()), index));
        }

        private @Nullable ToAuditor answer(Message asked) {
            ReplicaStatus standing = new ReplicaStatus(applied, condition, leader);
            return switch (asked) {
                case AskDigests(var question, var after, _) -> {
                    List<KeyedRow> page = rows.readPage(new WantedRows(after, PAGE_ROWS));
                    yield condition == Condition.WHOLE
                            ? RowSummaries.digests(
                                    question,
                                    standing,
                                    page,
                                    page.isEmpty() ? null : page.getLast().key())
                            : new Digests(question, standing, List.of(), null);
                }
                case AskHeld held ->
                    condition == Condition.WHOLE
                            ? RowSummaries.held(held, standing, rows, RowSummaries.plainContents(rows))
                            : new Held(held.requestId(), standing, List.of());
                case GroupMessage.AskLogEnd(var question, _) ->
                    new GroupMessage.LogEnd(question, standing, 1, 1, applied + unapplied);
                default -> null;
            };
        }
    }

    private record Sent(Replica to, GroupMessage message) {}

    final List<Replica> all = new ArrayList<>();
    final List<NodeId> nodes = new ArrayList<>();
    final Correlations numbers = new DialogueTable(1).open();
    /// The number of messages that the replicas received.
    int asked;
    /// Runs before each reply.
    Runnable meanwhile = () -> {};

    private final ArrayDeque<Sent> sent = new ArrayDeque<>();
    private final Outputs<Void> out =
            (to, message, _) -> sent.add(new Sent(all.get((int) to.bits() - 1), throughBytes((GroupMessage) message)));

    AskedReplicas() {
        for (int i = 1; i <= 3; i++) {
            all.add(new Replica(new NodeId(i)));
            nodes.add(new NodeId(i));
        }
    }

    /// Applies a log entry on all replicas.
    void applyAll(long index, String key, @Nullable String value) {
        all.forEach(replica -> replica.apply(index, key, value));
    }

    private static GroupMessage throughBytes(GroupMessage message) {
        BytesWriter bytes = new BytesWriter(100);
        GroupFormat.write(message, bytes);
        BytesReader in = new BytesReader(bytes.toByteArray());
        GroupMessage read = GroupFormat.read(in);
        in.expectEnd();
        return read;
    }

    /// Runs an inquiry to completion.
    <R> R run(Inquiry<R> inquiry) {
        long millis = 0;
        inquiry.begin(new Now(0, 0), out);
        while (!inquiry.isDone()) {
            Now now = new Now(millis * 1_000_000, 0);
            Sent next = sent.poll();
            if (next == null) {
                millis += 100;
                inquiry.tick(now, out);
                continue;
            }
            asked++;
            meanwhile.run();
            ToAuditor answer = next.to().isSilent ? null : next.to().answer(next.message());
            if (answer != null) {
                inquiry.onReply(next.to().node, (ToAuditor) throughBytes(answer), now, out);
            }
        }
        return inquiry.report();
    }
}
