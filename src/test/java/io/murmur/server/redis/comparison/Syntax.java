package io.murmur.server.redis.comparison;

import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.ReplyReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// The syntax of one command or subcommand, as a real Redis describes it in `COMMAND DOCS`.
///
/// @param name the name in upper case, such as `SET` or `CLIENT LIST`
/// @param group the section of the Redis manual, such as `sorted-set`
record Syntax(String name, String group, List<Argument> arguments) {

    /// @param type `oneof`, `block`, `pure-token`, or the type of a value, such as `key` or `integer`
    /// @param token the keyword that precedes the argument; empty if there is none
    /// @param flags any of `optional`, `multiple` and `multiple_token`
    /// @param parts the alternatives of a `oneof`, or the sequence of a `block`
    record Argument(String name, String type, String token, List<String> flags, List<Argument> parts) {

        boolean isOptional() {
            return flags.contains("optional");
        }
    }

    /// Returns all commands of a Redis, sorted by name. A container such as `CLIENT` is followed by its subcommands.
    static List<Syntax> readAll(RawClient redis) throws IOException {
        List<Syntax> commands = new ArrayList<>();
        addCommands(redis.askExact("COMMAND", "DOCS"), commands);
        commands.sort(Comparator.comparing(Syntax::name));
        return commands;
    }

    /// Returns the keywords of all arguments and options.
    Set<String> tokens() {
        Set<String> tokens = new TreeSet<>();
        addTokens(arguments, tokens);
        tokens.remove("");
        return tokens;
    }

    private static void addTokens(List<Argument> arguments, Set<String> tokens) {
        for (Argument argument : arguments) {
            tokens.add(argument.token());
            addTokens(argument.parts(), tokens);
        }
    }

    private static void addCommands(String docs, List<Syntax> commands) throws IOException {
        for (Map.Entry<String, String> command : fieldsOf(docs).entrySet()) {
            Map<String, String> fields = fieldsOf(command.getValue());
            String name = command.getKey().toUpperCase(Locale.ROOT).replace('|', ' ');
            commands.add(new Syntax(name, text(fields, "group"), argumentsIn(fields)));
            addCommands(fields.getOrDefault("subcommands", "*0\r\n"), commands);
        }
    }

    private static List<Argument> argumentsIn(Map<String, String> parent) throws IOException {
        List<Argument> arguments = new ArrayList<>();
        for (String argument : ReplyReader.elementsOf(parent.getOrDefault("arguments", "*0\r\n"))) {
            Map<String, String> fields = fieldsOf(argument);
            List<String> flags = ReplyReader.elementsOf(fields.getOrDefault("flags", "*0\r\n")).stream()
                    .map(flag -> flag.substring(1).strip())
                    .toList();
            arguments.add(new Argument(
                    text(fields, "name"), text(fields, "type"), text(fields, "token"), flags, argumentsIn(fields)));
        }
        return arguments;
    }

    private static Map<String, String> fieldsOf(String map) throws IOException {
        List<String> elements = ReplyReader.elementsOf(map);
        Map<String, String> fields = new TreeMap<>();
        for (int i = 0; i < elements.size(); i += 2) {
            fields.put(contentOf(elements.get(i)), elements.get(i + 1));
        }
        return fields;
    }

    private static String text(Map<String, String> fields, String name) {
        return contentOf(fields.getOrDefault(name, "$0\r\n\r\n"));
    }

    /// Returns the bytes of a bulk string that is given in its wire format.
    static String contentOf(String bulk) {
        return bulk.substring(bulk.indexOf('\n') + 1, bulk.length() - 2);
    }
}
