package io.murmur.consensus.group.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// The reply of a group to [CutStep#FREEZE]. It describes the group at the moment at which a backup froze its rows.
///
/// @param mark the random number with which the group replied to [CutStep#HOLD]. It shows that this hold lasted until
///     the freeze
/// @param wallMillis the group's time
/// @param lastToken the last fencing token that the group has issued, or 0
/// @param prepared the transactions that the group has prepared, but not yet committed or aborted
/// @param committed the transactions that the group has committed and still remembers. Only a transaction's home
///     group, which stores the decision, lists it here
/// @param stream the stream of the group's change feed, or empty if it has none
/// @param position the last entry of that stream whose change the rows have
public record FrozenGroup(
        long mark,
        long wallMillis,
        long lastToken,
        List<TransactionId> prepared,
        List<TransactionId> committed,
        String stream,
        String position) {

    public Reply asReply() {
        BytesWriter out = new BytesWriter(0).i64(mark).i64(wallMillis).i64(lastToken);
        writeIds(prepared, out);
        writeIds(committed, out);
        if (!stream.isEmpty()) {
            out.bytes(Value.of(stream).bytes()).bytes(Value.of(position).bytes());
        }
        return Reply.bulk(out.toByteArray());
    }

    private static void writeIds(List<TransactionId> ids, BytesWriter out) {
        out.varint(ids.size());
        ids.forEach(id -> id.writeTo(out));
    }

    /// Returns the time at which a backup reads the frozen rows. With a change feed, the backup also takes the keys
    /// that have expired but are not deleted yet, because an open transaction may have renewed them in time.
    public long readMillis() {
        return stream.isEmpty() ? wallMillis : 0;
    }

    /// Decodes the bytes of a reply.
    public static FrozenGroup of(byte[] reply) {
        BytesReader in = new BytesReader(reply);
        return new FrozenGroup(
                in.i64(),
                in.i64(),
                in.i64(),
                StepFormat.readList(in, TransactionId::readFrom),
                StepFormat.readList(in, TransactionId::readFrom),
                readText(in),
                readText(in));
    }

    /// Returns the transactions in an argument of [#commitArgumentsOf], as a change feed names them.
    public static List<String> namesIn(Value commitArgument) {
        List<String> names = new ArrayList<>();
        for (BytesReader in = new BytesReader(commitArgument.bytes()); !in.isAtEnd(); ) {
            names.add(TransactionId.readFrom(in).toString());
        }
        return names;
    }

    private static String readText(BytesReader in) {
        return in.isAtEnd() ? "" : new String(in.bytes(), StandardCharsets.UTF_8);
    }

    /// Returns the argument of [CutStep#COMMIT] for each group of a cut. The argument lists the transactions that are
    /// prepared in that group and committed in their home group. It is empty if there are none.
    public static List<Value> commitArgumentsOf(List<FrozenGroup> groups) {
        Set<TransactionId> committed = new LinkedHashSet<>();
        groups.forEach(group -> committed.addAll(group.committed()));
        return groups.stream()
                .map(group -> {
                    BytesWriter ids = new BytesWriter(0);
                    group.prepared().stream().filter(committed::contains).forEach(id -> id.writeTo(ids));
                    return Value.ofOwned(ids.toByteArray());
                })
                .toList();
    }
}
