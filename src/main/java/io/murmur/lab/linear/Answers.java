package io.murmur.lab.linear;

import io.murmur.resp.Reply;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Compares the engine's reply with the reply that a client received. The client's reply may have passed through
/// RESP2, which turns a map into a list and a boolean into a number. The elements of sets and maps may be in any
/// order.
final class Answers {

    private Answers() {}

    /// Returns whether the reply `observed`, which a client received, is equivalent to the engine's reply `expected`.
    static boolean matches(Reply expected, Reply observed) {
        return switch (expected) {
            case Reply.Array(var elements) -> {
                List<Reply> observedElements = elementsOf(observed);
                yield observedElements != null && matchInOrder(elements, observedElements);
            }
            case Reply.Set(var elements) -> {
                List<Reply> observedElements = elementsOf(observed);
                yield observedElements != null && matchInAnyOrder(elements, observedElements, 1);
            }
            case Reply.Map(var elements) -> {
                List<Reply> observedElements = elementsOf(observed);
                yield observedElements != null && matchInAnyOrder(elements, observedElements, 2);
            }
            case Reply.Failure failure -> failure.equals(observed);
            case Reply.Null() -> isNil(observed);
            case Reply.NullArray() -> isNil(observed);
            case Reply.Int(var value) -> observed instanceof Reply.Int(var other) && value == other;
            case Reply.Bool(var value) -> observed.equals(expected) || observed.equals(Reply.number(value ? 1 : 0));
            case Reply.Bulk _, Reply.Simple _, Reply.Verbatim _, Reply.Real _ -> {
                byte[] bytes = bytesOf(observed);
                yield bytes != null && Arrays.equals(bytes, bytesOf(expected));
            }
        };
    }

    static boolean isNil(Reply reply) {
        return reply instanceof Reply.Null || reply instanceof Reply.NullArray;
    }

    /// Returns the bytes of any kind of string reply, or null for other replies.
    static byte @Nullable [] bytesOf(Reply reply) {
        return switch (reply) {
            case Reply.Bulk bulk -> bulk.bytes();
            case Reply.Simple(var text) -> text.getBytes(StandardCharsets.UTF_8);
            case Reply.Verbatim(var text) -> text.getBytes(StandardCharsets.UTF_8);
            case Reply.Real real -> real.text().getBytes(StandardCharsets.UTF_8);
            case Reply.Int _,
                    Reply.Bool _,
                    Reply.Failure _,
                    Reply.Null _,
                    Reply.NullArray _,
                    Reply.Array _,
                    Reply.Set _,
                    Reply.Map _ -> null;
        };
    }

    /// Returns the elements of a list, a set or a map, or null for other replies.
    static @Nullable List<Reply> elementsOf(Reply reply) {
        return switch (reply) {
            case Reply.Array(var elements) -> elements;
            case Reply.Set(var elements) -> elements;
            case Reply.Map(var elements) -> elements;
            case Reply.Int _,
                    Reply.Bool _,
                    Reply.Failure _,
                    Reply.Null _,
                    Reply.NullArray _,
                    Reply.Bulk _,
                    Reply.Simple _,
                    Reply.Verbatim _,
                    Reply.Real _ -> null;
        };
    }

    private static boolean matchInOrder(List<Reply> expected, List<Reply> observed) {
        if (expected.size() != observed.size()) {
            return false;
        }
        for (int i = 0; i < expected.size(); i++) {
            if (!matches(expected.get(i), observed.get(i))) {
                return false;
            }
        }
        return true;
    }

    /// Compares two lists as multisets.
    ///
    /// @param width the number of consecutive elements that form one entry: 1 for sets and 2 for maps
    private static boolean matchInAnyOrder(List<Reply> expected, List<Reply> observed, int width) {
        if (expected.size() != observed.size()) {
            return false;
        }
        List<List<Reply>> unmatched = new ArrayList<>();
        for (int i = 0; i < observed.size(); i += width) {
            unmatched.add(observed.subList(i, i + width));
        }
        for (int i = 0; i < expected.size(); i += width) {
            List<Reply> entry = expected.subList(i, i + width);
            int matchIndex = 0;
            while (matchIndex < unmatched.size() && !matchInOrder(entry, unmatched.get(matchIndex))) {
                matchIndex++;
            }
            if (matchIndex == unmatched.size()) {
                return false;
            }
            unmatched.remove(matchIndex);
        }
        return true;
    }
}
