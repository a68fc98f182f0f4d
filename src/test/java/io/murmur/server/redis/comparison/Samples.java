package io.murmur.server.redis.comparison;

import io.murmur.server.redis.comparison.Forms.Place;
import io.murmur.server.redis.fixture.RawClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Chooses the values for the arguments of a command. They fit the keys that `create.lua` writes.
///
/// The syntax from Redis gives only the type and the name of an argument. `samples.txt` has the values for both. A new
/// command needs a row there only if Redis refuses the values for its types; the test then says so.
final class Samples {

    /// Creates the user who logs in. This is done only once, because Murmur hashes a password slowly on purpose.
    static final List<String> CREATE_USER = Variant.split("ACL SETUSER bob on >secret ~* &* +@all");

    static final String SCRIPT = "return {KEYS, ARGV}";
    static final String SCRIPT_DIGEST = "25798f6e367278f6dedc9713a90c526c253106f3";
    static final String LIBRARY = """
        #!lua name=library
        redis.register_function{function_name='echo', callback=function(k, a) return {k, a} end, flags={'no-writes'}}\
        """;

    /// @param usual the valid values for the first and the second occurrence of the argument
    /// @param others values that are wrong or at a limit. The first one is the most plainly wrong.
    record Values(List<String> usual, List<String> others) {}

    private record Row(Pattern command, Pattern argument, Values values) {}

    private final List<Row> rows = new ArrayList<>();

    /// @param redis creates the payloads for `RESTORE` and `FUNCTION RESTORE`
    Samples(RawClient redis) throws IOException {
        redis.askExact("ZADD", "dumped", "1", "a", "2", "b");
        redis.askExact(
                "FUNCTION", "LOAD", LIBRARY.replace("library", "restored").replace("echo", "again"));
        Map<String, String> constants = Map.of(
                "<script>",
                SCRIPT,
                "<digest>",
                SCRIPT_DIGEST,
                "<library>",
                LIBRARY,
                "<new-library>",
                LIBRARY.replace("library", "other").replace("echo", "repeat"),
                "<dump>",
                Syntax.contentOf(redis.askExact("DUMP", "dumped")),
                "<function-dump>",
                Syntax.contentOf(redis.askExact("FUNCTION", "DUMP")));
        redis.askExact("DEL", "dumped");
        redis.askExact("FUNCTION", "FLUSH");
        Map<String, List<String>> abbreviations = new HashMap<>();
        constants.forEach((name, value) -> abbreviations.put(name, List.of(value)));
        for (String line : Resources.read("samples.txt").lines().toList()) {
            if (line.startsWith("<")) {
                String[] sides = line.split(" = ", 2);
                abbreviations.put(sides[0], wordsOf(sides[1], abbreviations));
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                String[] cells = line.split(" +\\| +", -1);
                Values values = new Values(wordsOf(cells[2], abbreviations), wordsOf(cells[3], abbreviations));
                rows.add(new Row(Pattern.compile(cells[0]), Pattern.compile(cells[1]), values));
            }
        }
    }

    private static List<String> wordsOf(String cell, Map<String, List<String>> abbreviations) {
        return Variant.split(cell).stream()
                .flatMap(word -> abbreviations.getOrDefault(word, List.of(word)).stream())
                .toList();
    }

    /// Returns the values for one place of a form.
    Values of(Syntax command, List<Place> form, Place place) {
        if (place.isToken()) {
            return new Values(List.of(place.name()), List.of("NOSUCH"));
        }
        List<String> tokens =
                form.stream().filter(Place::isToken).map(Place::name).toList();
        String context = command.group() + ":" + command.name() + " " + String.join(" ", tokens);
        Values values = find(context, place.name() + ":" + place.type());
        if (place.type().equals("count")) {
            return new Values(List.of(place.name()), values.others());
        } else if (place.type().equals("key")) {
            // A destination also gets the source keys, so that the command overwrites what it reads.
            List<String> sources = find(context, "key:key").usual();
            return new Values(
                    values.usual(),
                    Stream.concat(values.others().stream(), sources.stream()).toList());
        }
        return values;
    }

    private Values find(String context, String argument) {
        return rows.stream()
                .filter(row -> row.command().matcher(context).find()
                        && row.argument().matcher(argument).matches())
                .findFirst()
                .orElseThrow(() -> new AssertionError("samples.txt has no row for " + argument + " of " + context))
                .values();
    }
}
