package io.murmur.leaderless.value;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/// Encodes and decodes a [StoredObject]. The encoding is canonical, and is the same on disk and on the wire
/// (`src/main/java/io/murmur/leaderless/FORMATS.md`, "Object").
///
/// Each sibling has its own CRC32C checksum, which is verified on every decoding. So corruption is found at the first
/// read, and does not spread to other replicas.
public final class ObjectCodec {

    static final int TYPE_REGISTER = 1;
    private static final int FLAG_SUPERSEDED = 2;
    private static final int SIBLING_DELETE = 0;
    private static final int SIBLING_VALUE = 1;
    private static final int SIBLING_EXPIRING_VALUE = 2;
    private static final int SIBLING_EXPIRY = 3;
    private static final int SIBLING_EXPIRY_WITH_VIEW = 20;
    static final int SIBLING_BYTES_MIN = 32;

    /// Reads the parts of all data types.
    @FunctionalInterface
    public interface PartReader {

        /// Reads the content of a sibling that has a part, as [Part#writeTo] has written it.
        ///
        /// @param kind the code of the part's kind, which the caller has already read
        /// @throws MalformedBytes when this version does not know the kind
        Sibling read(int kind, Sibling event, BytesReader in);
    }

    private ObjectCodec() {}

    static byte[] encode(StoredObject object) {
        BytesWriter out = new BytesWriter(64 + estimateSize(object));
        out.u8(TYPE_REGISTER);
        out.u8(object.superseded().isEmpty() ? 0 : FLAG_SUPERSEDED);
        object.context().writeTo(out);
        out.varint(object.siblings().size());
        for (Sibling sibling : object.siblings()) {
            int start = out.size();
            sibling.dot().writeTo(out);
            out.i64(sibling.hybridTime());
            sibling.operation().writeTo(out);
            writeContent(sibling, out);
            out.i32(out.crc32c(start));
        }
        if (!object.superseded().isEmpty()) {
            int start = out.size();
            object.superseded().writeTo(out);
            out.i32(out.crc32c(start));
        }
        return out.toByteArray();
    }

    private static void writeContent(Sibling sibling, BytesWriter out) {
        Part part = sibling.part();
        if (part != null) {
            part.writeTo(sibling, out);
            return;
        }
        Value value = sibling.value();
        Expiry expiry = sibling.expiry();
        VersionVector appliesTo = expiry == null ? null : expiry.appliesTo();
        if (value != null && expiry != null) {
            out.u8(SIBLING_EXPIRING_VALUE).i64(expiry.atMillis()).shared(value.bytes());
        } else if (value != null) {
            out.u8(SIBLING_VALUE).shared(value.bytes());
        } else if (expiry != null && appliesTo != null) {
            Expiry.View view = expiry.view();
            appliesTo.writeTo(out.u8(view == null ? SIBLING_EXPIRY : SIBLING_EXPIRY_WITH_VIEW)
                    .i64(expiry.atMillis())
                    .i64(expiry.issuedMillis()));
            if (view != null) {
                out.varint(view.floorMillis())
                        .varint(view.longestMillis() - expiry.atMillis())
                        .varint(view.alsoExpired().size());
                view.alsoExpired().forEach(dot -> dot.writeTo(out));
            }
        } else {
            out.u8(SIBLING_DELETE);
        }
    }

    /// Decodes an object that fills the whole array `encoded`. The object keeps this array as its encoded form.
    ///
    /// @param parts the reader for the parts of all known data types
    /// @throws MalformedBytes when the bytes are not an object or a checksum does not match
    public static StoredObject decode(byte[] encoded, PartReader parts) {
        BytesReader in = new BytesReader(encoded);
        int type = in.u8();
        if (type != TYPE_REGISTER) {
            throw new MalformedBytes("objects of type " + type + " are not known to this version");
        }
        int flags = in.u8();
        if ((flags & ~FLAG_SUPERSEDED) != 0) {
            throw new MalformedBytes("an object has flags " + flags + " that are not known to this version");
        }
        VersionVector context = VersionVector.readFrom(in);
        List<Sibling> siblings = siblings(in, encoded, context, parts);
        Totals superseded = (flags & FLAG_SUPERSEDED) == 0 ? Totals.EMPTY : readSupersededTotals(in, encoded, context);
        in.expectEnd();
        return StoredObject.decoded(context, siblings, superseded, encoded);
    }

