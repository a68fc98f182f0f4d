package io.murmur.engine.keys;

import io.murmur.engine.collection.HashedNames;
import io.murmur.engine.keyspace.Aborted;
import io.murmur.engine.keyspace.Cause;
import io.murmur.engine.keyspace.Command;
import io.murmur.engine.keyspace.FlushPermit;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.resp.CommandError;
import io.murmur.resp.GlobPattern;
import io.murmur.resp.NameTable;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/// Implements the commands that iterate over all keys, such as `KEYS`, `SCAN` and `FLUSHDB`, for use in scripts and
/// transactions. There, a command sees the keys of one partition at one point in time.
///
/// When a client sends such a command on its own, the server queries all partitions page by page instead. Of those
/// requests, only [#FLUSH_PAGE] reaches this class.
public final class ListingCommands {

    /// The internal command `KV.FLUSHPAGE hash`. It deletes one page of the keys of a database, starting at a hash,
    /// without keyspace events. The reply contains the number of deleted keys and, unless the end was reached, the
    /// hash at which to continue. Nodes send it for `FLUSHDB`. Clients cannot send it.
    public static final String FLUSH_PAGE = "KV.FLUSHPAGE";

    /// The internal command that returns the source code of the scripts loaded with `SCRIPT LOAD`. It exists only
    /// if the engine runs scripts. Nodes send it for backups. Clients cannot send it.
    public static final String LOADED_SCRIPTS = "KV.SCRIPTS";

    private static final GlobPattern MATCH_ALL = new GlobPattern(new byte[] {'*'});
    private static final int PAGE_ROWS = 1_000;
    private static final int COUNT_DEFAULT = 10;
    /// A cursor is a key hash without this number of low bits, so that a Lua number can represent it exactly.
    private static final int CURSOR_SHIFT = 12;

    private ListingCommands() {}

    static void addTo(NameTable<Command> commands) {
        commands.put("KEYS", ListingCommands::keys);
        commands.put("SCAN", call -> new Scan(call).run());
        commands.put(
                "DBSIZE", call -> Reply.number(findMatchingKeys(call, MATCH_ALL).size()));
        commands.put("RANDOMKEY", ListingCommands::randomKey);
        commands.put("FLUSHDB", call -> flush(call, false));
        commands.put("FLUSHALL", call -> flush(call, true));
        commands.put(FLUSH_PAGE, ListingCommands::flushPage);
        commands.put(FlushPermit.COMMAND, FlushPermit::grant);
    }

    private static Reply keys(Invocation call) {
        return toNamesReply(
                findMatchingKeys(call, new GlobPattern(call.request().bytesAt(1))));
    }

    private static Reply toNamesReply(List<Key> keys) {
        return new Reply.Array(keys.stream().map(key -> Reply.bulk(key.name())).toList());
    }

    private static List<Key> findMatchingKeys(Invocation call, GlobPattern pattern) {
        requireAllKeysLocal(call, pattern);
        List<Key> found = new ArrayList<>();
        walk(call, 0, PAGE_ROWS, (key, item) -> {
            if (call.workspace().listedKeyExists(key, item) && matches(call, pattern, key)) {
                call.workspace().reserveMemory(key.length());
                found.add(key);
            }
            return true;
        });
        return found;
    }

    private static Reply randomKey(Invocation call) {
        requireAllKeysLocal(call, MATCH_ALL);
        List<Key> found = new ArrayList<>();
        BiPredicate<Key, Item> untilFound =
                (key, item) -> !(call.workspace().listedKeyExists(key, item) && found.add(key));
        // Start at a random hash. If no key follows it, wrap around to the beginning.
        walk(call, call.workspace().random().nextLong(), COUNT_DEFAULT, untilFound);
        if (found.isEmpty()) {
            walk(call, 0, COUNT_DEFAULT, untilFound);
        }
        return found.isEmpty() ? Replies.NULL : Reply.bulk(found.getFirst().name());
    }

    private static Reply flush(Invocation call, boolean isAllDatabases) {
        Request request = call.request();
        if (request.size() > 2 || (request.size() == 2 && !request.is(1, "SYNC") && !request.is(1, "ASYNC"))) {
            throw Invocation.syntaxError();
        }
        requireAllKeysLocal(call, MATCH_ALL);
        List<Key> found = new ArrayList<>();
        int databaseMask = isAllDatabases ? Key.ALL_DATABASES : 1 << call.database();
        walk(call.workspace(), databaseMask, 0, PAGE_ROWS, (key, _) -> {
            call.workspace().reserveMemory(key.length());
            return found.add(key);
        });
        FlushPermit.require(call.workspace(), databaseMask);
        Workspace workspace = call.workspace();
        workspace.effects().onFlush(workspace, databaseMask, workspace.random().nextLong());
        for (Key key : found) {
            Item item = workspace.find(key);
            if (item != null) {
                workspace.discard(key, item, Cause.FLUSHED);
            }
        }
        return Replies.OK;
    }

