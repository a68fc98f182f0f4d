package io.murmur.access.rules;

import io.murmur.bytes.MalformedBytes;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.FeedNames;
import io.murmur.resp.GlobPattern;
import io.murmur.resp.KeyPositions;
import io.murmur.resp.Request;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// A user and its permissions, as in Redis ACLs. Immutable.
///
/// @param isEnabled whether clients may log in as this user
/// @param needsNoPassword whether any password is accepted
/// @param passwords the salted hashes of the user's passwords
/// @param keys the keys that the user may access. The single rule `~*` allows all keys
/// @param channels the patterns of the channels that the user may publish and subscribe to
/// @param commands the command rules. If several rules apply to a command, the last one wins
public record User(
        String name,
        boolean isEnabled,
        boolean needsNoPassword,
        List<String> passwords,
        List<KeyRule> keys,
        List<String> channels,
        List<CommandRule> commands) {

    /// The user of connections that have not logged in.
    public static final String DEFAULT = "default";

    /// The rules of [#DEFAULT] until it is changed.
    public static final String OPEN_RULES = "on nopass ~* &* +@all";

    static final String ANY = "*";

    private static final int NAME_LENGTH_MAX = 128;
    private static final int KEY_BYTES_SHOWN = 128;

    public User {
        passwords = List.copyOf(passwords);
        keys = List.copyOf(keys);
        channels = List.copyOf(channels);
        commands = List.copyOf(commands);
    }

    /// Validates a user name.
    ///
    /// @throws MalformedBytes if the name is not allowed
    public static void checkName(String name) {
        if (name.isEmpty() || name.length() > NAME_LENGTH_MAX || name.chars().anyMatch(character -> character <= ' ')) {
            throw new MalformedBytes("Usernames can't contain spaces or null characters, and have 1 to "
                    + NAME_LENGTH_MAX + " characters");
        }
    }

    /// Returns a user without any permissions, as `ACL SETUSER` creates it.
    public static User withoutPermissions(String name) {
        return new User(
                name, false, false, List.of(), List.of(), List.of(), List.of(new CommandRule(false, CommandRule.ALL)));
    }

    /// Parses the output of [#text], or any rules of `ACL SETUSER` except plaintext passwords. Accepts unknown
    /// commands, because a node with a newer release may have set the user.
    ///
    /// @throws MalformedBytes if a rule is invalid. The message names the rule
    public static User parse(String name, String text) {
        UserEditor editor = new UserEditor(withoutPermissions(name), null);
        for (String rule : text.split(" ", -1)) {
            if (!rule.isEmpty()) {
                editor.apply(rule);
            }
        }
        return editor.build();
    }

    /// Returns whether the user may use all commands on all keys.
    public boolean isUnlimited() {
        return commands.equals(List.of(new CommandRule(true, CommandRule.ALL))) && mayUseAllKeys();
    }

    /// Returns whether any client can log in as this user and do everything.
    public boolean isOpen() {
        return isEnabled && needsNoPassword && isUnlimited();
    }

    /// Returns why the user may not execute `request`, or null if it is allowed.
    ///
    /// @param command the command table's entry for `request`
    /// @throws io.murmur.resp.CommandError if the request has fewer keys than it declares
    public @Nullable Refusal refusal(CommandFacts command, Request request) {
        if (!command.needsNoAuth() && !mayUse(command)) {
            String commandName = command.displayName();
            return new Refusal(
                    Refusal.Reason.COMMAND,
                    commandName,
                    "User " + name + " has no permissions to run the '" + commandName + "' command");
        }
        if (command.group().equals("pubsub")) {
            return channelRefusal(command, request);
        }
        return keyRefusal(command, request, index -> command.useOfKey(index, request));
    }

    /// Returns why the user may not raise the fences of the keys of `request`, or null if it is allowed. A fence is
    /// the highest fencing token that a key has seen. Raising it locks out writers, so even a fenced read needs
    /// write permission.
    public @Nullable Refusal fenceRefusal(CommandFacts command, Request request) {
        return keyRefusal(command, request, _ -> KeyPositions.Use.WRITE);
    }

    private @Nullable Refusal keyRefusal(
            CommandFacts command, Request request, IntFunction<KeyPositions.Use> useOfKey) {
        if (!command.keys().hasKeys() || mayUseAllKeys()) {
            return null;
        }
        List<Integer> positions = command.keys().positionsIn(request);
        for (int i = 0; i < positions.size(); i++) {
            KeyPositions.Use use = useOfKey.apply(i);
            if (!mayUse(request.bytesAt(positions.get(i)), use)) {
                String key = request.text(positions.get(i), KEY_BYTES_SHOWN);
                return mayOpenFeed(request.bytesAt(positions.get(i))) ? keyDenied(key, use) : feedDenied(key);
            }
        }
        return null;
    }

    private @Nullable Refusal channelRefusal(CommandFacts command, Request request) {
        // The number of arguments that name channels. Other commands, such as UNSUBSCRIBE, need no channel
        // permission.
        int channelCount = switch (command.name()) {
            case "PUBLISH", "SPUBLISH" -> 1;
            case "SUBSCRIBE", "PSUBSCRIBE", "SSUBSCRIBE" -> request.size() - 1;
            default -> 0;
        };
        for (int position = 1; position <= channelCount; position++) {
            if (!mayUseChannel(request.bytesAt(position), command.name().equals("PSUBSCRIBE"))) {
                String channel = request.text(position, KEY_BYTES_SHOWN);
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

    /// Returns whether the user may use a channel or a channel pattern. A pattern must equal one of the user's
    /// rules, because a pattern that merely matches a rule could cover more channels than that rule.
    public boolean mayUseChannel(byte[] channel, boolean isPattern) {
        return mayUseAllChannels()
                || channels.stream()
                        .map(rule -> rule.getBytes(StandardCharsets.UTF_8))
                        .anyMatch(rule ->
                                isPattern ? Arrays.equals(rule, channel) : new GlobPattern(rule).matches(channel));
    }

    private Refusal keyDenied(String key, KeyPositions.Use use) {
        String access = use.writes() ? use.reads() ? "read and write" : "write" : "read";
        return new Refusal(
                Refusal.Reason.KEY,
                key,
                "No permissions to access a key: user " + name + " may not " + access + " '" + key + "'");
    }

    private boolean mayUse(CommandFacts command) {
        for (CommandRule rule : commands.reversed()) {
            if (rule.appliesTo(command)) {
                return rule.allows();
            }
        }
        return false;
    }

    /// Returns whether the user may read and write all keys.
    public boolean mayUseAllKeys() {
        // A rule that allows everything replaces all other key rules, so it is always the first.
        return !keys.isEmpty() && keys.getFirst().allowsEverything();
    }

    /// Returns whether the key rules allow reading `key`.
    public boolean mayRead(byte[] key) {
        return mayUse(key, KeyPositions.Use.READ);
    }

    private boolean mayUse(byte[] key, KeyPositions.Use use) {
        for (KeyRule rule : keys) {
            if (rule.allows(key, use)) {
                return mayOpenFeed(key);
            }
        }
        return false;
    }

    /// A change feed shows all keys of its namespace, so its reader needs one rule that covers them all.
    private boolean mayOpenFeed(byte[] key) {
        String prefix = FeedNames.prefixIn(key);
        return prefix == null || keys.stream().anyMatch(rule -> rule.readsAllWithPrefix(prefix));
    }

    private Refusal feedDenied(String key) {
        return new Refusal(
                Refusal.Reason.KEY,
                key,
                "No permissions to access a key: user " + name
                        + " may not read all keys of the namespace, which the change feed '" + key + "' shows");
    }

    /// Returns the rules that define this user, as `ACL LIST` shows them after the name.
    public String text() {
        StringJoiner joiner = new StringJoiner(" ").add(isEnabled ? "on" : "off");
        if (needsNoPassword) {
            joiner.add("nopass");
        }
        passwords.forEach(hash -> joiner.add("#" + hash));
        if (!keys.isEmpty()) {
            joiner.add(keyRules());
        }
        if (!channels.contains(ANY)) {
            joiner.add("resetchannels");
        }
        if (!channels.isEmpty()) {
            joiner.add(channelRules());
        }
        return joiner.add(commandRules()).toString();
    }

    /// Returns the key rules as text.
    public String keyRules() {
        return join(keys);
    }

    /// Returns the channel rules as text.
    public String channelRules() {
        return join(channels.stream().map(pattern -> "&" + pattern).toList());
    }

    /// Returns the command rules as text.
    public String commandRules() {
        return join(commands);
    }

    private static String join(List<?> rules) {
        StringJoiner joiner = new StringJoiner(" ");
        rules.forEach(rule -> joiner.add(rule.toString()));
        return joiner.toString();
    }
}
