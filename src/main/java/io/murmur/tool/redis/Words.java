package io.murmur.tool.redis;

import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/// Builds requests, and takes replies apart.
public final class Words {

    private Words() {}

    /// A request of byte arrays, values, and the texts of other objects.
    public static Request request(Object... words) {
        return requestOf(Arrays.asList(words));
    }

    /// The same from a list.
    public static Request requestOf(List<?> words) {
        byte[][] arguments = new byte[words.size()][];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = switch (words.get(i)) {
                case byte[] bytes -> bytes;
                case Value value -> value.bytes();
                case Object other -> other.toString().getBytes(StandardCharsets.UTF_8);
            };
        }
        return Request.ofBytes(arguments);
    }

    /// The elements of an array; none for any other reply.
    public static List<Reply> elements(Reply reply) {
        return reply instanceof Reply.Listing(var elements) ? elements : List.of();
    }

    /// The value of a name in an array of names and values; nil if it is missing.
    public static Reply field(Reply pairs, String name) {
        List<Reply> elements = elements(pairs);
        for (int i = 0; i + 1 < elements.size(); i += 2) {
            if (text(elements.get(i)).equals(name)) {
                return elements.get(i + 1);
            }
        }
        return new Reply.Null();
    }

    /// A string, a number or an error as text; empty for any other reply.
    public static String text(Reply reply) {
        if (reply instanceof Reply.Simple(var text)) {
            return text;
        } else if (reply instanceof Reply.Whole(var number)) {
            return Long.toString(number);
        } else if (reply instanceof Reply.Failure failure) {
            return failure.text();
        }
        return reply instanceof Reply.Bulk bulk ? bulk.toString() : "";
    }

    /// A number, also one that is sent as a string.
    public static long number(Reply reply, long otherwise) {
        try {
            return Long.parseLong(text(reply));
        } catch (NumberFormatException _) {
            return otherwise;
        }
    }
}
