package io.murmur.server.redis.comparison;

import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The intended differences between Murmur and Redis, from `differences.txt`. That file describes its format. All
/// comparisons with Redis use this list, and `src/docs/reference/redis-differences.md` is generated from it.
public final class RedisDifferences {

    /// Something in which the two servers differ.
    ///
    /// @param aspect what was compared: a reply (see [Way#aspect]), `watch`, `data`, or `served`
    /// @param line the command with its arguments
    record Finding(String aspect, String line, String theirs, String ours) {

        /// Returns whether the results are equal except for their [UndefinedParts].
        boolean isOnlyUndefined() {
            String command = aspect.equals("data") || aspect.startsWith("getkeys") ? "" : line;
            boolean isScript = aspect.equals(Way.SCRIPT.aspect());
            return UndefinedParts.areEqualExceptForClock(
                    command,
                    UndefinedParts.remove(command, isScript, theirs),
                    UndefinedParts.remove(command, isScript, ours));
        }
    }

    /// One line of an entry that says which findings the entry explains.
    ///
    /// @param source the line of the file
    /// @param needsRedis8 whether the rule applies to the comparison with Redis 8 only
    /// @param part for `ignore`, the part that is removed from both replies; otherwise null
    record Rule(
            String source,
            boolean needsRedis8,
            Pattern aspect,
            Pattern line,
            Pattern theirs,
            Pattern ours,
            @Nullable Pattern part) {

        boolean appliesTo(Finding finding) {
            return aspect.matcher(finding.aspect()).matches()
                    && line.matcher(finding.line()).matches()
                    && theirs.matcher(finding.theirs()).matches()
                    && ours.matcher(finding.ours()).matches();
        }
    }

    /// @param examples commands that are compared in addition to the generated ones
    record Entry(String section, String difference, String reason, List<Rule> rules, List<String> examples) {

        /// Returns whether the entry applies only to leaderless keys. The others apply to all keys.
        boolean isLeaderless() {
            return section.equals("Leaderless namespaces");
        }
    }

    private static final Pattern ANY = pattern(".*");
    private static final Pattern FIELD_SEPARATOR = Pattern.compile(" +\\| +");

    static final List<Entry> ENTRIES = parse(Resources.read("differences.txt"));
    private static final List<Rule> COMMON_RULES = rulesOf(false);
    private static final List<Rule> ALL_RULES =
            Stream.concat(COMMON_RULES.stream(), rulesOf(true).stream()).toList();

    private RedisDifferences() {}

    /// Returns the rules that apply only to leaderless keys, or the others.
    static List<Rule> rulesOf(boolean isLeaderless) {
        return ENTRIES.stream()
                .filter(entry -> entry.isLeaderless() == isLeaderless)
                .flatMap(entry -> entry.rules().stream())
                .toList();
    }

    /// Compares two replies in their wire format.
    public static void assertSameReply(List<String> command, String theirs, String ours, String context)
            throws IOException {
        Finding finding = findingIn(Way.ALONE.aspect(), Variant.lineOf(command), theirs, ours);
        if (finding != null && rulesFor(finding, false, false).isEmpty()) {
            fail(context + ": Redis replies " + finding.theirs() + ", but Murmur " + finding.ours());
        }
    }

    /// Returns whether it is intended that only one side treats the command as a change of a watched key.
    public static boolean mayBreakWatchAlone(List<String> command, boolean isHere) {
        Finding finding =
                new Finding("watch", Variant.lineOf(command), isHere ? "kept" : "broken", isHere ? "broken" : "kept");
        return !rulesFor(finding, false, false).isEmpty();
    }

    /// Returns whether only Murmur may publish an event for the command, because only Murmur treats it as a change.
    public static boolean mayCauseOtherEvents(List<String> command) {
        return mayBreakWatchAlone(command, true);
    }

    /// Compares replies in their wire format. Returns null if they differ at most in their [UndefinedParts].
    static @Nullable Finding findingIn(String aspect, String line, String theirs, String ours) throws IOException {
        if (theirs.equals(ours)) {
            return null;
        }
        Finding finding = new Finding(aspect, line, UndefinedParts.textOf(theirs), UndefinedParts.textOf(ours));
        return finding.isOnlyUndefined() ? null : finding;
    }

