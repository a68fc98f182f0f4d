package io.murmur.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.server.redis.fixture.ReplyReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The allowed differences between Murmur and Redis. `src/docs/collections.md` lists the same differences for users.
final class RedisDifferences {

    private static final long SECONDS_APART_MAX = 60;

    /// Removes an allowed difference from the replies to commands whose beginning matches `commands`.
    private record Difference(Pattern commands, UnaryOperator<String> without) {
        static Difference in(String commands, String part, UnaryOperator<String> replacement) {
            Pattern parts = Pattern.compile(part, Pattern.DOTALL);
            return new Difference(
                    Pattern.compile(commands),
                    answer -> parts.matcher(answer)
                            .replaceAll(found -> Matcher.quoteReplacement(replacement.apply(found.group()))));
        }
    }

    private static final List<Difference> DIFFERENCES = List.of(
            // Murmur does not distinguish -0 from 0.
            Difference.in("B?Z", "(?<=[\",])-0(?![.\\d])", _ -> "0"),
            // For a large set Redis writes the scores of ZSCAN with 17 digits.
            Difference.in("ZSCAN", "(?<=\")-?[0-9][0-9.e+-]*", real -> Double.toString(Double.parseDouble(real))),
            // The last digits of coordinates depend on the processor.
            Difference.in(
                    "GEO",
                    "(?<=,)-?[0-9][0-9.e+-]*",
                    real -> Long.toString(Math.round(Double.parseDouble(real) * 1e11))),
            // The order is not defined.
            Difference.in(
                    "(KEYS|HGETALL|HKEYS|HVALS|.SCAN|.RAND\\w*|SMEMBERS|SPOP|SUNION|SINTER|SDIFF) ",
                    ".+",
                    RedisDifferences::unordered),
            Difference.in("GEO(RADIUS|SEARCH)(?!.*(ASC|DESC|COUNT \\d\\d?\\b))", ".+", RedisDifferences::unordered),
            // Each side reads its own clock.
            Difference.in(
                    "XINFO|XPENDING",
                    "(?<=(idle|inactive|seen-time|active-time)\"[,:] )\\d+|\\d+(?=, -?\\d+])",
                    RedisDifferences::roughly),
            // Murmur stores keys differently. In Redis the encoding also depends on the earlier content of a key.
            Difference.in("XINFO", "(?<=radix-tree-(keys|nodes)\"[,:] )\\d+", _ -> "some"),
            Difference.in("MEMORY|OBJECT|DUMP", "^[\"1-9].*", _ -> "some"));

    /// The commands that only Redis counts as changes for `WATCH`, although the value may stay the same. `PFCOUNT`
    /// caches a count in the string, and the operations of `BITFIELD` may undo each other.
    private static final Pattern CHANGES_ONLY_THERE = Pattern.compile("PFCOUNT|BITFIELD");

    private RedisDifferences() {}

    /// Compares two replies in their wire format.
    static void assertSameReply(List<String> command, String theirs, String ours, String context) throws IOException {
        if (!theirs.equals(ours) && !isAboutTime(command.getFirst(), textOf(ours), textOf(theirs))) {
            String line = String.join(" ", command);
            assertEquals(comparable(line, textOf(theirs)), comparable(line, textOf(ours)), context);
        }
    }

    /// Returns whether it is acceptable that only one side treats the command as a change of a watched key.
    static boolean mayBreakWatchAlone(List<String> command, boolean isHere) {
        // Redis overlooks that a BITFIELD has padded the string, if all its operations overflow with FAIL.
        return isHere
                ? command.getFirst().equals("BITFIELD") && command.stream().anyMatch("FAIL"::equalsIgnoreCase)
                : CHANGES_ONLY_THERE.matcher(command.getFirst()).matches();
    }

    /// Redis also publishes an event for a `BITFIELD` whose operations undo each other.
    static boolean mayCauseOtherEvents(List<String> command) {
        return command.getFirst().equals("BITFIELD");
    }

    /// Returns a reply as text, in which a null array differs from a null string.
    private static String textOf(String reply) throws IOException {
        String marked = reply.replace("*-1\r\n", "+nix\r\n");
        return new ReplyReader(new ByteArrayInputStream(marked.getBytes(StandardCharsets.ISO_8859_1))).read();
    }

    private static String comparable(String command, String answer) {
        String text = answer;
        for (Difference difference : DIFFERENCES) {
            text = difference.commands().matcher(command).lookingAt()
                    ? difference.without().apply(text)
                    : text;
        }
        return text;
    }

    /// Returns the brackets of a reply, followed by its words in sorted order.
    private static String unordered(String answer) {
        return answer.replaceAll("[^\\[\\]{}]", "")
                + Arrays.stream(answer.split("[\\[\\]{} ,]+", -1)).sorted().toList();
    }

    /// Reduces a time to its order of magnitude, which still distinguishes short durations, hours and dates.
    private static String roughly(String millis) {
        return "1e" + Math.max(6, millis.length());
    }

    /// Returns whether both replies are times that may differ because each side has read its own clock.
    private static boolean isAboutTime(String command, String ours, String theirs) {
        if (!command.endsWith("TTL") && !command.endsWith("EXPIRETIME")) {
            return false;
        } else if (!(ours + theirs).matches("\\d+")) {
            return false;
        }
        long unit = command.startsWith("P") ? 1_000 : 1;
        long own = Long.parseLong(ours);
        long other = Long.parseLong(theirs);
        return own > 0 && other > 0 && Math.abs(own - other) < SECONDS_APART_MAX * unit;
    }
}
