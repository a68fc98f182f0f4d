package io.murmur.access.rules;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/// The newest change of a user.
///
/// @param text what [User#text] returned; null if the user was deleted
/// @param millis wall time of the change
/// @param node the node that made it
public record UserRecord(@Nullable String text, long millis, NodeId node) {

    /// Of two changes the later one holds. Two at the same time never tie, so that all nodes keep the same one.
    private static final Comparator<UserRecord> BY_AGE = Comparator.comparingLong(UserRecord::millis)
            .thenComparing(UserRecord::node)
            .thenComparing(UserRecord::text, Comparator.nullsLast(Comparator.naturalOrder()));

    UserRecord newest(UserRecord other) {
        return BY_AGE.compare(this, other) >= 0 ? this : other;
    }

    void writeTo(BytesWriter out) {
        out.i64(millis).i64(node.bits()).u8(text == null ? 0 : 1);
        if (text != null) {
            out.bytes(text.getBytes(StandardCharsets.UTF_8));
        }
    }

    static UserRecord readFrom(BytesReader in) {
        long millis = in.i64();
        NodeId node = new NodeId(in.i64());
        return new UserRecord(in.u8() == 0 ? null : new String(in.bytes(), StandardCharsets.UTF_8), millis, node);
    }
}
