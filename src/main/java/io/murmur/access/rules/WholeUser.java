package io.murmur.access.rules;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/// A change that replaces everything older: a deletion, or any change in a cluster that cannot store [UserRights] yet.
///
/// @param text the result of [User#text], or null if the user was deleted
/// @param millis the wall-clock time of the change
/// @param node the node that made the change
public record WholeUser(@Nullable String text, long millis, NodeId node) implements UserRecord {

    /// Orders changes by time, so that the later change wins. Ties are broken deterministically, so that all nodes
    /// keep the same change.
    private static final Comparator<WholeUser> OLDEST_FIRST = Comparator.comparingLong(WholeUser::millis)
            .thenComparing(WholeUser::node)
            .thenComparing(WholeUser::text, Comparator.nullsLast(Comparator.naturalOrder()));

    /// Returns a change that is newer than `replaced`, even if the clock was set back.
    public static WholeUser replacing(@Nullable UserRecord replaced, @Nullable String text, long millis, NodeId node) {
        long earliest = replaced == null ? 0 : replaced.rights().latestMillis() + 1;
        return new WholeUser(text, Math.max(millis, earliest), node);
    }

    @Override
    public UserRights rights() {
        return RightsEditor.convert(this);
    }

    WholeUser newest(WholeUser other) {
        return OLDEST_FIRST.compare(this, other) >= 0 ? this : other;
    }

    void writeTo(BytesWriter out) {
        out.i64(millis).i64(node.bits()).u8(text == null ? 0 : 1);
        if (text != null) {
            out.bytes(text.getBytes(StandardCharsets.UTF_8));
        }
    }

    static WholeUser readFrom(BytesReader in) {
        long millis = in.i64();
        NodeId node = new NodeId(in.i64());
        return new WholeUser(in.u8() == 0 ? null : new String(in.bytes(), StandardCharsets.UTF_8), millis, node);
    }
}
