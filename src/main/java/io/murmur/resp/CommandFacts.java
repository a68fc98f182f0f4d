package io.murmur.resp;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/// The metadata of one command, from its row in `commands.txt`. Unsupported commands have a row too.
///
/// @param name the name in upper case. The name of a subcommand includes its container, as in `CLIENT LIST`.
/// @param displayName the name as `COMMAND` reports it, see [#displayNameOf]
/// @param arity the number of arguments, including the name; a negative number `-n` means at least `n`
/// @param flags the flags that `COMMAND` reports
/// @param categories the ACL categories of the command, without `@`
/// @param group the section of `src/docs/reference/commands.md` that lists the command
/// @param summary what the command does, in one sentence; empty if it is unsupported
/// @param meaning how the command differs from Redis. If some or all namespaces do not support the command, this text
///     says why, and what to use instead.
public record CommandFacts(
        String name,
        String displayName,
        int arity,
        List<String> flags,
        List<String> categories,
        KeyPositions keys,
        String group,
        CommandState state,
        String summary,
        String meaning) {

    /// All ACL categories, in the order in which Redis lists them.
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

    /// The commands that look at a key without using it, as in Redis.
    private static final List<String> WITHOUT_USE = List.of(
            "EXISTS",
            "TYPE",
            "TTL",
            "PTTL",
            "EXPIRETIME",
            "PEXPIRETIME",
            "OBJECT ENCODING",
            "OBJECT IDLETIME",
            "OBJECT REFCOUNT",
            "MEMORY USAGE",
            "WATCH");

    public CommandFacts {
        flags = List.copyOf(flags);
        categories = List.copyOf(categories);
        boolean isDocumented = switch (state) {
            case SERVED, CONDITIONAL -> summary.endsWith(".");
            case RAFT -> summary.endsWith(".") && !meaning.isEmpty();
            case PLANNED, NEVER, PROBED -> !meaning.isEmpty();
        };
        if (!name.equals(name.toUpperCase(Locale.ROOT)) || name.isBlank() || arity == 0 || !isDocumented) {
            throw new IllegalArgumentException("the definition of the command \"" + name + "\" is incomplete");
        }
    }

    /// Derives the ACL categories of a command from its row.
    ///
    /// @param explicitCategories the categories that the row lists explicitly, with `@`. They replace the category
    ///     that follows from `group`.
    static List<String> categoriesOf(List<String> flags, List<String> explicitCategories, String group) {
        List<String> candidates = new ArrayList<>(flags);
        explicitCategories.forEach(category -> candidates.add(category.substring(1)));
        if (explicitCategories.isEmpty()) {
            candidates.add(
                    switch (group) {
                        case "generic" -> "keyspace";
                        case "sorted-set" -> "sortedset";
                        case "transactions" -> "transaction";
                        default -> group;
                    });
        }
        if (flags.contains("readonly") && !group.equals("scripting")) {
            candidates.add("read");
        }
        if (flags.contains("admin")) {
            candidates.add("dangerous");
        }
        if (candidates.contains("slow")) {
            candidates.remove("fast");
        } else if (!flags.contains("fast")) {
            candidates.add("slow");
        }
        // This drops the flags that are not categories, and puts the rest into the order of Redis.
        return CATEGORIES.stream().filter(candidates::contains).toList();
    }

    /// Returns whether the command is supported in at least some namespaces.
    public boolean isServed() {
        return state == CommandState.SERVED || state == CommandState.CONDITIONAL || state == CommandState.RAFT;
    }

    /// Returns whether any client may send the command, even before logging in and regardless of its permissions.
    public boolean needsNoAuth() {
        return flags.contains("no_auth");
    }

    public boolean isSubcommand() {
        return name.indexOf(' ') > 0;
    }

    /// Returns the name as `COMMAND` reports it: in lower case, with a `|` before a subcommand.
    static String displayNameOf(String name) {
        return name.toLowerCase(Locale.ROOT).replace(' ', '|');
    }

    /// Returns whether `size` is a valid number of arguments for this command, including the name.
    public boolean acceptsArgumentCount(int size) {
        return arity > 0 ? size == arity : size >= -arity;
    }

    /// Returns how `request` uses one of its keys.
    ///
    /// @param index the index of the key in the list that [KeyPositions#positionsIn] returns
    public KeyPositions.Use useOfKey(int index, Request request) {
        // SET with the option GET also reads the old value. Its options begin at position 3.
        if (name.equals("SET")
                && IntStream.range(3, request.size()).anyMatch(position -> request.is(position, "GET"))) {
            return KeyPositions.Use.BOTH;
        }
        return name.equals("BITFIELD") && onlyGetsFields(request) ? KeyPositions.Use.READ : keys.useOf(index);
    }

    private static boolean onlyGetsFields(Request bitfield) {
        int position = 2;
        while (position < bitfield.size() && (bitfield.is(position, "GET") || bitfield.is(position, "OVERFLOW"))) {
            // GET has two arguments, and OVERFLOW has one.
            position += bitfield.is(position, "GET") ? 3 : 2;
        }
        return position == bitfield.size();
    }

    /// Returns the error reply for an unsupported command. For a command in the state [CommandState#RAFT], returns
    /// the error for using it on keys of other namespaces.
    public Reply refusal() {
        return switch (state) {
            case SERVED, CONDITIONAL -> throw new IllegalStateException(name + " is served");
            case RAFT -> notSupported(" needs keys of a namespace with protocol = raft: ");
            case PLANNED -> notSupported(" is not supported yet: ");
            case NEVER -> notSupported(" is not supported: ");
            case PROBED ->
                Reply.error("unknown " + (isSubcommand() ? "subcommand" : "command") + " '"
                        + name.substring(name.indexOf(' ') + 1) + "'. " + name + " is not supported: " + meaning + ".");
        };
    }

    /// Creates a `NOTSUPPORTED` error. For a command that no namespace supports, the message includes the words
    /// "unknown command", because many client libraries look for them before they fall back to other commands.
    private Reply notSupported(String problem) {
        return new Reply.Failure(
                "NOTSUPPORTED", name + problem + meaning + (isServed() ? "." : ". Treat it as an unknown command."));
    }

    /// Returns whether the command counts as a use of its keys, which protects them from eviction.
    public boolean usesKeys() {
        // The command table lists shard channels as keys.
        return keys.hasKeys() && !WITHOUT_USE.contains(name) && !group.equals("pubsub");
    }
}
