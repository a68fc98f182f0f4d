package io.murmur.access.rules;

import io.murmur.resp.CommandFacts;
import io.murmur.resp.CommandTable;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Allows or forbids a command, a subcommand, or all commands of a category.
///
/// @param name a name from the command table, such as `GET` or `CONFIG GET`, or `@` and a category in lower case
record CommandRule(boolean allows, String name) {

    static final String ALL = "@all";

    /// Parses the rule `+text` or `-text`. For example, the text `config|get` gives the name `CONFIG GET`.
    static CommandRule parse(boolean allows, String text) {
        return new CommandRule(
                allows,
                text.startsWith("@")
                        ? text.toLowerCase(Locale.ROOT)
                        : text.toUpperCase(Locale.ROOT).replace('|', ' '));
    }

    private boolean isCategory() {
        return name.startsWith("@");
    }

    /// Returns an error message if the rule names an unknown command or category, and null otherwise.
    @Nullable
    String validationError(CommandTable table) {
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

    boolean appliesTo(CommandFacts command) {
        if (isCategory()) {
            return name.equals(ALL) || command.categories().contains(name.substring(1));
        }
        return covers(command.name());
    }

    /// Returns whether this rule overrides `earlier` completely.
    boolean replaces(CommandRule earlier) {
        return name.equals(ALL) || covers(earlier.name);
    }

    /// Returns whether the two rules may decide differently about a command. A category counts as containing every
    /// command, so that the result is the same in all releases.
    boolean conflictsWith(CommandRule other) {
        return allows != other.allows
                && (isCategory() || other.isCategory() || covers(other.name) || other.covers(name));
    }

    /// Returns whether `otherName` is this rule's name or one of its subcommands.
    private boolean covers(String otherName) {
        return otherName.startsWith(name)
                && (otherName.length() == name.length() || otherName.charAt(name.length()) == ' ');
    }

    /// Returns the rule in the syntax of `ACL SETUSER`.
    @Override
    public String toString() {
        return (allows ? "+" : "-") + name.toLowerCase(Locale.ROOT).replace(' ', '|');
    }
}
