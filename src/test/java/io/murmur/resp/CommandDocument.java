package io.murmur.resp;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

/// Generates `src/docs/reference/commands.md` from the command table.
final class CommandDocument {

    private static final String HEAD = """
        # Commands

        Any Redis or Redis Cluster client can send these commands to any node. See also
        [errors](../develop/clients.md#errors),
        [collections](../develop/data-types.md) for `raft` namespaces, and
        [data types](../develop/data-types.md) for leaderless ones.

        The first tables list the commands of all protocols. In leaderless namespaces, pops, scripts and conditions
        [need a setting](#commands-that-decide-on-a-value). Streams, blocking commands and locks
        [need a `raft` namespace](#commands-of-raft-namespaces-only).

        This page is generated from `src/main/resources/io/murmur/resp/commands.txt`. Change that file, then run
        `mvn test -Dtest=CommandTableTest -Dmurmur.docs.write=true`.

        """;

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

    /// Appends the table of a group's supported commands. Commands that only `raft` namespaces support behave as in
    /// Redis, so they are listed only once, by [#appendReasons].
    private static void appendServed(StringBuilder page, String group, List<CommandFacts> commands) {
        List<CommandFacts> served = commands.stream()
                .filter(facts -> facts.state() == CommandState.SERVED)
                .toList();
        if (!served.isEmpty()) {
            page.append("## %s commands\n\n| command | |\n|---|---|\n".formatted(capitalised(group.replace('-', ' '))));
            for (CommandFacts facts : served) {
                String description = (facts.summary() + " " + facts.meaning()).strip();
                page.append("| `%s` | %s |\n".formatted(facts.name(), description));
            }
            page.append('\n');
        }
    }

    private static String capitalised(String text) {
        return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
    }
}
