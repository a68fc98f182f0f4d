package io.murmur.load.twin;

import io.murmur.resp.Reply;
import java.util.List;
import java.util.stream.IntStream;

/// Turns replies into texts that are equal unless the replies differ in a way that the manual does not
/// list. The listed differences are the order of members and fields, the bytes of a HyperLogLog, and the wording of its
/// `WRONGTYPE`.
final class ReplyTexts {

    /// The first bytes of a HyperLogLog.
    static final String HYPERLOGLOG = "HYLL";

    private static final int SHOWN_MAX = 10;

    private ReplyTexts() {}

    /// Returns a text for each element of an array, or one text for any other reply.
    static List<String> of(String command, Reply reply) {
        if (!(reply instanceof Reply.Array(List<Reply> elements))) {
            return List.of(textOf(command, reply));
        }
        List<String> texts =
                elements.stream().map(element -> textOf(command, element)).toList();
        return switch (command) {
            case "SMEMBERS" -> texts.stream().sorted().toList();
            case "HGETALL" -> pairs(texts).stream().sorted().toList();
            case "ZRANGE" -> pairs(texts);
            default -> texts;
        };
    }

    private static List<String> pairs(List<String> texts) {
        return IntStream.range(0, (texts.size() + 1) / 2)
                .mapToObj(pair -> String.join("=", texts.subList(2 * pair, Math.min(texts.size(), 2 * pair + 2))))
                .toList();
    }

    private static String textOf(String command, Reply reply) {
        return switch (reply) {
            case Reply.Int(long value) -> Long.toString(value);
            case Reply.Simple(String text) -> text;
            case Reply.Bulk bulk ->
                '"' + (bulk.toString().startsWith(HYPERLOGLOG) ? HYPERLOGLOG : bulk.toString()) + '"';
            case Reply.Failure failure ->
                command.startsWith("PF") && failure.code().equals("WRONGTYPE") ? failure.code() : failure.text();
            default -> reply.toString();
        };
    }

    /// Describes how two replies differ. Of long replies, it shows only the elements that the other one lacks.
    static String difference(List<String> actual, List<String> expected) {
        if (Math.max(actual.size(), expected.size()) <= SHOWN_MAX) {
            return actual + " instead of " + expected;
        }
        return "%d elements with [%s] instead of %d with [%s]"
                .formatted(actual.size(), without(actual, expected), expected.size(), without(expected, actual));
    }

    private static String without(List<String> texts, List<String> others) {
        return abridged(texts.stream().filter(text -> !others.contains(text)).toList());
    }

    static String abridged(List<String> words) {
        return words.size() <= SHOWN_MAX
                ? String.join(" ", words)
                : String.join(" ", words.subList(0, SHOWN_MAX - 2)) + " ... "
                        + String.join(" ", words.subList(words.size() - 2, words.size()));
    }
}
