package io.murmur.engine.stream;

import io.murmur.resp.CommandError;
import io.murmur.resp.Request;
import org.jspecify.annotations.Nullable;

/// Parses and applies the options `MAXLEN | MINID [= | ~] threshold [LIMIT count] [KEEPREF | DELREF | ACKED]` of
/// `XADD` and `XTRIM`. Use one instance per command.
final class Trimming {
    /// With `~`, entries are removed in multiples of this number, as Redis removes whole nodes. Most additions then
    /// write only one leaf.
    static final int BATCH_SIZE = 100;

    private static final long LIMIT_DEFAULT = 10_000;

    private long lengthMax = -1;
    private @Nullable EntryId idMin;
    private boolean isApproximate;
    /// The `LIMIT` option: the most entries to remove, 0 for no limit, or -1 if the option was not given.
    private long limit = -1;

    private References.@Nullable Rule rule;

    /// Parses the option in argument `index`. Returns the number of arguments that it consumed, or 0 if it is not a
    /// trimming option.
    int parseOption(Request request, int index) {
        if (rule == null) {
            rule = References.Rule.parseOption(request, index);
            if (rule != null) {
                return 1;
            }
        }
        if (index + 1 == request.size()) {
            return 0;
        } else if (request.is(index, "LIMIT")) {
            limit = requireNonNegative(request.number(index + 1), "LIMIT");
            return 2;
        } else if (!request.is(index, "MAXLEN") && !request.is(index, "MINID")) {
            return 0;
        } else if (hasThreshold()) {
            throw new CommandError("syntax error, MAXLEN and MINID options at the same time are not compatible");
        }
        boolean hasSign = index + 2 < request.size() && (request.is(index + 1, "~") || request.is(index + 1, "="));
        isApproximate = hasSign && request.is(index + 1, "~");
        int thresholdIndex = index + (hasSign ? 2 : 1);
        if (request.is(index, "MAXLEN")) {
            lengthMax = requireNonNegative(request.number(thresholdIndex), "MAXLEN");
        } else {
            idMin = EntryId.parseArgument(request, thresholdIndex);
        }
        return thresholdIndex + 1 - index;
    }

    private static long requireNonNegative(long number, String option) {
        if (number < 0) {
            throw new CommandError("The " + option + " argument must be >= 0.");
        }
        return number;
    }

    boolean hasRule() {
        return rule != null;
    }

    private boolean hasThreshold() {
        return lengthMax >= 0 || idMin != null;
    }

    /// Checks that the combination of options is valid.
    void validate(boolean needsThreshold) {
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
        // If some of the oldest entries must stay, MAXLEN removes later ones instead.
        long candidates = idMin == null ? length : count;
        if (isApproximate && limit != 0) {
            count = Math.min(count, limit < 0 ? LIMIT_DEFAULT : limit);
        }
        if (rule != null && rule != References.Rule.KEEPREF) {
            // As in Redis, these rules do not wait for a whole batch.
            return count == 0 ? 0 : new References(stream, rule).trim(candidates, count);
        } else if (isApproximate) {
            // Round down to whole batches, unless the stream becomes empty.
            count -= count == length ? 0 : count % BATCH_SIZE;
        }
        stream.removeOldest(count);
        return count;
    }
}
