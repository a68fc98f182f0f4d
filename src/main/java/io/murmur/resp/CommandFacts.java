package io.murmur.resp;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/// The facts about one command, served or not: one row of `commands.txt`.
///
/// @param name in capitals; a subcommand is called by its container's name, a space and its own name
/// @param arity number of arguments including the name; a negative number means "at least so many"
/// @param flags as `COMMAND` shows them
/// @param categories those of `ACL CAT` that it belongs to, without `@`
/// @param group chapter of the commands page
/// @param summary what it does, in one sentence; empty unless served
/// @param meaning what differs from Redis; for a command that is not served everywhere: why, and what to use
///     instead
public record CommandFacts(
        String name,
        int arity,
        List<String> flags,
        List<String> categories,
        KeyPositions keys,
        String group,
        CommandState state,
        String summary,
        String meaning) {

    /// All categories, in the order of Redis.
    public static final List<String> CATEGORIES = List.of(
            "keyspace",
            "read",
            "write",
            "set",
            "sortedset",
            "list",
            "hash",
            "string",
            "bitmap",
            "hyperloglog",
            "geo",
            "stream",
            "pubsub",
            "admin",
            "fast",
            "slow",
            "blocking",
            "dangerous",
            "connection",
            "transaction",
            "scripting");

    public CommandFacts {
        flags = List.copyOf(flags);
        categories = List.copyOf(categories);
        boolean explains = switch (state) {
            case SERVED -> summary.endsWith(".");
            case RAFT -> summary.endsWith(".") && !meaning.isEmpty();
            case PLANNED, NEVER, PROBED -> !meaning.isEmpty();
        };
        if (!name.equals(name.toUpperCase(Locale.ROOT)) || name.isBlank() || arity == 0 || !explains) {
            throw new IllegalArgumentException("the facts of \"" + name + "\" are not complete");
        }
    }

    /// The categories that follow from a row of the table.
    ///
    /// @param named categories in the row, with `@`; they take the place of the one of its group
    static List<String> categoriesOf(List<String> flags, List<String> named, String group) {
        List<String> found = new ArrayList<>(flags);
        named.forEach(category -> found.add(category.substring(1)));
        if (named.isEmpty()) {
            found.add(
                    switch (group) {
                        case "generic" -> "keyspace";
                        case "sorted-set" -> "sortedset";
                        case "transactions" -> "transaction";
                        default -> group;
                    });
        }
        if (flags.contains("readonly") && !group.equals("scripting")) {
            found.add("read");
        }
        if (flags.contains("admin")) {
            found.add("dangerous");
        }
        if (found.contains("slow")) {
            found.remove("fast");
        } else if (!flags.contains("fast")) {
            found.add("slow");
        }
        return CATEGORIES.stream().filter(found::contains).toList();
    }

    /// Whether it is served, be it in some namespaces only.
    public boolean isServed() {
        return state == CommandState.SERVED || state == CommandState.RAFT;
    }

    /// Whether clients may send it before they have logged in, and whatever they may do.
    public boolean isForEveryone() {
        return flags.contains("no_auth");
    }

    public boolean isSubcommand() {
        return name.indexOf(' ') > 0;
    }

    /// The name as `COMMAND` shows it: in lower case, a subcommand after a bar.
    public String shownName() {
        return name.toLowerCase(Locale.ROOT).replace(' ', '|');
    }

    /// Whether `size` arguments, the name included, are a valid number for this command.
    public boolean accepts(int size) {
        return arity > 0 ? size == arity : size >= -arity;
    }

    /// What `request` does with the key at `index` of those that [KeyPositions#in] returns.
    public KeyPositions.Use useOfKey(int index, Request request) {
        if (name.equals("SET") && IntStream.range(3, request.size()).anyMatch(at -> request.is(at, "GET"))) {
            return KeyPositions.Use.BOTH;
        }
        return name.equals("BITFIELD") && onlyGetsFields(request) ? KeyPositions.Use.READ : keys.useOf(index);
    }

    private static boolean onlyGetsFields(Request bitfield) {
        int at = 2;
        while (at < bitfield.size() && (bitfield.is(at, "GET") || bitfield.is(at, "OVERFLOW"))) {
            at += bitfield.is(at, "GET") ? 3 : 2;
        }
        return at == bitfield.size();
    }

    /// The error reply for a command that is not served; for one in state `raft`, with keys of other namespaces.
    public Reply refusal() {
        return switch (state) {
            case SERVED -> throw new IllegalStateException(name + " is served");
            case RAFT -> notSupported(" needs keys of a namespace with protocol = raft: ");
            case PLANNED -> notSupported(" is not served, not yet: ");
            case NEVER -> notSupported(" is not served, never: ");
            case PROBED ->
                Reply.error("unknown " + (isSubcommand() ? "subcommand" : "command") + " '"
                        + name.substring(name.indexOf(' ') + 1) + "'. " + name + " is not served: " + meaning + ".");
        };
    }

    /// Many libraries search an error for "unknown command" before they fall back to other commands.
    private Reply notSupported(String when) {
        return new Reply.Failure(
                "NOTSUPPORTED", name + when + meaning + (isServed() ? "." : ". Treat it as an unknown command."));
    }
}
