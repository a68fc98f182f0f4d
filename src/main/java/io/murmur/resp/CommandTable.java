package io.murmur.resp;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The parsed contents of `commands.txt`: the [CommandFacts] of every command that Murmur knows, whether or not it is
/// supported, in the order of the file. Immutable.
public final class CommandTable {

    /// The name of the file, which is a resource of this package.
    public static final String RESOURCE = "commands.txt";

    private static final String SEPARATOR = " | ";
    private static final int COLUMNS = 8;

    private static final int SUBCOMMAND_NAME_WORDS = 2;

    private final List<CommandFacts> all;
    private final NameTable<CommandFacts> byName;

    /// The names of the commands that have subcommands, such as `CLIENT`.
    private final Set<String> containers = new TreeSet<>();

    private CommandTable(List<CommandFacts> all) {
        this.all = Collections.unmodifiableList(all);
        this.byName = new NameTable<>(all.size());
        for (CommandFacts facts : all) {
            byName.put(facts.name(), facts);
        }
        for (CommandFacts facts : all) {
            int spaceIndex = facts.name().indexOf(' ');
            if (spaceIndex > 0 && byName.get(facts.name().substring(0, spaceIndex)) == null) {
                throw new IllegalArgumentException("the container of " + facts.name() + " is missing");
            } else if (spaceIndex > 0) {
                containers.add(facts.name().substring(0, spaceIndex));
            }
        }
    }

    /// Parses the text of [#RESOURCE].
    ///
    /// @throws IllegalArgumentException if a row is invalid or a command appears twice; the message identifies the
    ///     row
    public static CommandTable parse(String text) {
        List<CommandFacts> all = new ArrayList<>();
        for (String row : text.split("\n", -1)) {
            if (!row.isBlank() && !row.startsWith("#")) {
                all.add(parseRow(row));
            }
        }
        return new CommandTable(all);
    }

    private static CommandFacts parseRow(String row) {
        List<String> cells = new ArrayList<>();
        for (String cell : row.split(" \\| ", -1)) {
            cells.add(cell.equals("-") ? "" : cell);
        }
        if (cells.size() != COLUMNS) {
            throw new IllegalArgumentException(
                    "a row must have " + COLUMNS + " columns, separated by \"" + SEPARATOR + "\": " + row);
        }
        // The columns are: name, arity, flags, keys, group, state, summary, differences from Redis.
        List<String> flags = new ArrayList<>(words(cells.get(2)));
        List<String> explicitCategories =
                flags.stream().filter(word -> word.startsWith("@")).toList();
        flags.removeAll(explicitCategories);
        try {
            return new CommandFacts(
                    cells.get(0),
                    CommandFacts.displayNameOf(cells.get(0)),
                    Integer.parseInt(cells.get(1)),
                    flags,
                    CommandFacts.categoriesOf(flags, explicitCategories, cells.get(4)),
                    parseKeyPositions(words(cells.get(3)), flags),
                    cells.get(4),
                    CommandState.parse(cells.get(5)),
                    cells.get(6),
                    cells.get(7));
        } catch (IllegalArgumentException cause) {
            throw new IllegalArgumentException(cause.getMessage() + ": " + row, cause);
        }
    }

    private static List<String> words(String cell) {
        return cell.isEmpty() ? List.of() : Arrays.asList(cell.split(" ", -1));
    }

    /// Parses the column that describes the keys. It has three parts, in this order:
    ///
    /// 1. The first position, last position and step of the keys at fixed positions, such as `1 -1 1`.
    /// 2. How to find further keys, and from which position, such as `counted 2`.
    /// 3. The use of each key, such as `write read`, unless the uses follow from the flags.
    ///
    /// One of the first two parts may be missing.
    private static KeyPositions parseKeyPositions(List<String> words, List<String> flags) {
        int fixedWords = isNumber(words, 0) ? 3 : 0;
        boolean hasMovableKeys = isNumber(words, fixedWords + 1);
        int positionWords = fixedWords + (hasMovableKeys ? 2 : 0);
        if (positionWords == 0 || words.size() < positionWords) {
            throw new IllegalArgumentException(
                    "key positions must be three numbers, or say which argument has the number of keys");
        }
        List<KeyPositions.Use> uses = new ArrayList<>();
        for (String word : words.subList(positionWords, words.size())) {
            uses.add(KeyPositions.Use.valueOf(word.toUpperCase(Locale.ROOT)));
        }
        if (uses.isEmpty()) {
            uses.add(flags.contains("readonly") ? KeyPositions.Use.READ : KeyPositions.Use.WRITE);
        }
        List<Integer> at = fixedWords == 0
                ? List.of(0, 0, 0)
                : words.subList(0, fixedWords).stream().map(Integer::valueOf).toList();
        return new KeyPositions(
                at.get(0),
                at.get(1),
                at.get(2),
                hasMovableKeys
                        ? KeyPositions.Further.valueOf(words.get(fixedWords).toUpperCase(Locale.ROOT))
                        : KeyPositions.Further.NONE,
                hasMovableKeys ? Integer.parseInt(words.get(fixedWords + 1)) : 0,
                uses);
    }

    private static boolean isNumber(List<String> words, int at) {
        return at < words.size() && words.get(at).matches("-?[0-9]+");
    }

    public List<CommandFacts> all() {
        return all;
    }

    /// Returns all commands except subcommands, whether or not they are supported.
    public List<CommandFacts> commands() {
        return all.stream().filter(facts -> !facts.isSubcommand()).toList();
    }

    /// Returns the subcommands of `container`, whether or not they are supported.
    public List<CommandFacts> subcommandsOf(CommandFacts container) {
        if (!isContainer(container)) {
            return List.of();
        }
        String prefix = container.name() + " ";
        return all.stream().filter(facts -> facts.name().startsWith(prefix)).toList();
    }

    /// Returns whether the command has subcommands.
    public boolean isContainer(CommandFacts facts) {
        return containers.contains(facts.name());
    }

    /// Returns the supported commands, except subcommands.
    public List<CommandFacts> served() {
        return commands().stream().filter(CommandFacts::isServed).toList();
    }

    /// Returns the supported subcommands of `container`.
    public List<CommandFacts> servedSubcommandsOf(CommandFacts container) {
        return subcommandsOf(container).stream().filter(CommandFacts::isServed).toList();
    }

    public @Nullable CommandFacts find(byte[] name) {
        return byName.get(name);
    }

    public @Nullable CommandFacts find(String name) {
        return byName.get(name);
    }

    /// Returns the subcommand that the first two arguments of a request name, or null if there is none.
    public @Nullable CommandFacts findSubcommand(Request request) {
        return request.size() < SUBCOMMAND_NAME_WORDS ? null : byName.get(request.text(0) + " " + request.text(1));
    }
}
