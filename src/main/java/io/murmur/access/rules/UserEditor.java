package io.murmur.access.rules;

import io.murmur.bytes.MalformedBytes;
import io.murmur.resp.CommandTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Applies the rules of `ACL SETUSER` to a user, one word at a time. Not thread-safe.
public final class UserEditor {

    private static final String ALLOWED_RULES =
            "on, off, nopass, resetpass, >password, <password, #hash, !hash, ~pattern, %R~pattern, %W~pattern,"
                + " allkeys, resetkeys, &channel, allchannels, resetchannels, +command, -command, +command|subcommand,"
                + " +@category, -@category, allcommands, nocommands and reset";

    /// In a rule, `>` and `<` precede a password, and `#` and `!` its hash.
    private static final String PASSWORD_SIGNS = "><#!";

    /// Matches the invalid rules that an error may quote. Any other word may be a password without its `>`, or may
    /// contain a password after a missing space.
    private static final String QUOTABLE = "([~&(]|%\\w*~)[^" + PASSWORD_SIGNS + "]*|[+-]@?[A-Za-z|._-]*";

    private final @Nullable CommandTable table;
    private final String name;
    private boolean isEnabled;
    private boolean needsNoPassword;
    private final List<String> passwords;
    private final List<KeyRule> keys;
    private final List<String> channels;
    private final List<CommandRule> commands;
    private int ruleCount;
    private boolean hasSeenPassword;

    /// @param table the commands and categories that rules may name, or null to also accept those of other releases
    public UserEditor(User original, @Nullable CommandTable table) {
        this.table = table;
        this.name = original.name();
        this.isEnabled = original.isEnabled();
        this.needsNoPassword = original.needsNoPassword();
        this.passwords = new ArrayList<>(original.passwords());
        this.keys = new ArrayList<>(original.keys());
        this.channels = new ArrayList<>(original.channels());
        this.commands = new ArrayList<>(original.commands());
    }

    public User build() {
        return new User(name, isEnabled, needsNoPassword, passwords, keys, channels, commands);
    }

    /// Returns the salted hashes of the user's current passwords.
    public List<String> passwords() {
        return List.copyOf(passwords);
    }

    /// Applies one rule. Passwords must already be replaced by salted hashes.
    ///
    /// @throws MalformedBytes if the rule is invalid
    public void apply(String ruleText) {
        ruleCount++;
        hasSeenPassword |= isPassword(ruleText);
        if (ruleText.chars().anyMatch(character -> character <= ' ' || character == 0x7F)) {
            throw invalidRule(ruleText, "it contains a space or a control character");
        }
        String argument = ruleText.isEmpty() ? "" : ruleText.substring(1);
        switch (ruleText.isEmpty() ? ' ' : ruleText.charAt(0)) {
            case '~' -> addKeys(ruleText, argument, true, true);
            case '%' -> addKeysWithPermissions(ruleText);
            case '&' -> addChannel(ruleText, argument);
            case '+' -> addCommand(ruleText, true, argument);
            case '-' -> addCommand(ruleText, false, argument);
            case '#' -> addPassword(argument);
            case '!' -> removePassword(ruleText, argument);
            case '(' -> throw invalidRule(ruleText, "Murmur does not support selectors; create a second user instead");
            default -> applyKeyword(ruleText);
        }
    }

    /// Applies a key or channel rule, unless the user may use all keys or all channels already.
    void applyUnlessCovered(String ruleText) {
        boolean isCovered = ruleText.startsWith("&")
                ? channels.contains(User.ANY)
                : !keys.isEmpty() && keys.getFirst().allowsEverything();
        if (!isCovered) {
            apply(ruleText);
        }
    }

    private void applyKeyword(String ruleText) {
        switch (ruleText.toLowerCase(Locale.ROOT)) {
            case "on" -> isEnabled = true;
            case "off" -> isEnabled = false;
            case "nopass" -> resetPasswords(false);
            case "resetpass" -> resetPasswords(true);
            case "allkeys" -> addKeys(ruleText, User.ANY, true, true);
            case "resetkeys" -> keys.clear();
            case "allchannels" -> addChannel(ruleText, User.ANY);
            case "resetchannels" -> channels.clear();
            case "allcommands" -> addCommand(ruleText, true, CommandRule.ALL);
            case "nocommands" -> addCommand(ruleText, false, CommandRule.ALL);
            case "reset" -> reset();
            case "sanitize-payload", "skip-sanitize-payload", "clearselectors" -> {
                // Redis prints and accepts these rules. They have no effect in Murmur.
            }
            default -> throw invalidRule(ruleText, "allowed are " + ALLOWED_RULES);
        }
    }

