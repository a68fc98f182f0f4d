package io.murmur.access.rules;

import io.murmur.bytes.MalformedBytes;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.GlobPattern;
import io.murmur.resp.KeyPositions;
import io.murmur.resp.Request;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// A user and what it may do. Immutable.
///
/// @param isOn whether clients may log in as this user
/// @param needsNoPassword whether any password is right
/// @param passwords salted hashes
/// @param keys no key beyond these; one rule `~*` stands for all keys
/// @param channels patterns of the channels that the user may publish and subscribe to
/// @param commands of the rules that are about a command the last one holds
public record User(
        String name,
        boolean isOn,
        boolean needsNoPassword,
        List<String> passwords,
        List<KeyRule> keys,
        List<String> channels,
        List<CommandRule> commands) {

    /// The user of connections that have not logged in.
    public static final String DEFAULT = "default";

    static final String ANY = "*";

    private static final int NAME_LENGTH_MAX = 128;
    private static final int KEY_BYTES_SHOWN = 128;

    public User {
        passwords = List.copyOf(passwords);
        keys = List.copyOf(keys);
        channels = List.copyOf(channels);
        commands = List.copyOf(commands);
    }

    /// Checks a name.
    ///
    /// @throws MalformedBytes when no user can have it
    public static void checkName(String name) {
        if (name.isEmpty() || name.length() > NAME_LENGTH_MAX || name.chars().anyMatch(letter -> letter <= ' ')) {
            throw new MalformedBytes("Usernames can't contain spaces or null characters, and have 1 to "
                    + NAME_LENGTH_MAX + " characters");
        }
    }

    /// A user that may do nothing, as `ACL SETUSER` creates it.
    public static User blank(String name) {
        return new User(
                name, false, false, List.of(), List.of(), List.of(), List.of(new CommandRule(false, CommandRule.ALL)));
    }

    /// Parses the words that [#text] prints, and all others of `ACL SETUSER` but passwords in clear text. Takes
    /// commands that this version does not know, since a node of a later one may have set the user.
    ///
    /// @throws MalformedBytes when a word is not a rule; the message names it
    public static User of(String name, String text) {
        UserEditor editor = new UserEditor(blank(name), null);
        for (String word : text.split(" ", -1)) {
            if (!word.isEmpty()) {
                editor.apply(word);
            }
        }
        return editor.user();
    }

    /// Whether the user may use all commands on all keys.
    public boolean isUnlimited() {
        return commands.equals(List.of(new CommandRule(true, CommandRule.ALL))) && mayUseAllKeys();
    }

    /// Whether everybody may do everything as this user.
    public boolean isOpen() {
        return isOn && needsNoPassword && isUnlimited();
    }

    /// Why the user may not carry out `request`; null if it may.
    ///
    /// @param command the facts about the command of `request`
    /// @throws io.murmur.resp.CommandError when the request has fewer keys than it says
    public @Nullable Refusal refusal(CommandFacts command, Request request) {
        if (!command.isForEveryone() && !mayUse(command)) {
            String shown = command.shownName();
            return new Refusal(
                    Refusal.Reason.COMMAND,
                    shown,
                    "User " + name + " has no permissions to run the '" + shown + "' command");
        }
        if (command.group().equals("pubsub")) {
            return channelRefusal(command, request);
        }
        return keyRefusal(command, request, index -> command.useOfKey(index, request));
    }

    /// Why the user may not raise the fences of the keys of `request`; null if it may. A fence locks out writers, so
    /// even a fenced read needs the right to write.
    public @Nullable Refusal fenceRefusal(CommandFacts command, Request request) {
        return keyRefusal(command, request, _ -> KeyPositions.Use.WRITE);
    }

    private @Nullable Refusal keyRefusal(CommandFacts command, Request request, IntFunction<KeyPositions.Use> uses) {
        if (!command.keys().hasAny() || mayUseAllKeys()) {
            return null;
        }
        List<Integer> positions = command.keys().in(request);
        for (int i = 0; i < positions.size(); i++) {
            KeyPositions.Use use = uses.apply(i);
            if (!mayUse(request.at(positions.get(i)), use)) {
                return noKey(request.text(positions.get(i), KEY_BYTES_SHOWN), use);
            }
        }
        return null;
    }

    private @Nullable Refusal channelRefusal(CommandFacts command, Request request) {
        int named = switch (command.name()) {
            case "PUBLISH", "SPUBLISH" -> 1;
            case "SUBSCRIBE", "PSUBSCRIBE", "SSUBSCRIBE" -> request.size() - 1;
            default -> 0;
        };
        for (int at = 1; at <= named; at++) {
            if (!mayUseChannel(request.at(at), command.name().equals("PSUBSCRIBE"))) {
                String channel = request.text(at, KEY_BYTES_SHOWN);
                return new Refusal(
                        Refusal.Reason.CHANNEL,
                        channel,
                        "No permissions to access a channel: user " + name + " may not use '" + channel + "'");
            }
        }
        return null;
    }

    public boolean mayUseAllChannels() {
        return channels.contains(ANY);
    }

    /// Whether the user may use a channel. A pattern must equal one of its rules, since it may match more than a rule
    /// that matches it.
    public boolean mayUseChannel(byte[] channel, boolean isPattern) {
        return mayUseAllChannels()
                || channels.stream()
                        .map(rule -> rule.getBytes(StandardCharsets.UTF_8))
                        .anyMatch(rule ->
                                isPattern ? Arrays.equals(rule, channel) : new GlobPattern(rule).matches(channel));
    }

    private Refusal noKey(String key, KeyPositions.Use use) {
        String what = use.writes() ? use.reads() ? "read and write" : "write" : "read";
        return new Refusal(
                Refusal.Reason.KEY,
                key,
                "No permissions to access a key: user " + name + " may not " + what + " '" + key + "'");
    }

    private boolean mayUse(CommandFacts command) {
        for (CommandRule rule : commands.reversed()) {
            if (rule.isAbout(command)) {
                return rule.allows();
            }
        }
        return false;
    }

    /// Whether the key rules allow everything.
    public boolean mayUseAllKeys() {
        return !keys.isEmpty() && keys.getFirst().isAll();
    }

    /// Whether the key rules let this user read a key.
    public boolean mayRead(byte[] key) {
        return mayUse(key, KeyPositions.Use.READ);
    }

    private boolean mayUse(byte[] key, KeyPositions.Use use) {
        for (KeyRule rule : keys) {
            if (rule.allows(key, use)) {
                return true;
            }
        }
        return false;
    }

    /// The words that make this user, as `ACL LIST` shows them behind the name.
    public String text() {
        StringJoiner words = new StringJoiner(" ").add(isOn ? "on" : "off");
        if (needsNoPassword) {
            words.add("nopass");
        }
        passwords.forEach(hash -> words.add("#" + hash));
        if (!keys.isEmpty()) {
            words.add(keyRules());
        }
        if (!channels.contains(ANY)) {
            words.add("resetchannels");
        }
        if (!channels.isEmpty()) {
            words.add(channelRules());
        }
        return words.add(commandRules()).toString();
    }

    /// The words about keys.
    public String keyRules() {
        return joined(keys);
    }

    /// The words about channels.
    public String channelRules() {
        return joined(channels.stream().map(pattern -> "&" + pattern).toList());
    }

    /// The words about commands.
    public String commandRules() {
        return joined(commands);
    }

    private static String joined(List<?> rules) {
        StringJoiner words = new StringJoiner(" ");
        rules.forEach(rule -> words.add(rule.toString()));
        return words.toString();
    }
}
