package io.murmur.engine.keyspace;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.Varints;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.Arrays;

/// Builds the keys of the internal rows that a partition stores in addition to client keys. These rows are in
/// databases that clients cannot select. They are replicated, compared and expired like all other rows.
public final class HiddenKeys {
    // The numbers of the hidden databases. They follow those of the client databases, and are part of the stored
    // keys.
    private static final int STORED_REPLIES = Key.DATABASES;
    private static final int SCRIPTS = STORED_REPLIES + 1;
    private static final int PAGES = STORED_REPLIES + 2;
    private static final int GARBAGE = STORED_REPLIES + 3;
    private static final int TOKENS = STORED_REPLIES + 7;
    private static final int FENCES = STORED_REPLIES + 8;
    private static final int TRANSACTIONS = STORED_REPLIES + 4;
    private static final int REFUSED_TRANSACTIONS = STORED_REPLIES + 5;
    private static final int FOREIGN = STORED_REPLIES + 6;
    private static final int LAST_OPERATIONS = STORED_REPLIES + 9;
    private static final int REGISTERS = STORED_REPLIES + 10;
    private static final int GROUP_SIZES = STORED_REPLIES + 11;
    private static final int FEEDS = STORED_REPLIES + 12;

    /// The bit mask of the databases that contain the rows of [#transaction] and [#refusedTransactions].
    public static final int TRANSACTION_DATABASES = (1 << TRANSACTIONS) | (1 << REFUSED_TRANSACTIONS);

    /// The bit mask of the databases that contain the rows of [#fence].
    public static final int FENCE_DATABASES = 1 << FENCES;

    /// The bit mask of the databases that contain the rows of [#storedReply] and [#lastOperation].
    public static final int REPLY_DATABASES = (1 << STORED_REPLIES) | (1 << LAST_OPERATIONS);

    /// The row that stores the last page number that was allocated. It does not exist until the first page is
    /// created.
    public static final Key LAST_PAGE = page(0);

    /// The row that stores the last fencing token that was issued, as a varint in an [Item#text]. It does not exist
    /// until the first token is issued.
    public static final Key LAST_TOKEN = numberedKey(TOKENS, 0);

    /// The Paxos register for commands without a key. It stores the scripts of `SCRIPT LOAD`.
    public static final Key KEYLESS = Key.inDatabase(REGISTERS, new byte[0]);

    /// The row that stores a group's [FunctionsVersion], in the format of [#LAST_TOKEN]. It counts as a row of
    /// [#script], so that transactions read it without a lock.
    public static final Key FUNCTIONS_VERSION = script(Value.of("functions").bytes());

    /// The Paxos register that holds the row [#FUNCTIONS_VERSION].
    public static final Key FUNCTIONS_REGISTER =
            Key.inDatabase(REGISTERS, Value.of("functions").bytes());

    /// The row that stores the sizes of a Raft group's limited databases. It exists only while there are any.
    public static final Key SIZES = numberedKey(GROUP_SIZES, 0);

    /// The stream of a change feed that was switched off. It has no entries, but keeps the consumer groups.
    public static final Key STOPPED_FEED = numberedKey(FEEDS, 2);

    /// The stream of a Raft group's change feed. It exists only while the feed is on or suspended.
    public static final Key FEED = numberedKey(FEEDS, 0);

    /// An empty row that exists while the change feed has a recent change that is large for its size limit.
    public static final Key LARGE_CHANGE = numberedKey(FEEDS, 1);

    /// The row that stores the group's time at which its change feed was suspended, in the format of [#LAST_TOKEN].
    public static final Key FEED_SUSPENSION = numberedKey(FEEDS, 3);

    private HiddenKeys() {}

    public static boolean isHidden(Key key) {
        return key.database() >= Key.DATABASES;
    }

    /// Returns what a hidden row stores, in words for operators.
    public static String purposeOf(Key hidden) {
        return switch (hidden.database()) {
            case FENCES -> "fence";
            case STORED_REPLIES, LAST_OPERATIONS -> "reply of KV.ONCE";
            case SCRIPTS -> "script";
            case REGISTERS -> hidden.equals(KEYLESS) ? "loaded scripts" : "internal row";
            case PAGES, GARBAGE -> "page of a large value";
            default -> "internal row";
        };
    }

