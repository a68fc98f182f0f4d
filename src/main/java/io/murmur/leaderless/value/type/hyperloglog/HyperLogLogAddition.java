package io.murmur.leaderless.value.type.hyperloglog;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.encoding.hyperloglog.HyperLogLog;
import io.murmur.encoding.hyperloglog.RedisForm;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.Part;
import io.murmur.leaderless.value.PartWords;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One addition to a HyperLogLog. It holds the sketch of the added elements. If its writer combined earlier
/// additions, the sketch includes them too. Readers see the union of all additions.
///
/// @param sketch the sketch, which is empty if the key was created without an element
public record HyperLogLogAddition(HyperLogLog sketch) implements Part {

    public static final int KIND = 7;

    private static final int FLAG_EXPIRES = 1;

    /// Returns the sketch of a sibling, or null if the sibling is not an addition to a HyperLogLog.
    public static @Nullable HyperLogLog sketchOf(Sibling sibling) {
        return sibling.part() instanceof HyperLogLogAddition(var sketch) ? sketch : null;
    }

    /// Returns the union of all additions in the object that have not expired.
    ///
    /// @param wallMillis the time that decides whether an addition has expired
    public static HyperLogLog in(StoredObject object, long wallMillis) {
        List<HyperLogLog> sketches = new ArrayList<>();
        for (Sibling sibling : object.siblings()) {
            HyperLogLog sketch = sketchOf(sibling);
            if (sketch != null && object.expiryTimeOf(sibling) > wallMillis) {
                sketches.add(sketch);
            }
        }
        return sketches.isEmpty() ? HyperLogLog.EMPTY : HyperLogLog.union(sketches);
    }

    @Override
    public int kind() {
        return KIND;
    }

    @Override
    public PartWords descriptions() {
        return new PartWords(
                "seen, about " + sketch.estimate(),
                "addition",
                "the union of %s",
                "the elements of %s",
                "is united",
                "hidden: the value is no HyperLogLog");
    }

    @Override
    public int length() {
        return sketch.length();
    }

    @Override
    public @Nullable Value combineWith(@Nullable Value plainValue, StoredObject object, long wallMillis) {
        HyperLogLog added = in(object, wallMillis);
        if (plainValue == null) {
            return Value.ofOwned(RedisForm.write(added));
        }
        // A plain value may be a HyperLogLog in Redis's format, for example after a `SET`.
        HyperLogLog plainSketch = RedisForm.read(plainValue.bytes());
        return plainSketch == null
                ? null
                : Value.ofOwned(RedisForm.write(HyperLogLog.union(List.of(plainSketch, added))));
    }

    @Override
    public void writeTo(Sibling sibling, BytesWriter out) {
        Expiry expiry = sibling.expiry();
        out.u8(KIND).u8(expiry == null ? 0 : FLAG_EXPIRES);
        if (expiry != null) {
            out.i64(expiry.atMillis());
        }
        sketch.writeTo(out);
    }

    /// Reads an encoded addition, and returns `event` with that content.
    public static Sibling read(Sibling event, BytesReader in) {
        int flags = in.u8();
        if ((flags & ~FLAG_EXPIRES) != 0) {
            throw new MalformedBytes("registers have flags " + flags + " that are not known to this version");
        }
        Expiry expiry = flags == 0 ? null : Expiry.at(in.i64());
        return event.with(null, expiry, new HyperLogLogAddition(HyperLogLog.readFrom(in)));
    }
}
