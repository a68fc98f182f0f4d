package io.murmur.transport.redis;

import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.Arrays;
import java.util.List;

/// Helper methods that build Redis requests and extract values from replies.
public final class Resp {

    private Resp() {}

    /// Builds a request from the name of a command and its arguments. A byte array or a [Value] is sent unchanged.
    /// Any other object is sent as its `toString()` in UTF-8.
    public static Request request(Object... parts) {
        return requestOf(Arrays.asList(parts));
    }

    /// Builds a request from a list that holds the name of a command and its arguments. Converts them like
    /// [#request].
    public static Request requestOf(List<?> parts) {
        return Request.ofWords(parts.stream()
                .map(part -> part instanceof Value value ? value.bytes() : part)
                .toList());
    }

    /// Returns the elements of an array reply, or an empty list for any other reply.
    public static List<Reply> elements(Reply reply) {
        return reply instanceof Reply.Array(var elements) ? elements : List.of();
    }

    /// Looks up a name in an array of alternating names and values. Returns a nil reply if the name is missing.
    public static Reply field(Reply pairs, String name) {
        List<Reply> elements = elements(pairs);
        for (int i = 0; i + 1 < elements.size(); i += 2) {
            if (text(elements.get(i)).equals(name)) {
                return elements.get(i + 1);
            }
        }
        return new Reply.Null();
    }

    /// Returns the text of a string, integer or error reply. Returns an empty string for any other reply.
    public static String text(Reply reply) {
        if (reply instanceof Reply.Simple(var text)) {
            return text;
        } else if (reply instanceof Reply.Int(var number)) {
            return Long.toString(number);
        } else if (reply instanceof Reply.Failure failure) {
            return failure.text();
        }
        return reply instanceof Reply.Bulk bulk ? bulk.toString() : "";
    }

    /// Returns the number in an integer or string reply, or `defaultValue` if the reply is not a number.
    public static long number(Reply reply, long defaultValue) {
        try {
            return Long.parseLong(text(reply));
        } catch (NumberFormatException _) {
            return defaultValue;
        }
    }
}