    /// Returns the row that stores the reply to a `KV.ONCE`.
    public static Key storedReply(byte[] operationId) {
        return Key.inDatabase(STORED_REPLIES, operationId);
    }

    /// Returns the row that stores the number and the reply of the last operation of an id, for `KV.ONCE id SEQ n`.
    public static Key lastOperation(byte[] id) {
        return Key.inDatabase(LAST_OPERATIONS, id);
    }

    /// Returns the row that stores the source code of a script.
    public static Key script(byte[] name) {
        return Key.inDatabase(SCRIPTS, name);
    }

    /// Returns the row that stores the highest fencing token that a key has seen, in the format of [#LAST_TOKEN].
    /// The row remains when the key is deleted.
    public static Key fence(Key key) {
        return Key.inDatabase(FENCES, key.bytes());
    }

    /// Returns the key that a row of [#fence] protects.
    public static Key keyOfFence(Key fence) {
        return Key.ofOwned(fence.name());
    }

    /// Returns the row of a cross-group transaction in which this group participates. `slot` is the number of the
    /// row, and is unrelated to hash slots. These numbers are reused, so that a scan does not have to skip many
    /// deleted rows.
    public static Key transaction(int slot) {
        return numberedKey(TRANSACTIONS, slot);
    }

    /// Returns the slot of a key of [#transaction], or -1 for any other key.
    public static int slotOf(Key key) {
        return key.database() == TRANSACTIONS ? new BytesReader(key.name()).count(Integer.MAX_VALUE) : -1;
    }

    /// Returns the row that stores the number up to which this group rejects the transactions of one coordinator
    /// process.
    public static Key refusedTransactions(byte[] process) {
        return Key.inDatabase(REFUSED_TRANSACTIONS, process);
    }

    /// Returns a name for a hidden row that includes its group, so that rows of different groups do not collide.
    /// Such names exist only in memory.
    public static Key foreign(int group, Key hidden) {
        return Key.inDatabase(
                FOREIGN, new BytesWriter(0).varint(group).raw(hidden.bytes()).toByteArray());
    }

    /// Returns the group in a key of [#foreign], or -1 for any other key.
    public static int groupOfForeign(Key key) {
        return key.database() == FOREIGN ? new BytesReader(key.name()).count(Integer.MAX_VALUE) : -1;
    }

    /// Returns the hidden row in a key of [#foreign].
    public static Key rowOfForeign(Key key) {
        return Key.ofOwned(
                Arrays.copyOfRange(key.bytes(), key.nameOffset() + Varints.sizeOf(groupOfForeign(key)), key.length()));
    }

    /// Returns whether a row belongs to a collection. The lock on the key of that collection also covers such a
    /// row.
    public static boolean isPage(Key key) {
        return (key.database() == PAGES && !key.equals(LAST_PAGE)) || key.database() == GARBAGE;
    }

    /// Returns whether a row is shared by all keys of a group. A transaction does not lock such a row, and changes
    /// to it are kept after an abort.
    public static boolean isShared(Key key) {
        return isScript(key) || key.equals(LAST_PAGE) || key.equals(LAST_TOKEN);
    }

    public static boolean isStoredReply(Key key) {
        return key.database() == STORED_REPLIES;
    }

    public static boolean isScript(Key key) {
        return key.database() == SCRIPTS;
    }

    static Key page(long number) {
        return numberedKey(PAGES, number);
    }

    /// Returns the row that marks a page and its subtree as garbage, because they no longer belong to a collection.
    static Key garbage(long page) {
        return numberedKey(GARBAGE, page);
    }

    /// Returns the page number in a key of [#garbage], or 0 for any other key.
    static long pageOfGarbage(Key key) {
        return key.database() == GARBAGE ? new BytesReader(key.name()).varint() : 0;
    }

    private static Key numberedKey(int database, long number) {
        return Key.inDatabase(database, Varints.encode(number));
    }
}
