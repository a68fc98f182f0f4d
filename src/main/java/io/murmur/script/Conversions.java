package io.murmur.script;

import static io.murmur.script.lua.Values.NIL;

import io.murmur.engine.keyspace.Aborted;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.ReplyText;
import io.murmur.script.lua.Budget;
import io.murmur.script.lua.Numbers;
import io.murmur.script.lua.Table;
import io.murmur.script.lua.Values;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Converts Redis replies to Lua values and back, by the rules of Redis. In all methods, `isResp3` is the protocol
/// that the script has chosen with `redis.setresp`.
final class Conversions {
    /// The maximum nesting depth of a reply. Together with the levels that a transaction adds, it equals the depth
    /// that nodes accept from each other.
    static final int DEPTH_MAX = 14;
    /// The length at which a status or error reply is truncated.
    private static final int LINE_BYTES_MAX = 64 << 10;
    private static final int ELEMENT_STEPS = 8;

    private final Budget budget;

    Conversions(Budget budget) {
        this.budget = budget;
    }

    Object toLuaValue(Reply reply, boolean isResp3) {
        budget.chargeSteps(ELEMENT_STEPS);
        return switch (reply) {
            case Reply.Bulk bulk -> {
                budget.allocate(bulk.bytes().length);
                yield Values.text(bulk.bytes());
            }
            case Reply.Int(var number) -> (double) number;
            case Reply.Simple(var text) -> singleFieldTable("ok", encode(text));
            case Reply.Failure failure -> singleFieldTable("err", encode(failure.text()));
            case Reply.Null _, Reply.NullArray _ -> isResp3 ? NIL : false;
            case Reply.Real real -> isResp3 ? singleFieldTable("double", real.value()) : encode(real.text());
            case Reply.Bool(var flag) -> isResp3 ? Boolean.valueOf(flag) : Double.valueOf(flag ? 1 : 0);
            case Reply.Verbatim(var text) -> isResp3 ? verbatim(text) : encode(text);
            case Reply.Array(var elements) -> toListTable(elements, isResp3);
            case Reply.Set(var elements) ->
                isResp3 ? singleFieldTable("set", toKeyedTable(elements, false)) : toListTable(elements, false);
            case Reply.Map(var elements) ->
                isResp3 ? singleFieldTable("map", toKeyedTable(elements, true)) : toListTable(elements, false);
        };
    }

    /// Creates a table with a single field.
    Table singleFieldTable(String field, Object value) {
        Table table = new Table(budget, 0, 1);
        table.put(field, value);
        return table;
    }

    private String encode(String text) {
        return budget.chargeString(Values.text(ReplyText.encode(text)));
    }

    private Table verbatim(String text) {
        Table fields = singleFieldTable("format", "txt");
        fields.put("string", encode(text));
        return singleFieldTable("verbatim_string", fields);
    }

    private Table toListTable(List<Reply> elements, boolean isResp3) {
        Table table = new Table(budget, elements.size(), 0);
        for (int i = 0; i < elements.size(); i++) {
            table.put(i + 1, toLuaValue(elements.get(i), isResp3));
        }
        return table;
    }

    private Table toKeyedTable(List<Reply> elements, boolean hasValues) {
        Table table = new Table(budget);
        for (int i = 0; i < elements.size(); i += hasValues ? 2 : 1) {
            table.put(toLuaValue(elements.get(i), true), hasValues ? toLuaValue(elements.get(i + 1), true) : true);
        }
        return table;
    }

    Reply toReply(Object value, boolean isResp3) {
        return toReply(value, isResp3, 0);
    }

    private Reply toReply(Object value, boolean isResp3, int depth) {
        budget.retain(value instanceof String text ? text.length() : 0);
        return switch (value) {
            case String text -> Reply.bulk(Values.bytes(text));
            case Double number -> Reply.number(Numbers.toLong(number));
            case Boolean flag when isResp3 -> new Reply.Bool(flag);
            case Boolean flag when flag -> Reply.number(1);
            case Table table -> {
                Reply scalar = toScalarReply(table);
                yield scalar == null ? toAggregateReply(table, isResp3, depth + 1) : scalar;
            }
            default -> Replies.NULL;
        };
    }

    /// Converts a table that stands for a single value, such as `{err = "..."}` or `{ok = "..."}`. Returns null for
    /// any other table.
    private @Nullable Reply toScalarReply(Table table) {
        if (table.get("err") instanceof String message) {
            return toFailure(message, "");
        }
        if (table.get("ok") instanceof String status) {
            return new Reply.Simple(toStatusLine(status));
        }
        if (table.get("double") instanceof Double number) {
            return number.isNaN() ? Reply.bulk("nan") : new Reply.Real(number);
        }
        if (table.get("big_number") instanceof String digits) {
            return Reply.bulk(toStatusLine(digits));
        }
        if (table.get("verbatim_string") instanceof Table fields
                && fields.get("format") instanceof String
                && fields.get("string") instanceof String text) {
            return new Reply.Verbatim(decode(text));
        }
        return null;
    }

    private Reply toAggregateReply(Table table, boolean isResp3, int depth) {
        if (depth > DEPTH_MAX) {
            throw new Aborted(
                    "TOOLARGE", "the reply of a script is nested more than " + DEPTH_MAX + " deep; nothing was done");
        }
        List<Reply> elements = new ArrayList<>();
        if (table.get("map") instanceof Table map) {
            for (int slot = map.nextPosition(0); slot >= 0; slot = map.nextPosition(slot + 1)) {
                elements.add(toReply(map.keyAt(slot), isResp3, depth));
                elements.add(toReply(map.valueAt(slot), isResp3, depth));
            }
            return new Reply.Map(elements);
        }
        if (table.get("set") instanceof Table set) {
            for (int slot = set.nextPosition(0); slot >= 0; slot = set.nextPosition(slot + 1)) {
                elements.add(toReply(set.keyAt(slot), isResp3, depth));
            }
            return new Reply.Set(elements);
        }
        // As in Redis, an array ends at its first nil.
        for (int i = 1; !Values.isNil(table.get(i)); i++) {
            elements.add(toReply(table.get(i), isResp3, depth));
        }
        return new Reply.Array(elements);
    }

    /// Converts a message to an error reply. The first word of `message` becomes the error code.
    Reply toFailure(String message, String suffix) {
        String text = withoutLineEnds(toStatusLine(message) + suffix);
        int space = text.indexOf(' ');
        return space < 0 || space == text.length() - 1
                ? new Reply.Failure(text, "")
                : new Reply.Failure(text.substring(0, space), text.substring(space + 1));
    }

    /// Removes line breaks from the end of an error, as Redis does.
    static String withoutLineEnds(String text) {
        int end = text.length();
        while (end > 0 && isLineEnd(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(0, end);
    }

    static boolean isLineEnd(char character) {
        return character == '\r' || character == '\n';
    }

    /// Converts the text of a status or error. Redis reads it as a C string, so it ends at the first zero byte.
    private String toStatusLine(String text) {
        return decode(Numbers.beforeZero(text.substring(0, Math.min(text.length(), LINE_BYTES_MAX))));
    }

    private String decode(String text) {
        budget.retain((long) Character.BYTES * text.length());
        return ReplyText.decode(Values.bytes(text));
    }
}
