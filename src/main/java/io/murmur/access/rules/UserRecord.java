package io.murmur.access.rules;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/// The latest change of a user.
///
/// @param text the result of [User#text], or null if the user was deleted
/// @param millis the wall-clock time of the change
/// @param node the node that made the change
public record UserRecord(@Nullable String text, long millis, NodeId node) {

    /// Orders changes by time, so that the later change wins. Ties are broken deterministically, so that all nodes
    /// keep the same change.
    private static final Comparator<UserRecord> OLDEST_FIRST = Comparator.comparingLong(UserRecord::millis)
            .thenComparing(UserRecord::node)
            .thenComparing(UserRecord::text, Comparator.nullsLast(Comparator.naturalOrder()));

    UserRecord newest(UserRecord other) {
        return OLDEST_FIRST.compare(this, other) >= 0 ? this : other;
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
