package io.murmur.consensus.group;

import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import java.util.ArrayList;
import java.util.List;

/// Lists and counts the keys of a group for commands such as `SCAN`, which ask all groups.
///
/// | request | answer |
/// |---|---|
/// | [GroupOperation.ListKeys] | the hash behind the page, whether it is the last one, keys |
/// | [GroupOperation.CountKeys] | the same, then how many keys each database has from `hash` on |
public final class KeyPages {

    /// How many rows one request looks at, so that it keeps others waiting for a few milliseconds only.
    public static final int ROWS_MAX = 2_000;

    /// A short list is looked for in pages of so many rows.
    private static final int PAGE_ROWS_MIN = 250;

    private KeyPages() {}

    static Reply answer(GroupOperation.Walk walk, Rows rows, Workspace newest) {
        return switch (walk) {
            case GroupOperation.ListKeys(var from, var limit, var database) ->
                walk(from, ROWS_MAX, true, limit, (1 << (int) database) & Key.ALL_DATABASES, rows, newest);
            case GroupOperation.CountKeys(var from, var most, var databases) ->
                walk(from, (int) Math.min(most, ROWS_MAX), false, Long.MAX_VALUE, databases, rows, newest);
        };
    }

    private static Reply walk(
            long fromHash, int rowsMax, boolean isList, long limit, int databases, Rows rows, Workspace newest) {
        long[] counts = new long[Key.DATABASES];
        List<Reply> keys = new ArrayList<>();
        Key at = Key.beforeHash(fromHash);
        List<KeyedRow> page = List.of();
        for (int looked = 0; looked < rowsMax && keys.size() < limit; looked += page.size()) {
            int wanted = (int) Math.min(rowsMax - looked, Math.max(limit, PAGE_ROWS_MIN));
            page = rows.afterInMemory(new WantedRows(at, wanted, databases));
            if (page.isEmpty()) {
                return answer(0, true, isList, keys, counts);
            }
            for (KeyedRow one : page) {
                // Looking up a key that has expired deletes it, so it stays away if the time goes back.
                boolean isShown = !one.row().item().hasEndedAt(newest.wallMillis()) || newest.has(one.key());
                if (isShown && isList) {
                    keys.add(Reply.bulk(one.key().bytes()));
                } else if (isShown) {
                    counts[one.key().database()]++;
                }
                at = one.key();
                if (keys.size() >= limit) {
                    break;
                }
            }
        }
        return answer(at.hash() + 1, false, isList, keys, counts);
    }

    /// The answer to a request.
    ///
    /// @param next the hash behind the page
    public static Reply answer(long next, boolean isLast, boolean isList, List<Reply> keys, long[] counts) {
        List<Reply> parts = new ArrayList<>();
        parts.add(Reply.number(next));
        parts.add(new Reply.Truth(isLast));
        if (isList) {
            parts.addAll(keys);
        } else {
            for (long count : counts) {
                parts.add(Reply.number(count));
            }
        }
        return new Reply.Listing(parts);
    }
}
