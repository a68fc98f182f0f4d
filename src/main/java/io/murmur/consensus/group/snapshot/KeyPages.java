package io.murmur.consensus.group.snapshot;

import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.rows.KeyedRow;
import io.murmur.consensus.group.rows.Rows;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import java.util.ArrayList;
import java.util.List;

/// Lists and counts the keys of one group, page by page, in the order of their hashes. Commands such as `SCAN` send
/// these requests to all groups and combine the replies.
///
/// Each reply starts with the hash at which the next page begins, and a flag that is true for the last page. The rest
/// depends on the request:
///
/// | request | rest of the reply |
/// |---|---|
/// | [GroupOperation.ListKeys] | the keys of the page |
/// | [GroupOperation.CountKeys] | for each database, the number of its keys in the page |
public final class KeyPages {

    /// The most rows that one request examines, so that it delays other commands by only a few milliseconds.
    public static final int ROWS_MAX = 2_000;

    /// The size of the examined rows at which a request ends. They all stay in the heap until then.
    private static final long BYTES_MAX = 16L * Rows.PAGE_BYTES;

    /// The fewest rows that are read at a time, even if the request asks for fewer keys.
    private static final int PAGE_ROWS_MIN = 250;

    private KeyPages() {}

    /// Executes a request and returns its reply.
    ///
    /// @param rows the committed rows, which provide the keys
    /// @param workspace the workspace of the request, in which expired keys are deleted
    public static Reply answer(GroupOperation.Walk walk, Rows rows, Workspace workspace) {
        return switch (walk) {
            case GroupOperation.ListKeys(var startHash, var limit, var database) ->
                walk(startHash, ROWS_MAX, true, limit, (1 << (int) database) & Key.ALL_DATABASES, rows, workspace);
            case GroupOperation.CountKeys(var startHash, var rowLimit, var databases) ->
                walk(startHash, (int) Math.min(rowLimit, ROWS_MAX), false, Long.MAX_VALUE, databases, rows, workspace);
        };
    }

    /// Examines up to `rowsMax` rows from `fromHash` on. Lists up to `limit` keys if `isList` is true, and
    /// otherwise counts the keys of each database.
    private static Reply walk(
            long fromHash, int rowsMax, boolean isList, long limit, int databases, Rows rows, Workspace workspace) {
        long[] counts = new long[Key.DATABASES];
        List<Reply> keys = new ArrayList<>();
        Key position = Key.beforeHash(fromHash);
        int examinedRows = 0;
        long examinedBytes = 0;
        while (examinedRows < rowsMax && examinedBytes < BYTES_MAX && keys.size() < limit) {
            int rowsToRead = (int) Math.min(rowsMax - examinedRows, Math.max(limit, PAGE_ROWS_MIN));
            List<KeyedRow> page = rows.readPageInMemory(new WantedRows(position, rowsToRead, databases));
            if (page.isEmpty()) {
                // There are no more rows, so this is the last page and the next hash has no meaning.
                return answer(0, true, isList, keys, counts);
            }
            for (KeyedRow keyedRow : page) {
                // Looking up an expired key deletes it, so it cannot reappear if the group's time goes back.
                boolean isVisible =
                        !keyedRow.row().item().hasEndedAt(workspace.wallMillis()) || workspace.has(keyedRow.key());
                if (isVisible && isList) {
                    keys.add(Reply.bulk(keyedRow.key().bytes()));
                } else if (isVisible) {
                    counts[keyedRow.key().database()]++;
                }
                position = keyedRow.key();
                examinedRows++;
                examinedBytes += keyedRow.row().item().weight();
                if (keys.size() >= limit) {
                    break;
                }
            }
        }
        return answer(position.hash() + 1, false, isList, keys, counts);
    }

    /// Builds the reply to a request.
    ///
    /// @param nextHash the hash at which the next page begins
    /// @param isList true to reply with `keys`, false to reply with `counts`
    public static Reply answer(long nextHash, boolean isLast, boolean isList, List<Reply> keys, long[] counts) {
        List<Reply> parts = new ArrayList<>();
        parts.add(Reply.number(nextHash));
        parts.add(new Reply.Bool(isLast));
        if (isList) {
            parts.addAll(keys);
        } else {
            for (long count : counts) {
                parts.add(Reply.number(count));
            }
        }
        return new Reply.Array(parts);
    }
}
