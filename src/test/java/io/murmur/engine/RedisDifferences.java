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

/// What may differ between Murmur and Redis. `src/docs/collections.md` lists the same for users.
final class RedisDifferences {

    private static final long SECONDS_APART_MAX = 60;

    /// Takes what may differ out of the answers to commands that begin in some way.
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
            // There is only one zero.
            Difference.in("B?Z", "(?<=[\",])-0(?![.\\d])", _ -> "0"),
            // For a large set Redis 7.2 still writes the scores of ZSCAN with 17 digits.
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
            // Each side has looked at the clock.
            Difference.in(
                    "XINFO|XPENDING",
                    "(?<=(idle|inactive|seen-time|active-time)\"[,:] )\\d+|\\d+(?=, -?\\d+])",
                    RedisDifferences::roughly),
            // Keys are stored in another way. The encoding in Redis also depends on what a key held earlier.
            Difference.in("XINFO", "(?<=radix-tree-(keys|nodes)\"[,:] )\\d+", _ -> "some"),
            Difference.in("MEMORY|OBJECT|DUMP", "^[\"1-9].*", _ -> "some"));

    /// Redis does not count these as changes for `WATCH`. Here a group is a part of its stream's row.
    private static final Pattern CHANGES_ONLY_HERE = Pattern.compile("XREADGROUP|XACK|XCLAIM|XAUTOCLAIM|XGROUP|XSETID");

    /// Redis counts these as changes although the value may stay the same: it caches a count in the string, or
    /// operations undo each other.
    private static final Pattern CHANGES_ONLY_THERE = Pattern.compile("PFCOUNT|BITFIELD");

    private RedisDifferences() {}

    /// Compares two replies as they are sent.
    static void assertSameReply(List<String> command, String theirs, String ours, String context) throws IOException {
        if (!theirs.equals(ours)
                && !isWrongBitRange(command.getFirst(), ours, theirs)
                && !isAboutTime(command.getFirst(), textOf(ours), textOf(theirs))) {
            String line = String.join(" ", command);
            assertEquals(comparable(line, textOf(theirs)), comparable(line, textOf(ours)), context);
        }
    }

    /// Whether only one side may take the command for a change of a watched key.
    static boolean mayBreakWatchAlone(List<String> command, boolean isHere) {
        return (isHere ? CHANGES_ONLY_HERE : CHANGES_ONLY_THERE)
                .matcher(command.getFirst())
                .matches();
    }

    /// Redis also publishes an event for a `BITFIELD` whose operations undo each other.
    static boolean mayCauseOtherEvents(List<String> command) {
        return command.getFirst().equals("BITFIELD");
    }

    /// Redis 7.2 looks at the key before it checks the range. Murmur checks the range first, as Redis 7.4 does.
    private static boolean isWrongBitRange(String command, String ours, String theirs) {
        return (command.equals("BITCOUNT") || command.equals("BITPOS"))
                && ours.startsWith("-ERR")
                && (theirs.equals(":0\r\n") || theirs.equals(":-1\r\n") || theirs.startsWith("-WRONGTYPE"));
    }

    /// Tells a missing array from a missing string.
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

    /// The shape, and then the words in it.
    private static String unordered(String answer) {
        return answer.replaceAll("[^\\[\\]{}]", "")
                + Arrays.stream(answer.split("[\\[\\]{} ,]+", -1)).sorted().toList();
    }

    /// Tells moments, hours and dates apart.
    private static String roughly(String millis) {
        return "1e" + Math.max(6, millis.length());
    }

    /// Whether both answers are times that may differ, since each side has looked at the clock.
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
