package io.murmur.server.http.regions;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Writes the `murmur plan` commands of an advice, so that they can be pasted into a shell.
final class PlanCommands {

    private static final Pattern PLAIN_WORD = Pattern.compile("[A-Za-z0-9_.,:=-]+");

    private PlanCommands() {}

    /// Returns the command that drafts a change, and the command that commits it.
    static List<String> of(String... words) {
        String action = Arrays.stream(words).map(PlanCommands::quote).collect(Collectors.joining(" "));
        return List.of("bin/murmur plan " + action, "bin/murmur plan commit");
    }

    private static String quote(String word) {
        return PLAIN_WORD.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
