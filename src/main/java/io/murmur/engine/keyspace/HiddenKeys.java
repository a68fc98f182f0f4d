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
    private static final int TRANSACTIONS = ANSWERS + 4;
    private static final int REFUSED_TRANSACTIONS = ANSWERS + 5;
    private static final int FOREIGN = ANSWERS + 6;
    private static final int LAST_OPERATIONS = ANSWERS + 9;
    private static final int REGISTERS = ANSWERS + 10;

    /// The set of databases with the rows of [#transaction] and [#refusedTransactions].
    public static final int OF_TRANSACTIONS = (1 << TRANSACTIONS) | (1 << REFUSED_TRANSACTIONS);

    /// The set of databases with the rows of [#fence].
    public static final int OF_FENCES = 1 << FENCES;

    /// Holds the number of the last page that was made. It is not there before the first one.
    public static final Key LAST_PAGE = page(0);

    /// Holds the last fencing token that was issued, a varint in an [Item#text]. It is not there before the first
    /// one.
    public static final Key LAST_TOKEN = numbered(TOKENS, 0);

    /// The Paxos register of commands without a key. It holds the scripts of `SCRIPT LOAD`.
    public static final Key KEYLESS = Key.in(REGISTERS, new byte[0]);

    private HiddenKeys() {}

    public static boolean isHidden(Key key) {
        return key.database() >= Key.DATABASES;
    }

    /// The answer to a `KV.ONCE`.
    public static Key answer(byte[] operationId) {
        return Key.in(ANSWERS, operationId);
    }

    /// The number and the reply of the last operation of an id, for `KV.ONCE id SEQ n`.
    public static Key lastOperation(byte[] id) {
        return Key.in(LAST_OPERATIONS, id);
    }

    /// The source of a script.
    public static Key script(byte[] name) {
        return Key.in(SCRIPTS, name);
    }

    /// Holds the highest fencing token that a key has seen, in the format of [#LAST_TOKEN]. It outlives the key.
    public static Key fence(Key key) {
        return Key.in(FENCES, key.bytes());
    }

    /// The key that a row of [#fence] protects.
    public static Key fencedBy(Key fence) {
        return Key.ofOwned(fence.name());
    }

    /// A transaction across groups in which this group takes part. Slots are used again, so that a search for these
    /// rows does not step over many deleted ones.
    public static Key transaction(int slot) {
        return numbered(TRANSACTIONS, slot);
    }

    /// The slot of a key of [#transaction]; -1 for any other key.
    public static int slotOf(Key key) {
        return key.database() == TRANSACTIONS ? new BytesReader(key.name()).count(Integer.MAX_VALUE) : -1;
    }

    /// Holds the number up to which this group refuses the transactions of a process.
    public static Key refusedTransactions(byte[] process) {
        return Key.in(REFUSED_TRANSACTIONS, process);
    }

    /// A name for a hidden row of one of several groups. It exists only in the memory of a coordinator.
    public static Key foreign(int group, Key hidden) {
        return Key.in(
                FOREIGN, new BytesWriter(0).varint(group).raw(hidden.bytes()).toByteArray());
    }

    /// Whether a row belongs to a collection, so that the lock on the key of that collection covers it.
    public static boolean isPage(Key key) {
        return (key.database() == PAGES && !key.equals(LAST_PAGE)) || key.database() == GARBAGE;
    }

    /// Whether all keys of a group share a row. A transaction does not lock it, and its changes stay after an
    /// abort.
    public static boolean isShared(Key key) {
        return isScript(key) || key.equals(LAST_PAGE) || key.equals(LAST_TOKEN);
    }

    public static boolean isAnswer(Key key) {
        return key.database() == ANSWERS;
    }

    public static boolean isScript(Key key) {
        return key.database() == SCRIPTS;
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
