package io.murmur.server.redis.comparison;

import io.murmur.server.redis.fixture.ReplyReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Removes the parts of a reply on which two Redis servers would not agree either: times, random values and orders.
/// Intended differences do not belong here, but in [RedisDifferences].
final class UndefinedParts {

    private static final long SECONDS_APART_MAX = 60;
    private static final Pattern NUMBER = Pattern.compile("\\d{1,19}");
    private static final Pattern MAP_OR_SET = Pattern.compile("\\[*(\\{|set\\[)");
    private static final Pattern RETURNS_LIFETIME = Pattern.compile("H?(P?)(TTL|EXPIRETIME) ");

    /// A Unix time in milliseconds has 13 digits until the year 2286. The expiry times in `samples.txt` are later, so
    /// they are compared exactly.
    private static final int TIMESTAMP_DIGITS = 13;

    /// Replaces `part` in the replies to commands whose beginning matches `commands`.
    private record Part(Pattern commands, Pattern part, UnaryOperator<String> replacement) {
        Part(String commands, String part, UnaryOperator<String> replacement) {
            this(Pattern.compile(commands), Pattern.compile(part, Pattern.DOTALL), replacement);
        }
    }

    private static final List<Part> PARTS = List.of(
            // The last digits of coordinates depend on the processor.
            new Part(
                    "GEO",
                    "(?<=,)-?[0-9][0-9.e+-]*",
                    real -> Long.toString(Math.round(Double.parseDouble(real) * 1e11))),
            // The order is not defined.
            new Part(
                    "(KEYS|HGETALL|HKEYS|HVALS|.?SCAN|.RAND\\w*|SMEMBERS|SPOP|SUNION|SINTER|SDIFF|ACL CAT|COMMAND"
                            + " LIST) ",
                    "^[^-].*",
                    UndefinedParts::unordered),
            new Part("GEO(RADIUS|SEARCH)(?!.*(ASC|DESC|COUNT \\d\\d?\\b))", "^[^-].*", UndefinedParts::unordered),
            // Each side reads its own clock.
            new Part(
                    "XINFO|XPENDING",
                    "(?<=(idle|inactive|seen-time|active-time)\"[,:] )\\d+|\\d+(?=, -?\\d+])",
                    UndefinedParts::roughly),
            new Part("HELLO", "(?<=\"id\"[,:] )\\d+", _ -> "some"),
            new Part("TIME$|CLIENT ID$|SLOWLOG LEN$|LATENCY RESET", "\\d+", _ -> "some"),
            new Part("SLOWLOG GET|LATENCY (LATEST|HISTORY)", "^\\[.*", _ -> "[some]"),
            new Part("ACL GENPASS", "(?<=^\")\\p{XDigit}+", password -> password.length() + " digits"));

    private UndefinedParts() {}

    /// Returns replies in the format of [ReplyReader], in which a null array is `nix`.
    static String textOf(String replies) throws IOException {
        String marked = replies.replace("*-1\r\n", "+nix\r\n");
        InputStream in = new ByteArrayInputStream(marked.getBytes(StandardCharsets.ISO_8859_1));
        ReplyReader reader = new ReplyReader(in, StandardCharsets.ISO_8859_1);
        StringJoiner text = new StringJoiner(" ");
        while (in.available() > 0) {
            text.add(reader.read());
        }
        return text.toString();
    }

    /// Returns the text of a reply to `line` without its undefined parts, except for times.
    ///
    /// @param isScript whether a script has returned the reply. Lua does not define the order of a map or a set.
    static String remove(String line, boolean isScript, String reply) {
        String text = reply;
        for (Part part : PARTS) {
            if (part.commands().matcher(line).lookingAt()) {
                text = part.part()
                        .matcher(text)
                        .replaceAll(found ->
                                Matcher.quoteReplacement(part.replacement().apply(found.group())));
            }
        }
        return isScript && MAP_OR_SET.matcher(text).lookingAt()
                ? sorted(text.replaceAll("[\\[{]", "$0 ").split("[\\]} ,]+", -1))
                : text;
    }

    /// Returns whether two texts are equal, except that each server has read its own clock.
    ///
    /// @param line the command that the texts are replies to; empty if they are data
    static boolean areEqualExceptForClock(String line, String theirs, String ours) {
        if (!NUMBER.matcher(theirs).replaceAll("0").equals(NUMBER.matcher(ours).replaceAll("0"))) {
            return false;
        }
        Matcher lifetime = RETURNS_LIFETIME.matcher(line);
        boolean isLifetime = lifetime.lookingAt();
        long unit = isLifetime && lifetime.group(1).isEmpty() ? 1 : 1_000;
        List<MatchResult> theirNumbers = NUMBER.matcher(theirs).results().toList();
        List<MatchResult> ourNumbers = NUMBER.matcher(ours).results().toList();
        for (int i = 0; i < theirNumbers.size(); i++) {
            String their = theirNumbers.get(i).group();
            String our = ourNumbers.get(i).group();
            // In a lifetime, 0, -1 and -2 have special meanings.
            boolean isTime =
                    isLifetime ? !their.matches("[012]") && !our.matches("[012]") : their.length() == TIMESTAMP_DIGITS;
            long apart = Math.abs(Long.parseUnsignedLong(their) - Long.parseUnsignedLong(our));
            if (!their.equals(our) && !(isTime && apart < SECONDS_APART_MAX * unit)) {
                return false;
            }
        }
        return true;
    }

    /// Returns the brackets of a reply, followed by its words in sorted order.
    private static String unordered(String reply) {
        return reply.replaceAll("[^\\[\\]{}]", "") + sorted(reply.split("[\\[\\]{} ,]+", -1));
    }

    private static String sorted(String[] words) {
        return Arrays.stream(words).sorted().toList().toString();
    }

    /// Reduces a time to its order of magnitude, which still distinguishes short durations, hours and dates.
    private static String roughly(String millis) {
        return "1e" + Math.max(6, millis.length());
    }
}
