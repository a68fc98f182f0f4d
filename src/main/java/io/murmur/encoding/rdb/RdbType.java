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
    /// The first of the types up to [#HASH_EXPIRING_LAST]: hashes with fields that expire individually.
    static final int HASH_EXPIRING_FIRST = 22;

    static final int HASH_EXPIRING_LAST = 25;

    private RdbType() {}
}
