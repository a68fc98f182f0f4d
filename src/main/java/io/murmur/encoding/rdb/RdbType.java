package io.murmur.encoding.rdb;

/// The type numbers of values in a Redis snapshot (RDB).
final class RdbType {

    static final int TEXT = 0;
    static final int LIST = 1;
    static final int SET = 2;
    static final int SORTED_SET_AS_TEXT = 3;
    static final int HASH = 4;
    static final int SORTED_SET = 5;
    static final int MODULE_FIRST = 6;
    static final int MODULE = 7;
    static final int HASH_ZIPMAP = 9;
    static final int LIST_ZIPLIST = 10;
    static final int SET_INTSET = 11;
    static final int SORTED_SET_ZIPLIST = 12;
    static final int HASH_ZIPLIST = 13;
    static final int LIST_QUICKLIST = 14;
    static final int STREAM = 15;
    static final int HASH_LISTPACK = 16;
    static final int SORTED_SET_LISTPACK = 17;
    static final int LIST_QUICKLIST_2 = 18;
    static final int STREAM_2 = 19;
    static final int SET_LISTPACK = 20;
    static final int STREAM_3 = 21;

    // Hashes with fields that expire. Only release candidates of Redis 7.4 wrote the first two.
    static final int HASH_EXPIRING_EARLY = 22;
    static final int HASH_LISTPACK_EXPIRING_EARLY = 23;
    static final int HASH_EXPIRING = 24;
    static final int HASH_LISTPACK_EXPIRING = 25;

    // Types added in Redis 8.6 and 8.8.
    static final int STREAM_4 = 26;
    static final int STREAM_5 = 27;
    static final int ARRAY = 28;

    // The compact hashes of Redis 8.10. A payload contains the field names, whereas a file refers to a template.
    static final int HASH_COMPACT_LISTPACK = 29;
    static final int HASH_COMPACT_LISTPACK_REFERENCE = 30;
    static final int HASH_COMPACT = 31;
    static final int HASH_COMPACT_REFERENCE = 32;

    /// The first format version of Valkey. In its format, the types from 22 onwards differ from those of Redis.
    static final int VALKEY_VERSION = 80;

    static final int VALKEY_HASH_EXPIRING = 22;

    private RdbType() {}

    static boolean isStream(int type) {
        return type == STREAM || type == STREAM_2 || type == STREAM_3 || type == STREAM_4 || type == STREAM_5;
    }
}