    private void reset() {
        isEnabled = false;
        resetPasswords(true);
        keys.clear();
        channels.clear();
        addCommand("reset", false, CommandRule.ALL);
    }

    /// Removes all passwords, and sets whether the user needs one.
    private void resetPasswords(boolean isNeeded) {
        needsNoPassword = !isNeeded;
        passwords.clear();
    }

    private void addPassword(String hash) {
        needsNoPassword = false;
        if (!passwords.contains(hash)) {
            passwords.add(hash);
        }
    }

    private void removePassword(String ruleText, String hash) {
        if (!passwords.remove(hash)) {
            throw invalidRule(ruleText, "the user has no such password");
        }
    }

    /// Adds a rule of the form `%R~pattern`, `%W~pattern` or `%RW~pattern`.
    private void addKeysWithPermissions(String ruleText) {
        int tilde = ruleText.indexOf('~');
        String permissions = tilde < 0 ? "" : ruleText.substring(1, tilde).toUpperCase(Locale.ROOT);
        switch (permissions) {
            case "R" -> addKeys(ruleText, ruleText.substring(tilde + 1), true, false);
            case "W" -> addKeys(ruleText, ruleText.substring(tilde + 1), false, true);
            case "RW", "WR" -> addKeys(ruleText, ruleText.substring(tilde + 1), true, true);
            default -> throw invalidRule(ruleText, "the ~ must follow %R, %W or %RW");
        }
    }

    /// Adds a key pattern. If the user already has this pattern, the permissions of both rules are combined.
    private void addKeys(String ruleText, String pattern, boolean mayRead, boolean mayWrite) {
        KeyRule added = KeyRule.of(pattern, mayRead, mayWrite);
        for (KeyRule existing : keys) {
            if (existing.allowsEverything() && !added.allowsEverything()) {
                throw invalidRule(ruleText, "the user may use all keys already; write resetkeys before it");
            }
            if (existing.pattern().equals(pattern)) {
                added = KeyRule.of(pattern, mayRead || existing.mayRead(), mayWrite || existing.mayWrite());
            }
        }
        boolean replacesAll = added.allowsEverything();
        keys.removeIf(existing -> replacesAll || existing.pattern().equals(pattern));
        keys.add(added);
    }

    private void addChannel(String ruleText, String pattern) {
        if (pattern.equals(User.ANY)) {
            channels.clear();
        } else if (channels.contains(User.ANY)) {
            throw invalidRule(ruleText, "the user may use all channels already; write resetchannels before it");
        }
        if (!channels.contains(pattern)) {
            channels.add(pattern);
        }
    }

    /// Adds a command rule and removes the earlier rules that it overrides. This keeps the text short, however
    /// often the user is changed.
    private void addCommand(String ruleText, boolean allows, String command) {
        CommandRule rule = CommandRule.parse(allows, command);
        String reason = command.isEmpty() ? "it names no command" : table == null ? null : rule.validationError(table);
        if (reason != null) {
            throw invalidRule(ruleText, reason);
        }
        commands.removeIf(rule::replaces);
        commands.add(rule);
    }

    /// Returns whether a rule has a password or the hash of one.
    public static boolean isPassword(String rule) {
        return !rule.isEmpty() && PASSWORD_SIGNS.indexOf(rule.charAt(0)) >= 0;
    }

    /// Returns the text that is shown in place of a secret rule, such as `>...`.
    public static String masked(String rule) {
        return isPassword(rule) ? rule.charAt(0) + "..." : "...";
    }

    /// Names a rule by its position if it could be secret. After a password, it could be the rest of that password.
    private MalformedBytes invalidRule(String ruleText, String reason) {
        String rule = !hasSeenPassword && ruleText.matches(QUOTABLE)
                ? "'" + ruleText + "'"
                : "'" + masked(ruleText) + "' (rule " + ruleCount + ")";
        return new MalformedBytes("Error in ACL SETUSER modifier " + rule + " of user " + name + ": " + reason);
    }
}
