package io.murmur.leaderless.value.type.hyperloglog;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.encoding.hyperloglog.HyperLogLog;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Addition;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.NewEvents;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.change.Terms;
import io.murmur.leaderless.value.change.TypeChange;
import io.murmur.machine.Safeguard;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Adds elements to a HyperLogLog (`PFADD`; see `src/docs/internals/types.md`, "HyperLogLogs").
///
/// The event normally holds only the added elements, because other replicas may have deleted some of the existing
/// additions. When there are [#COMBINE_INTERVAL] additions, the write takes the general route, and replaces them with
/// their union.
///
/// @param sketch the sketch of the added elements
public record HyperLogLogAdd(HyperLogLog sketch) implements TypeChange {

    public static final int KIND = 0;

    /// An addition combines all additions of the key when their number reaches this constant.
    public static final int COMBINE_INTERVAL = 8;

    @Override
    public @Nullable Refusal refusalOf(StoredObject current, Terms terms) {
        return HyperLogLogView.hasOtherType(current, terms.conflict(), terms.wallMillis()) ? Refusal.WRONG_TYPE : null;
    }

    @Override
    public StoredObject applyTo(StoredObject current, NewEvents events, Terms terms) {
        boolean combines = !terms.isEnabled(Safeguard.COMBINE_HYPERLOGLOG_AFTER_QUORUM)
                || (terms.attempt() == Attempt.GENERAL && isDueToCombine(current, terms));
        HyperLogLog added = combines
                ? HyperLogLog.union(List.of(sketch, HyperLogLogAddition.in(current, terms.wallMillis())))
                : sketch;
        // The event must be later than all elements of collections. Otherwise a hidden collection would determine the
        // type of the key.
        NewEvents adjusted = events.laterThan(current, sibling -> sibling.element() != null && sibling.isValue())
                .notBefore(terms.wallMillis());
        var written = new Sibling(
                adjusted.first(), adjusted.hybridTime(), terms.operation(), null, null, new HyperLogLogAddition(added));
        return Addition.apply(
                current, sibling -> combines && isLiveAddition(sibling, current, terms), List.of(written), terms);
    }

    private static boolean isLiveAddition(Sibling sibling, StoredObject object, Terms terms) {
        return sibling.part() instanceof HyperLogLogAddition && object.expiryTimeOf(sibling) > terms.wallMillis();
    }

    private static boolean isDueToCombine(StoredObject object, Terms terms) {
        return object.siblings().stream()
                                .filter(sibling -> isLiveAddition(sibling, object, terms))
                                .count()
                        + 1
                >= COMBINE_INTERVAL;
    }

    /// Combined additions cannot be separated again, so the replica must first learn which of them were deleted.
    @Override
    public boolean needsQuorum(StoredObject before, StoredObject after, Terms terms) {
        return isDueToCombine(before, terms) || TypeChange.super.needsQuorum(before, after, terms);
    }

    /// Returns 1 if the change creates the key or alters the sketch, and otherwise 0.
    @Override
    public long replyNumber(StoredObject before, Terms terms) {
        HyperLogLog visible = HyperLogLogView.of(before, terms.conflict(), terms.wallMillis());
        return !terms.shows(before) || (visible != null && !visible.includes(sketch)) ? 1 : 0;
    }

    @Override
    public void writeTo(BytesWriter out) {
        sketch.writeTo(out.u8(KIND));
    }

    /// Reads the rest of a change after its kind.
    public static HyperLogLogAdd read(BytesReader in) {
        return new HyperLogLogAdd(HyperLogLog.readFrom(in));
    }
}
