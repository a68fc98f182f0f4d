package io.murmur.engine.hash;

import io.murmur.engine.keyspace.Invocation;
import io.murmur.resp.CommandError;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;

/// The range of arguments that follows `FIELDS count`. The error messages match those of Redis 8.8, which differ from
/// command to command.
///
/// @param from the index of the first field
/// @param to the index after the last field or value
public record FieldList(int from, int to) {
    private static final int QUOTED_BYTES_MAX = 128;
    private static final String INVALID_COUNT = "Number of fields must be a positive integer";

    /// The syntax variants of commands that have both options and a list of fields.
    enum Syntax {
        /// The syntax of `HEXPIRE` and its variants, whose options follow the time.
        EXPIRE(3, 1, "Parameter `numFields` should be greater than 0"),
        /// The syntax of `HGETEX`.
        GET(2, 1, "invalid number of fields"),
        /// The syntax of `HSETEX`, in which a value follows each field.
        SET(2, 2, "invalid number of fields");

        private final int firstOption;
        private final int argumentsPerField;
        private final String countError;

        Syntax(int firstOption, int argumentsPerField, String countError) {
            this.firstOption = firstOption;
            this.argumentsPerField = argumentsPerField;
            this.countError = countError;
        }
    }

    /// Parses `COMMAND key FIELDS count field...`.
    public static FieldList parseWithoutOptions(Request request) {
        if (!request.is(2, "FIELDS")) {
            throw new CommandError("Mandatory argument FIELDS is missing or not at the right position");
        }
        long count = request.number(3, INVALID_COUNT);
        if (count < 1) {
            throw new CommandError(INVALID_COUNT);
        } else if (count != request.size() - 4) {
            throw new CommandError("The `numfields` parameter must match the number of arguments");
        }
        return new FieldList(4, request.size());
    }

    /// Parses a command that can have options before and after its fields.
    ///
    /// @param optionParser parses the option at an index. It returns the number of arguments that it consumed, or 0
    ///     if the option is unknown
    static FieldList parseWithOptions(Invocation call, Syntax syntax, IntUnaryOperator optionParser) {
        Request request = call.request();
        FieldList fields = null;
        int index = syntax.firstOption;
        while (index < request.size()) {
            if (!request.is(index, "FIELDS")) {
                index = skipOption(request, index, optionParser);
            } else if (fields == null) {
                fields = parseList(call, index, syntax);
                index = fields.to;
            } else {
                throw new CommandError("FIELDS keyword specified multiple times");
            }
        }
        if (fields == null) {
            throw new CommandError("missing FIELDS argument");
        }
        return fields;
    }

    private static int skipOption(Request request, int index, IntUnaryOperator optionParser) {
        int length = optionParser.applyAsInt(index);
        if (length == 0) {
            throw new CommandError("unknown argument: " + request.text(index, QUOTED_BYTES_MAX));
        }
        return index + length;
    }

    private static FieldList parseList(Invocation call, int index, Syntax syntax) {
        int size = call.request().size();
        if (syntax == Syntax.EXPIRE && index + 2 >= size) {
            throw new CommandError("FIELDS requires at least numfields and one field argument");
        } else if (index + 1 >= size) {
            throw call.arityError();
        }
        long count = call.parseAtLeast(1, index + 1, syntax.countError);
        if (count > Integer.MAX_VALUE) {
            throw new CommandError(syntax.countError);
        }
        long to = index + 2 + count * syntax.argumentsPerField;
        if (to > size) {
            throw new CommandError("wrong number of arguments");
        }
        return new FieldList(index + 2, (int) to);
    }

    /// Returns an array with one reply for each field. The list must not contain values.
    Reply replyToEach(Invocation call, Function<byte[], Reply> reply) {
        List<Reply> replies = new ArrayList<>();
        for (int i = from; i < to; i++) {
            replies.add(reply.apply(call.request().bytesAt(i)));
            call.workspace().reserveMemory(Replies.estimateBytes(replies.getLast()));
        }
        return new Reply.Array(replies);
    }
}
