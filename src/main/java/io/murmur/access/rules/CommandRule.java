package io.murmur.access.rules;

import io.murmur.resp.CommandFacts;
import io.murmur.resp.CommandTable;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Allows or forbids a command, a subcommand, or all commands of a category.
///
/// @param name as in the table of commands, `GET` or `CONFIG GET`; or a category with `@`, in lower case
record CommandRule(boolean allows, String name) {

    static final String ALL = "@all";

    /// The rule that `+text` or `-text` means.
    static CommandRule of(boolean allows, String text) {
        return new CommandRule(
                allows,
                text.startsWith("@")
                        ? text.toLowerCase(Locale.ROOT)
                        : text.toUpperCase(Locale.ROOT).replace('|', ' '));
    }

    private boolean isCategory() {
        return name.startsWith("@");
    }

    /// Why Murmur has nothing that this rule is about; null if it has.
    @Nullable
    String fault(CommandTable table) {
        if (name.equals(ALL) || (isCategory() && CommandFacts.CATEGORIES.contains(name.substring(1)))) {
            return null;
        }
        if (isCategory()) {
            return "Unknown command or category name in ACL. Categories are @all, @"
                    + String.join(", @", CommandFacts.CATEGORIES);
        }
        return table.find(name) == null
                ? "Unknown command or category name in ACL. COMMAND LIST shows the commands"
                : null;
    }

    boolean isAbout(CommandFacts command) {
        if (isCategory()) {
            return name.equals(ALL) || command.categories().contains(name.substring(1));
        }
        return covers(command.name());
    }

    /// Whether this rule takes away all that `earlier` said.
    boolean replaces(CommandRule earlier) {
        return name.equals(ALL) || covers(earlier.name);
    }

    /// Whether `other` is the same name, or a subcommand of it.
    private boolean covers(String other) {
        return other.startsWith(name) && (other.length() == name.length() || other.charAt(name.length()) == ' ');
    }

    /// The word that makes this rule.
    @Override
    public String toString() {
        return (allows ? "+" : "-") + name.toLowerCase(Locale.ROOT).replace(' ', '|');
    }
}
