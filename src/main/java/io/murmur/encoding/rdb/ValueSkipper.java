package io.murmur.encoding.rdb;

import io.murmur.bytes.MalformedBytes;

/// Skips a value in a snapshot file without decoding it. The file does not store the length of a value, so finding
/// its end requires following its structure.
final class ValueSkipper {

    private static final int ID_BYTES = StreamContent.StreamId.BYTES;
    private static final int SCORE_WITHOUT_TEXT_MIN = 0xFD;

    private static final int MODULE_END = 0;
    private static final int MODULE_SIGNED = 1;
    private static final int MODULE_UNSIGNED = 2;
    private static final int MODULE_FLOAT = 3;
    private static final int MODULE_DOUBLE = 4;
    private static final int MODULE_TEXT = 5;

    private static final int ARRAY_INTEGER = 1;
    private static final int ARRAY_DOUBLE = 2;

    private final RdbFileInput in;
    private final int version;

    ValueSkipper(RdbFileInput in, int version) {
        this.in = in;
        this.version = version;
    }

    /// Skips a value of any type except a module type.
    void skip(int type) {
        if (version >= RdbType.VALKEY_VERSION && type > RdbType.STREAM_3) {
            skipValkeyValue(type);
            return;
        }
        switch (type) {
            case RdbType.TEXT,
                    RdbType.HASH_ZIPMAP,
                    RdbType.LIST_ZIPLIST,
                    RdbType.SET_INTSET,
                    RdbType.SORTED_SET_ZIPLIST,
                    RdbType.HASH_ZIPLIST,
                    RdbType.HASH_LISTPACK,
                    RdbType.SORTED_SET_LISTPACK,
                    RdbType.SET_LISTPACK,
                    RdbType.HASH_LISTPACK_EXPIRING_EARLY -> in.skipText();
            case RdbType.LIST, RdbType.SET, RdbType.LIST_QUICKLIST -> in.skipEach(in::skipText);
            case RdbType.HASH -> in.skipEach(() -> skipElement(0, 2, 0));
            case RdbType.SORTED_SET -> in.skipEach(() -> skipElement(0, 1, Double.BYTES));
            case RdbType.SORTED_SET_AS_TEXT -> in.skipEach(this::skipMemberWithTextScore);
            case RdbType.LIST_QUICKLIST_2 -> in.skipEach(() -> skipElement(1, 1, 0));
            case RdbType.HASH_EXPIRING_EARLY -> in.skipEach(() -> skipElement(1, 2, 0));
            case RdbType.HASH_EXPIRING, RdbType.HASH_LISTPACK_EXPIRING -> {
                in.skip(Long.BYTES);
                skip(type == RdbType.HASH_EXPIRING ? RdbType.HASH_EXPIRING_EARLY : RdbType.HASH_LISTPACK);
            }
            case RdbType.STREAM, RdbType.STREAM_2, RdbType.STREAM_3, RdbType.STREAM_4, RdbType.STREAM_5 ->
                skipStream(type);
            case RdbType.ARRAY -> skipArray();
            default -> throw unknownTypeError(type);
        }
    }

    private void skipValkeyValue(int type) {
        if (type != RdbType.VALKEY_HASH_EXPIRING) {
            throw unknownTypeError(type);
        }
        in.skipEach(() -> skipElement(0, 2, Long.BYTES));
    }

    private MalformedBytes unknownTypeError(int type) {
        return new MalformedBytes("before byte " + in.position() + " it has the unknown type " + type
                + ": it is damaged, or its version " + version + " is too new");
    }

    /// Skips the given numbers of variable-length integers, strings and raw bytes, in that order.
    private void skipElement(int numbers, int texts, int bytes) {
        in.skipNumbers(numbers);
        for (int i = 0; i < texts; i++) {
            in.skipText();
        }
        in.skip(bytes);
    }

    private void skipMemberWithTextScore() {
        in.skipText();
        int length = in.u8();
        // The three highest lengths stand for NaN and the infinities, and no text follows them.
        in.skip(length < SCORE_WITHOUT_TEXT_MIN ? length : 0);
    }

    /// Skips a stream. [StreamReader] describes its parts.
    private void skipStream(int type) {
        in.skipEach(() -> skipElement(0, 2, 0));
        // The length and the last id. Newer formats add the first id, the greatest deleted id and the number of added
        // entries. An id is two numbers.
        in.skipNumbers(type == RdbType.STREAM ? 3 : 8);
        in.skipEach(() -> skipGroup(type));
        if (type >= RdbType.STREAM_4) {
            in.skipNumbers(2);
            in.skipEach(this::skipProducer);
            in.skipNumbers(2);
        }
    }

    private void skipGroup(int type) {
        in.skipText();
        in.skipNumbers(type == RdbType.STREAM ? 2 : 3);
        in.skipEach(() -> {
            in.skip(ID_BYTES + Long.BYTES);
            in.number();
        });
        in.skipEach(() -> {
            skipElement(0, 1, type >= RdbType.STREAM_3 ? 2 * Long.BYTES : Long.BYTES);
            in.skipEach(() -> in.skip(ID_BYTES));
        });
        if (type >= RdbType.STREAM_5) {
            in.skipEach(() -> in.skip(ID_BYTES));
        }
    }

    private void skipProducer() {
        in.skipText();
        in.skipEach(() -> {
            in.skipText();
            in.skipNumbers(2);
        });
    }

    /// Skips an array. It consists of a count, an optional position for the next insert, and the index, kind and
    /// value of each element.
    private void skipArray() {
        long count = in.number();
        in.skipNumbers(in.number() == 0 ? 0 : 1);
        for (long remaining = count; remaining != 0; remaining--) {
            in.number();
            long kind = in.number();
            boolean isNumber = kind == ARRAY_INTEGER || kind == ARRAY_DOUBLE;
            skipElement(0, isNumber ? 0 : 1, isNumber ? Long.BYTES : 0);
        }
    }

    /// Skips the fields that a module has written. Each field begins with its kind.
    void skipModuleFields() {
        for (long kind = in.number(); kind != MODULE_END; kind = in.number()) {
            switch (Math.clamp(kind, -1, MODULE_TEXT + 1)) {
                case MODULE_SIGNED, MODULE_UNSIGNED -> in.number();
                case MODULE_FLOAT -> in.skip(Float.BYTES);
                case MODULE_DOUBLE -> in.skip(Double.BYTES);
                case MODULE_TEXT -> in.skipText();
                default -> throw in.damaged("an unknown field in the data of a module");
            }
        }
    }
}