    private static Reply flushPage(Invocation call) {
        Workspace keys = call.workspace();
        var page = keys.pageAfter(
                1 << call.database(), Key.beforeHash(call.request().number(1)), PAGE_ROWS);
        if (call.request().number(1) == 0 && call.request().size() > 2) {
            keys.effects().onFlush(keys, 1 << call.database(), call.request().number(2));
        }
        long deleted = 0;
        long nextCursor = 0;
        for (var row : page.entrySet()) {
            // A null item stands for a row that this workspace has already deleted.
            Item item = row.getValue();
            if (item != null && !keys.environment().isReserved(row.getKey())) {
                keys.discard(row.getKey(), item, Cause.FLUSHED);
                deleted++;
            }
            nextCursor = row.getKey().hash() + 1;
            // Limit the size of the change. Deleting a collection also writes a row for each child of its root page.
            if (keys.changes().size() >= 2 * PAGE_ROWS) {
                break;
            }
        }
        return nextCursor == 0
                ? Reply.array(Reply.number(deleted))
                : Reply.array(Reply.number(deleted), Reply.number(nextCursor));
    }

    /// Aborts the command unless this partition has all keys that can match the pattern. Otherwise the client would
    /// mistake a partial result for a complete one.
    private static void requireAllKeysLocal(Invocation call, GlobPattern pattern) {
        if (!call.workspace().environment().ownsAllKeysWithPrefix(Key.inDatabase(call.database(), pattern.prefix()))) {
            throw new Aborted(
                    "CROSSSLOT",
                    "in a script or transaction " + call.name().toUpperCase(Locale.ROOT)
                            + " can only access keys of the namespace that it runs"
                            + " in, and only one slot if that namespace is spread; nothing was done."
                            + " Send the command by itself");
        }
    }

    private static boolean matches(Invocation call, GlobPattern pattern, Key key) {
        return pattern.matches(key.name(), call.workspace()::spendSteps);
    }

    private static void walk(Invocation call, long fromHash, int pageRows, BiPredicate<Key, Item> visitor) {
        walk(call.workspace(), 1 << call.database(), fromHash, pageRows, visitor);
    }

    /// Passes the rows of some databases to `visitor`, starting at a hash, until the visitor returns false.
    private static void walk(
            Workspace keys, int databaseMask, long fromHash, int pageRows, BiPredicate<Key, Item> visitor) {
        var page = keys.pageAfter(databaseMask, Key.beforeHash(fromHash), pageRows);
        while (!page.isEmpty()) {
            for (var row : page.entrySet()) {
                Item item = row.getValue();
                if (item != null && !visitor.test(row.getKey(), item)) {
                    return;
                }
            }
            page = keys.pageAfter(databaseMask, page.lastKey(), pageRows);
        }
    }

    /// Parses and executes one `SCAN cursor [MATCH pattern] [COUNT count] [TYPE type]`.
    private static final class Scan {
        private final Invocation call;
        private final List<Key> found = new ArrayList<>();
        private GlobPattern pattern = MATCH_ALL;
        private @Nullable String type;
        private long remainingRows = COUNT_DEFAULT;
        private long cursor;
        private long nextCursor;

        Scan(Invocation call) {
            this.call = call;
            Request request = call.request();
            cursor = HashedNames.parseCursor(request.text(1));
            for (int i = 2; i < request.size(); i += 2) {
                if (call.hasOption(i, "MATCH", 1)) {
                    pattern = new GlobPattern(request.bytesAt(i + 1));
                } else if (call.hasOption(i, "COUNT", 1) && request.number(i + 1) > 0) {
                    remainingRows = request.number(i + 1);
                } else if (call.hasOption(i, "TYPE", 1)) {
                    type = request.text(i + 1);
                } else {
                    throw CommandError.invalidScanOption(request, i);
                }
            }
        }

        Reply run() {
            requireAllKeysLocal(call, pattern);
            walk(call, cursor << CURSOR_SHIFT, 1 + (int) Math.min(remainingRows, PAGE_ROWS), this::visit);
            return Reply.array(Reply.bulk(Long.toString(nextCursor)), toNamesReply(found));
        }

        private boolean visit(Key key, Item item) {
            long keyCursor = key.hash() >>> CURSOR_SHIFT;
            // Keys with the same cursor value must be returned in the same page.
            if (remainingRows-- <= 0 && keyCursor != cursor) {
                nextCursor = keyCursor;
                return false;
            }
            cursor = keyCursor;
            if (call.workspace().listedKeyExists(key, item)
                    && matches(call, pattern, key)
                    && (type == null || type.equalsIgnoreCase(item.content().typeName()))) {
                call.workspace().reserveMemory(key.length());
                found.add(key);
            }
            return true;
        }
    }
}