    private static List<Sibling> siblings(BytesReader in, byte[] encoded, VersionVector context, PartReader parts) {
        int count = in.count(in.remaining() / SIBLING_BYTES_MIN);
        Sibling[] siblings = new Sibling[count];
        CRC32C checksum = new CRC32C();
        for (int i = 0; i < count; i++) {
            int start = in.position();
            Dot dot = Dot.readFrom(in);
            if (i > 0 && siblings[i - 1].isWrittenBy(dot.actor())) {
                // One instance for each writer saves memory, and makes dots fast to compare.
                dot = new Dot(siblings[i - 1].dot().actor(), dot.counter());
            }
            Sibling sibling = readSibling(dot, in.i64(), OperationId.readFrom(in), in, parts);
            checksum.reset();
            checksum.update(encoded, start, in.position() - start);
            if (in.i32() != (int) checksum.getValue()) {
                throw new MalformedBytes("the checksum of sibling " + dot + " does not match its bytes");
            }
            if (!context.covers(dot) || (i > 0 && siblings[i - 1].dot().compareTo(dot) >= 0)) {
                throw new MalformedBytes("sibling " + dot + " is out of order or outside of its context");
            }
            siblings[i] = sibling;
        }
        return List.of(siblings);
    }

    private static Totals readSupersededTotals(BytesReader in, byte[] encoded, VersionVector context) {
        int start = in.position();
        Totals superseded = Totals.readFrom(in);
        CRC32C checksum = new CRC32C();
        checksum.update(encoded, start, in.position() - start);
        if (in.i32() != (int) checksum.getValue()) {
            throw new MalformedBytes("the checksum of a counter's superseded totals does not match their bytes");
        }
        if (superseded.isEmpty()) {
            throw new MalformedBytes("an object is flagged as having superseded totals, but they are empty");
        }
        return CausalPast.validated(context, superseded).totals();
    }

    private static Sibling readSibling(
            Dot dot, long hybridTime, OperationId operation, BytesReader in, PartReader parts) {
        int kind = in.u8();
        return switch (kind) {
            case SIBLING_DELETE -> new Sibling(dot, hybridTime, operation, null);
            case SIBLING_VALUE -> new Sibling(dot, hybridTime, operation, Value.ofOwned(in.bytes()));
            case SIBLING_EXPIRING_VALUE -> {
                Expiry expiry = Expiry.at(in.i64());
                yield new Sibling(dot, hybridTime, operation, Value.ofOwned(in.bytes()), expiry);
            }
            case SIBLING_EXPIRY, SIBLING_EXPIRY_WITH_VIEW ->
                new Sibling(dot, hybridTime, operation, null, readExpiry(kind, in));
            default -> parts.read(kind, new Sibling(dot, hybridTime, operation, null), in);
        };
    }

    private static Expiry readExpiry(int kind, BytesReader in) {
        long atMillis = in.i64();
        return new Expiry(
                atMillis,
                in.i64(),
                VersionVector.readFrom(in),
                kind == SIBLING_EXPIRY ? null : new Expiry.View(in.varint(), atMillis + in.varint(), readDots(in)));
    }

    private static List<Dot> readDots(BytesReader in) {
        List<Dot> dots = new ArrayList<>(0);
        for (int left = in.count(Expiry.View.EXCEPTIONS_MAX); left > 0; left--) {
            dots.add(Dot.readFrom(in));
        }
        return dots;
    }

    private static int estimateSize(StoredObject object) {
        // Rough sizes of a context entry and of a sibling's header. They only set the buffer's initial capacity.
        int size = object.context().size() * 24;
        for (Sibling sibling : object.siblings()) {
            size += 80 + BytesWriter.copiedLengthOf(sibling.length());
        }
        return size;
    }
}
