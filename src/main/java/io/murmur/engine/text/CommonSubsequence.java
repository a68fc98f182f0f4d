package io.murmur.engine.text;

import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;

/// Implements `LCS key1 key2 [LEN] [IDX] [MINMATCHLEN length] [WITHMATCHLEN]`. The command returns the longest common
/// subsequence of two strings, its length, or its positions.
///
/// A dynamic programming table holds the length for each pair of prefixes. Backtracking starts at the ends of both
/// strings. If there are several longest subsequences, it finds the same one as Redis.
final class CommonSubsequence {

    private final byte[] left;
    private final byte[] right;
    /// `lengths[i][j]` is the length of the longest common subsequence of the first `i` bytes of `left` and the
    /// first `j` bytes of `right`.
    private final int[][] lengths;

    private CommonSubsequence(byte[] left, byte[] right) {
        this.left = left;
        this.right = right;
        this.lengths = new int[left.length + 1][right.length + 1];
        for (int i = 1; i <= left.length; i++) {
            for (int j = 1; j <= right.length; j++) {
                lengths[i][j] = left[i - 1] == right[j - 1]
                        ? lengths[i - 1][j - 1] + 1
                        : Math.max(lengths[i - 1][j], lengths[i][j - 1]);
            }
        }
    }

    static Reply run(Invocation call) {
        Request request = call.request();
        byte[] left = readString(call, 1);
        byte[] right = readString(call, 2);
        boolean wantsLength = false;
        boolean wantsIndexes = false;
        boolean withLengths = false;
        long lengthMin = 0;
        for (int i = 3; i < request.size(); i++) {
            if (request.is(i, "LEN")) {
                wantsLength = true;
            } else if (request.is(i, "IDX")) {
                wantsIndexes = true;
            } else if (request.is(i, "WITHMATCHLEN")) {
                withLengths = true;
            } else if (request.is(i, "MINMATCHLEN") && i + 1 < request.size()) {
                lengthMin = Math.max(0, request.number(++i));
            } else {
                throw Invocation.syntaxError();
            }
        }
        if (wantsLength && wantsIndexes) {
            throw new CommandError("If you want both the length and indexes, please just use IDX.");
        }

        long tableBytes = (left.length + 1L) * (right.length + 1L) * Integer.BYTES;
        if (tableBytes > call.valueBytesMax()) {
            throw new CommandError(
                    "Insufficient memory, transient memory for LCS exceeds " + Invocation.limitExceededBy(tableBytes));
        }
        var common = new CommonSubsequence(left, right);
        if (wantsIndexes) {
            return Reply.map(
                    Reply.bulk("matches"),
                    new Reply.Array(common.matches(lengthMin, withLengths)),
                    Reply.bulk("len"),
                    Reply.number(common.length()));
        }
        return wantsLength ? Reply.number(common.length()) : Reply.bulk(common.bytes());
    }

    private static byte[] readString(Invocation call, int index) {
        Key key = call.key(index);
        Item item = call.workspace().find(key);
        if (item != null && !item.content().isString()) {
            throw new CommandError("The specified keys must contain string values");
        }
        return (item == null ? Value.EMPTY : call.text(key, item)).bytes();
    }

    private int length() {
        return lengths[left.length][right.length];
    }

    private byte[] bytes() {
        byte[] common = new byte[length()];
        int position = common.length;
        int i = left.length;
        int j = right.length;
        while (position > 0) {
            if (left[i - 1] == right[j - 1]) {
                common[--position] = left[i - 1];
                i--;
                j--;
            } else if (lengths[i - 1][j] > lengths[i][j - 1]) {
                i--;
            } else {
                j--;
            }
        }
        return common;
    }

    /// Returns the runs of matching bytes, from last to first. Each run is given as its range in both strings.
    private List<Reply> matches(long lengthMin, boolean withLengths) {
        List<Reply> matches = new ArrayList<>();
        int i = left.length;
        int j = right.length;
        int run = 0;
        while (i > 0 && j > 0) {
            boolean isEqual = left[i - 1] == right[j - 1];
            if (isEqual) {
                run++;
                i--;
                j--;
            }
            // A run ends at a mismatch, or at the start of either string.
            if (run > 0 && (!isEqual || i == 0 || j == 0)) {
                if (run >= lengthMin) {
                    matches.add(matchReply(i, j, run, withLengths));
                }
                run = 0;
            }
            if (!isEqual && lengths[i - 1][j] > lengths[i][j - 1]) {
                i--;
            } else if (!isEqual) {
                j--;
            }
        }
        return matches;
    }

    private static Reply matchReply(int i, int j, int run, boolean withLengths) {
        Reply inLeft = Reply.array(Reply.number(i), Reply.number(i + run - 1L));
        Reply inRight = Reply.array(Reply.number(j), Reply.number(j + run - 1L));
        return withLengths ? Reply.array(inLeft, inRight, Reply.number(run)) : Reply.array(inLeft, inRight);
    }
}
