package io.murmur.engine.keyspace;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Key;

/// Keys of what a partition stores beside the keys of its clients. They are in databases that nobody can select, and
/// are replicated, compared and expired like all others.
public final class HiddenKeys {
    private static final int ANSWERS = Key.DATABASES;
    private static final int SCRIPTS = ANSWERS + 1;
    private static final int PAGES = ANSWERS + 2;
    private static final int GARBAGE = ANSWERS + 3;
    private static final int TOKENS = ANSWERS + 7;
    private static final int FENCES = ANSWERS + 8;

    /// Holds the number of the last page that was made. It is not there before the first one.
    public static final Key LAST_PAGE = page(0);

    /// Holds the last fencing token that was issued, a varint in an [Item#text]. It is not there before the first one.
    public static final Key LAST_TOKEN = numbered(TOKENS, 0);

    private HiddenKeys() {}

    public static boolean isHidden(Key key) {
        return key.database() >= Key.DATABASES;
    }

    /// The answer to a `KV.ONCE`.
    public static Key answer(byte[] operationId) {
        return Key.in(ANSWERS, operationId);
    }

    /// The source of a script.
    public static Key script(byte[] name) {
        return Key.in(SCRIPTS, name);
    }

    /// Holds the highest fencing token that a key has seen, in the format of [#LAST_TOKEN]. It outlives the key.
    public static Key fence(Key key) {
        return Key.in(FENCES, key.bytes());
    }

    static Key page(long number) {
        return numbered(PAGES, number);
    }

    /// Says that a page, and all below it, belong to no collection any more.
    static Key garbage(long page) {
        return numbered(GARBAGE, page);
    }

    /// The page that a key of [#garbage] names; 0 for any other key.
    static long pageOfGarbage(Key key) {
        return key.database() == GARBAGE ? new BytesReader(key.name()).varint() : 0;
    }

    private static Key numbered(int database, long number) {
        return Key.in(database, new BytesWriter(Long.BYTES).varint(number).toByteArray());
    }
}
