package io.murmur.engine.stream;

import io.murmur.resp.CommandError;
import io.murmur.resp.Request;
import org.jspecify.annotations.Nullable;

/// Parses and applies the options `MAXLEN | MINID [= | ~] threshold [LIMIT count]` of `XADD` and `XTRIM`. Use one
/// instance per command.
final class Trimming {
    /// With `~`, entries are removed in multiples of this number, as Redis removes whole nodes. Most additions then
    /// write only one leaf.
    static final int STEP = 100;

    private static final long LIMIT_DEFAULT = 10_000;

    private long lengthMax = -1;
    private @Nullable EntryId idMin;
    private boolean isApproximate;
    /// The `LIMIT` option: the most entries to remove, 0 for no limit, or -1 if the option was not given.
    private long limit = -1;

    /// Parses the option in argument `at`. Returns the number of arguments that it consumed, or 0 if it is not a
    /// trimming option.
    int parseOption(Request request, int at) {
        if (at + 1 == request.size()) {
            return 0;
        } else if (request.is(at, "LIMIT")) {
            limit = notNegative(request.number(at + 1), "LIMIT");
            return 2;
        } else if (!request.is(at, "MAXLEN") && !request.is(at, "MINID")) {
            return 0;
        } else if (hasThreshold()) {
            throw new CommandError("syntax error, MAXLEN and MINID options at the same time are not compatible");
        }
        boolean hasSign = at + 2 < request.size() && (request.is(at + 1, "~") || request.is(at + 1, "="));
        isApproximate = hasSign && request.is(at + 1, "~");
        int thresholdAt = at + (hasSign ? 2 : 1);
        if (request.is(at, "MAXLEN")) {
            lengthMax = notNegative(request.number(thresholdAt), "MAXLEN");
        } else {
            idMin = EntryId.at(request, thresholdAt);
        }
        return thresholdAt + 1 - at;
    }

    private static long notNegative(long number, String option) {
        if (number < 0) {
            throw new CommandError("The " + option + " argument must be >= 0.");
        }
        return number;
    }

    private boolean hasThreshold() {
        return lengthMax >= 0 || idMin != null;
    }

    /// Checks that the combination of options is valid.
    void check(boolean needsThreshold) {
        if (limit > 0 && !hasThreshold()) {
            throw new CommandError("syntax error, LIMIT cannot be used without specifying a trimming strategy");
        } else if (needsThreshold && !hasThreshold()) {
            throw new CommandError("syntax error, XTRIM must be called with a trimming strategy");
        } else if (limit >= 0 && !isApproximate) {
            throw new CommandError("syntax error, LIMIT cannot be used without the special ~ option");
        }
    }

    /// Removes the oldest entries, and returns their number.
    long trim(StoredStream stream) {
        if (!hasThreshold()) {
            return 0;
        }
        long length = stream.entries.size();
        long count = idMin == null ? Math.max(0, length - lengthMax) : stream.entries.rankOf(idMin);
        if (isApproximate) {
            count = limit == 0 ? count : Math.min(count, limit < 0 ? LIMIT_DEFAULT : limit);
            // Round down to whole batches, unless the stream becomes empty.
            count -= count == length ? 0 : count % STEP;
        }
        stream.elements.remove(0, count);
        return count;
    }
}
