package io.murmur.client.internal.routing;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The flags and key positions of all commands, from the same file that the server uses.
final class CommandTable {

    private static final String RESOURCE = "/io/murmur/resp/commands.txt";
    /// Matches the key column: optionally the first position, the last position and the step, and then optionally a
    /// rule with its position.
    private static final Pattern KEY_SPEC =
            Pattern.compile("(?:(\\d+) (-?\\d+) (\\d+))? ?(?:(counted|declared|pairs|streams|store) (\\d+))?.*");
    private static final Map<String, Facts> BY_NAME = loadTable();

    /// The flags and key positions of one command.
    ///
    /// @param lastKeyIndex the position of the last key. A negative position counts from the end
    /// @param rule the rule that finds further keys, starting at position `ruleIndex`, or null if there are no
    ///     further keys
    record Facts(
            String name,
            Command.Effect effect,
            boolean isBlocking,
            int firstKeyIndex,
            int lastKeyIndex,
            int step,
            @Nullable String rule,
            int ruleIndex) {

        /// Returns the keys among the words. For a malformed command it returns the keys that it can find, and
        /// leaves the error to the server.
        List<byte[]> keysIn(List<byte[]> words) {
            List<byte[]> keys = new ArrayList<>(1);
            int to = lastKeyIndex >= 0 ? Math.min(lastKeyIndex, words.size() - 1) : words.size() + lastKeyIndex;
            for (int index = firstKeyIndex; index > 0 && index <= to; index += step) {
                keys.add(words.get(index));
            }
            if ("streams".equals(rule)) {
                // STREAMS is followed by the keys, and then by the same number of ids.
                int from = indexOf("STREAMS", words) + 1;
                keys.addAll(words.subList(from, from == 0 ? 0 : from + (words.size() - from) / 2));
            } else if ("store".equals(rule)) {
                addDestinationKeys(words, keys);
            } else if (rule != null
                    && ruleIndex < words.size()
                    && Command.toUpperCase(words.get(ruleIndex)).matches("[0-9]{1,9}")) {
                // The word at the rule's position is the number of keys that follow it.
                int count = Integer.parseInt(Command.toUpperCase(words.get(ruleIndex)));
                int distance = rule.equals("pairs") ? 2 : 1;
                for (int index = ruleIndex + 1; count > 0 && index < words.size(); count--, index += distance) {
                    keys.add(words.get(index));
                }
            }
            return keys;
        }

        /// Adds the destination key of a `STORE` or `STOREDIST` option. Skips the arguments of `BY` and `GET`,
        /// which could look like options.
        private void addDestinationKeys(List<byte[]> words, List<byte[]> keys) {
            int index = ruleIndex;
            while (index + 1 < words.size()) {
                String option = Command.toUpperCase(words.get(index));
                boolean stores = option.equals("STORE") || option.equals("STOREDIST");
                if (stores) {
                    keys.add(words.get(index + 1));
                }
                index += stores || option.equals("BY") || option.equals("GET") ? 2 : 1;
            }
        }

        boolean mayBlock(List<byte[]> words) {
            return isBlocking && (!"streams".equals(rule) || indexOf("BLOCK", words) >= 0);
        }

        /// Returns the position of an option of a stream read, or -1. The two arguments of `GROUP` and the keys after
        /// `STREAMS` could look like options, and are skipped.
        static int indexOf(String option, List<byte[]> words) {
            int index = 1;
            while (index < words.size()) {
                String word = Command.toUpperCase(words.get(index));
                if (word.equals(option)) {
                    return index;
                } else if (word.equals("STREAMS")) {
                    break;
                }
                index += word.equals("GROUP") ? 3 : 1;
            }
            return -1;
        }
    }

    private CommandTable() {}

    /// Looks up a command. An unknown command is treated as a write without keys, so it is never retried once it
    /// may have been executed.
    static Facts factsOf(List<byte[]> words) {
        String name = Command.toUpperCase(words.get(0));
        Facts facts = BY_NAME.get(name);
        // A command without keys may have subcommands, which have entries of their own.
        if (facts != null && facts.firstKeyIndex() == 0 && facts.rule() == null && words.size() > 1) {
            return BY_NAME.getOrDefault(name + " " + Command.toUpperCase(words.get(1)), facts);
        }
        return facts != null ? facts : new Facts(name, Command.Effect.WRITES, false, 0, 0, 0, null, 0);
    }

    static boolean contains(String name) {
        return BY_NAME.containsKey(name);
    }

    private static Map<String, Facts> loadTable() {
        try (InputStream in = Objects.requireNonNull(CommandTable.class.getResourceAsStream(RESOURCE), RESOURCE)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> factsOf(line.split(" \\| ", -1)))
                    .collect(Collectors.toUnmodifiableMap(Facts::name, facts -> facts));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static Facts factsOf(String[] fields) {
        List<String> flags = List.of(fields[2].split(" ", -1));
        Matcher keys = KEY_SPEC.matcher(fields[3]);
        if (!keys.matches()) {
            throw new IllegalStateException("the keys of " + fields[0] + " are " + fields[3]);
        }
        // The table lists shard channels at key positions, but they are not keys.
        boolean hasKeys = !fields[4].equals("pubsub");
        return new Facts(
                fields[0],
                effectOf(fields[0], flags),
                flags.contains("blocking"),
                hasKeys ? parseOrZero(keys.group(1)) : 0,
                parseOrZero(keys.group(2)),
                parseOrZero(keys.group(3)),
                keys.group(4),
                parseOrZero(keys.group(5)));
    }

    private static Command.Effect effectOf(String name, List<String> flags) {
        if (name.equals("EVAL") || name.equals("EVALSHA") || name.equals("FCALL")) {
            return Command.Effect.SCRIPT;
        }
        boolean isWrite = flags.contains("write")
                || flags.contains("admin")
                || name.endsWith("PUBLISH")
                || name.equals("SCRIPT FLUSH");
        return isWrite ? Command.Effect.WRITES : Command.Effect.READS;
    }

    private static int parseOrZero(@Nullable String digits) {
        return digits == null ? 0 : Integer.parseInt(digits);
    }
}
