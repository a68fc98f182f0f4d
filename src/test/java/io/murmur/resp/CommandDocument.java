package io.murmur.resp;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Generates `src/docs/reference/commands.md` from the command table.
final class CommandDocument {

    private static final String HEAD = """
        # Commands

        Any Redis client can send these commands to any node. A command that is only named works as in Redis, apart from
        the [differences](redis-differences.md) and the way that leaderless [data types](../develop/data-types.md)
        merge. `COMMAND DOCS` describes every command. See also the [errors](../develop/clients.md#errors).

        The first sections list the commands of all protocols. In leaderless namespaces, pops, scripts and conditions
        [need a setting](#commands-that-decide-on-a-value). Streams, blocking commands and locks
        [need a `raft` namespace](#commands-of-raft-namespaces-only).

        This page is generated from `src/main/resources/io/murmur/resp/commands.txt`. Change that file, then run
        `mvn test -Dtest=CommandTableTest -Dmurmur.docs.write=true`.

        """;

    /// Matches a note that is empty, or whose only sentence repeats the documentation of Redis.
    private static final Pattern AS_IN_REDIS =
            Pattern.compile("|(?:Syntax:|Options?:|Alias of|Returns how many|See TTL)(?!.*\\. ).*");

    private CommandDocument() {}

    static String of(CommandTable table) {
        Map<String, List<CommandFacts>> groups = new LinkedHashMap<>();
        table.all()
                .forEach(facts -> groups.computeIfAbsent(facts.group(), _ -> new ArrayList<>())
                        .add(facts));
        StringBuilder page = new StringBuilder(HEAD);
        groups.forEach((group, commands) -> appendServed(page, group, commands));
        appendConditional(page, groups);
        page.append("""
            ## Commands of `raft` namespaces only

            In `raft` namespaces, these commands work as in Redis, with [a few differences](redis-differences.md).
            They also work on one key of a [`paxos` namespace](../concepts/protocols.md#paxos-namespaces). \
            The `KV.` commands are for
            [locks](../develop/locks.md).
            Leaderless namespaces have no leader to order commands. There, these commands fail with `NOTSUPPORTED` and
            the message below, and change nothing.

            | commands | error message in leaderless namespaces |
            |---|---|
            """);
        appendReasons(page, table, facts -> facts.state() == CommandState.RAFT);
        page.append("""

            ## Commands that are not served

            These commands fail with `NOTSUPPORTED` and the message below, and change nothing. The error also contains
            the words "unknown command", which many libraries look for.

            | commands | error message |
            |---|---|
            """);
        appendReasons(page, table, facts -> !facts.isServed() && facts.state() != CommandState.PROBED);
        page.append("""

            Libraries send the following commands to find out what a server can do. They fail with
            `ERR unknown command` or `ERR unknown subcommand`, as in a Redis that lacks them.

            | commands | error message |
            |---|---|
            """);
        appendReasons(page, table, facts -> facts.state() == CommandState.PROBED);
        return page.toString();
    }

    /// Most of these commands behave as in Redis, so only those with a note get a row of their own.
    private static void appendConditional(StringBuilder page, Map<String, List<CommandFacts>> groups) {
        page.append("""
            ## Commands that decide on a value

            In leaderless namespaces, these commands and the options marked "conditional" need
            [`conditions = best-effort`](../develop/conditional-writes.md#without-a-leader).

            | commands | |
            |---|---|
            """);
        groups.forEach((group, commands) -> {
            Map<String, List<String>> byNote = new LinkedHashMap<>();
            for (CommandFacts facts : commands) {
                if (facts.state() == CommandState.CONDITIONAL) {
                    String note = facts.meaning().isEmpty() ? "" : facts.summary() + " " + facts.meaning();
                    byNote.computeIfAbsent(note, _ -> new ArrayList<>()).add("`" + facts.name() + "`");
                }
            }
            byNote.forEach((note, names) -> page.append("| %s | %s |\n".formatted(String.join(" ", names), note)));
        });
        page.append('\n');
    }

    private static void appendReasons(StringBuilder page, CommandTable table, Predicate<CommandFacts> wanted) {
        Map<String, List<String>> refused = new LinkedHashMap<>();
        for (CommandFacts facts : table.all()) {
            if (wanted.test(facts)) {
                refused.computeIfAbsent(facts.meaning(), _ -> new ArrayList<>()).add("`" + facts.name() + "`");
            }
        }
        refused.forEach(
                (why, names) -> page.append("| %s | %s. |\n".formatted(String.join(" ", names), capitalised(why))));
    }

    /// Appends a group's commands that all protocols serve: first the names of those that need no description, and then
    /// a table of the others. The subcommands of `KV.BACKUP` are internal.
    private static void appendServed(StringBuilder page, String group, List<CommandFacts> commands) {
        StringJoiner names = new StringJoiner("\n", "", "\n\n").setEmptyValue("");
        StringJoiner rows = new StringJoiner("\n", "| command | |\n|---|---|\n", "\n\n").setEmptyValue("");
        for (CommandFacts facts : commands) {
            if (facts.state() != CommandState.SERVED || facts.name().startsWith("KV.BACKUP ")) {
                continue;
            }
            if (!group.equals("murmur") && AS_IN_REDIS.matcher(facts.meaning()).matches()) {
                names.add("`" + facts.name() + "`");
            } else {
                String description = (facts.summary() + " " + facts.meaning()).strip();
                rows.add("| `%s` | %s |".formatted(facts.name(), description));
            }
        }
        if (names.length() + rows.length() > 0) {
            page.append("## %s commands\n\n%s%s".formatted(capitalised(group.replace('-', ' ')), names, rows));
        }
    }

    private static String capitalised(String text) {
        return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
    }
}