    /// Returns the rules that together explain a finding, or an empty list if the difference is not intended.
    static List<Rule> rulesFor(Finding finding, boolean isRedis8, boolean isLeaderless) {
        List<Rule> used = new ArrayList<>();
        Finding rest = finding;
        for (Rule rule : isLeaderless ? ALL_RULES : COMMON_RULES) {
            if ((rule.needsRedis8() && !isRedis8) || !rule.appliesTo(rest)) {
                continue;
            }
            Pattern part = rule.part();
            if (part == null) {
                used.add(rule);
                return List.copyOf(used);
            }
            if (!partsOf(part, rest.theirs()).equals(partsOf(part, rest.ours()))) {
                used.add(rule);
                rest = new Finding(
                        rest.aspect(), rest.line(), without(part, rest.theirs()), without(part, rest.ours()));
            }
            if (rest.isOnlyUndefined()) {
                return List.copyOf(used);
            }
        }
        return List.of();
    }

    /// Removes a part. If its pattern has captured a number, the value of that number remains.
    private static String without(Pattern part, String text) {
        return part.matcher(text)
                .replaceAll(found -> found.namedGroups().containsKey("number")
                        ? Double.toString(Double.parseDouble(found.group("number")))
                        : "");
    }

    private static List<String> partsOf(Pattern part, String text) {
        return part.matcher(text).results().map(MatchResult::group).toList();
    }

    private static List<Entry> parse(String file) {
        List<Entry> entries = new ArrayList<>();
        String section = "";
        String joined = file.replaceAll("(?m)^#.*\n", "").replaceAll("\n +", " ");
        for (String paragraph : joined.strip().split("\n\n+", -1)) {
            List<String> lines = paragraph.lines().toList();
            if (paragraph.startsWith("section: ")) {
                section = valueOf("section", paragraph);
                continue;
            }
            Entry entry = new Entry(
                    section,
                    valueOf("difference", lines.get(0)),
                    valueOf("reason", lines.get(1)),
                    new ArrayList<>(),
                    new ArrayList<>());
            if (lines.size() == 2) {
                throw new IllegalArgumentException("the entry has no rule: " + paragraph);
            }
            lines.subList(2, lines.size()).forEach(line -> addRules(line, entry));
            entries.add(entry);
        }
        return entries;
    }

    private static String valueOf(String name, String line) {
        if (!line.startsWith(name + ": ")) {
            throw new IllegalArgumentException("expected \"" + name + ":\" instead of: " + line);
        }
        return line.substring(name.length() + 2);
    }

    private static void addRules(String source, Entry entry) {
        String[] sides = source.split(": ", 2);
        boolean is8 = sides[0].endsWith(" 8");
        String[] fields = FIELD_SEPARATOR.split(sides[1], -1);
        List<Rule> rules = entry.rules();
        switch (sides[0].replace(" 8", "")) {
            case "allow" ->
                rules.add(new Rule(
                        source,
                        is8,
                        pattern(fields[0]),
                        pattern(fields[1]),
                        pattern(fields[2]),
                        pattern(fields[3]),
                        null));
            case "ignore" ->
                rules.add(new Rule(source, is8, pattern(fields[0]), pattern(fields[1]), ANY, ANY, pattern(fields[2])));
            case "missing" -> {
                for (String name : sides[1].split(", ", -1)) {
                    rules.add(new Rule("missing: " + name, is8, pattern("served"), pattern(name), ANY, ANY, null));
                }
            }
            case "shown by" -> {
                entry.examples().add(sides[1]);
                String line = Pattern.quote(Variant.lineOf(Variant.split(sides[1])));
                rules.add(new Rule(source, false, pattern("alone|multi|script|data"), pattern(line), ANY, ANY, null));
            }
            case "example" -> entry.examples().add(sides[1]);
            case "not compared" -> {}
            default -> throw new IllegalArgumentException("unknown rule: " + source);
        }
    }

    private static Pattern pattern(String regex) {
        return Pattern.compile(regex.replace("<reply>", "alone|multi|script"), Pattern.DOTALL);
    }
}
