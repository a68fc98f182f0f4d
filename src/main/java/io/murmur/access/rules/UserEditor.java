package io.murmur.access.rules;

import io.murmur.bytes.MalformedBytes;
import io.murmur.resp.CommandTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Applies the rules of `ACL SETUSER` to a user, one word at a time. Not thread-safe.
public final class UserEditor {

    private static final String ALLOWED = "on, off, nopass, resetpass, >password, <password, #hash, !hash, ~pattern,"
            + " %R~pattern, %W~pattern, allkeys, resetkeys, &channel, allchannels, resetchannels, +command, -command,"
            + " +command|subcommand, +@category, -@category, allcommands, nocommands and reset";

    private final @Nullable CommandTable table;
    private final String name;
    private boolean isOn;
    private boolean needsNoPassword;
    private final List<String> passwords;
    private final List<KeyRule> keys;
    private final List<String> channels;
    private final List<CommandRule> commands;

    /// @param table the commands and categories that rules may name, or null to also accept those of other releases
    public UserEditor(User start, @Nullable CommandTable table) {
        this.table = table;
        this.name = start.name();
        this.isOn = start.isOn();
        this.needsNoPassword = start.needsNoPassword();
        this.passwords = new ArrayList<>(start.passwords());
        this.keys = new ArrayList<>(start.keys());
        this.channels = new ArrayList<>(start.channels());
        this.commands = new ArrayList<>(start.commands());
    }

    public User user() {
        return new User(name, isOn, needsNoPassword, passwords, keys, channels, commands);
    }

    /// Returns the salted hashes of the user's current passwords.
    public List<String> passwords() {
        return List.copyOf(passwords);
    }

    /// Applies one rule. Passwords must already be replaced by salted hashes.
    ///
    /// @throws MalformedBytes if the rule is invalid
    public void apply(String word) {
        if (word.chars().anyMatch(letter -> letter <= ' ' || letter == 0x7F)) {
            throw invalidRule(word, "it contains a space or a control character");
        }
        String rest = word.isEmpty() ? "" : word.substring(1);
        switch (word.isEmpty() ? ' ' : word.charAt(0)) {
            case '~' -> addKeys(word, rest, true, true);
            case '%' -> addKeysFor(word);
            case '&' -> addChannel(word, rest);
            case '+' -> addCommand(word, true, rest);
            case '-' -> addCommand(word, false, rest);
            case '#' -> addPassword(rest);
            case '!' -> removePassword(word, rest);
            case '(' -> throw invalidRule(word, "Murmur does not support selectors; create a second user instead");
            default -> applyName(word);
        }
    }

    private void applyName(String word) {
        switch (word.toLowerCase(Locale.ROOT)) {
            case "on" -> isOn = true;
            case "off" -> isOn = false;
            case "nopass" -> needPassword(false);
            case "resetpass" -> needPassword(true);
            case "allkeys" -> addKeys(word, User.ANY, true, true);
            case "resetkeys" -> keys.clear();
            case "allchannels" -> addChannel(word, User.ANY);
            case "resetchannels" -> channels.clear();
            case "allcommands" -> addCommand(word, true, CommandRule.ALL);
            case "nocommands" -> addCommand(word, false, CommandRule.ALL);
            case "reset" -> reset();
            case "sanitize-payload", "skip-sanitize-payload", "clearselectors" -> {
                // Redis prints and accepts these rules. They have no effect in Murmur.
            }
            default -> throw invalidRule(word, "allowed are " + ALLOWED);
        }
    }

    private void reset() {
        isOn = false;
        needPassword(true);
        keys.clear();
        channels.clear();
        addCommand("reset", false, CommandRule.ALL);
    }

    /// Removes all passwords, and sets whether the user needs one.
    private void needPassword(boolean isNeeded) {
        needsNoPassword = !isNeeded;
        passwords.clear();
    }

    private void addPassword(String hash) {
        needsNoPassword = false;
        if (!passwords.contains(hash)) {
            passwords.add(hash);
        }
    }

    private void removePassword(String word, String hash) {
        if (!passwords.remove(hash)) {
            throw invalidRule(word, "the user has no such password");
        }
    }

    /// Adds a rule of the form `%R~pattern`, `%W~pattern` or `%RW~pattern`.
    private void addKeysFor(String word) {
        int tilde = word.indexOf('~');
        String uses = tilde < 0 ? "" : word.substring(1, tilde).toUpperCase(Locale.ROOT);
        switch (uses) {
            case "R" -> addKeys(word, word.substring(tilde + 1), true, false);
            case "W" -> addKeys(word, word.substring(tilde + 1), false, true);
            case "RW", "WR" -> addKeys(word, word.substring(tilde + 1), true, true);
            default -> throw invalidRule(word, "the ~ must follow %R, %W or %RW");
        }
    }

    /// Adds a key pattern. If the user already has this pattern, the permissions of both rules are combined.
    private void addKeys(String word, String pattern, boolean mayRead, boolean mayWrite) {
        KeyRule added = KeyRule.of(pattern, mayRead, mayWrite);
        for (KeyRule earlier : keys) {
            if (earlier.isAll() && !added.isAll()) {
                throw invalidRule(word, "the user may use all keys already; write resetkeys before it");
            }
            if (earlier.pattern().equals(pattern)) {
                added = KeyRule.of(pattern, mayRead || earlier.mayRead(), mayWrite || earlier.mayWrite());
            }
        }
        boolean replacesAll = added.isAll();
        keys.removeIf(earlier -> replacesAll || earlier.pattern().equals(pattern));
        keys.add(added);
    }

    private void addChannel(String word, String pattern) {
        if (pattern.equals(User.ANY)) {
            channels.clear();
        } else if (channels.contains(User.ANY)) {
            throw invalidRule(word, "the user may use all channels already; write resetchannels before it");
        }
        if (!channels.contains(pattern)) {
            channels.add(pattern);
        }
    }

    /// Adds a command rule and removes the earlier rules that it overrides. This keeps the text short, however
    /// often the user is changed.
    private void addCommand(String word, boolean allows, String command) {
        CommandRule rule = CommandRule.of(allows, command);
        String reason = command.isEmpty() ? "it names no command" : table == null ? null : rule.validationError(table);
        if (reason != null) {
            throw invalidRule(word, reason);
        }
        commands.removeIf(rule::replaces);
        commands.add(rule);
    }

    private MalformedBytes invalidRule(String word, String reason) {
        return new MalformedBytes("Error in ACL SETUSER modifier '" + word + "' of user " + name + ": " + reason);
    }
}
