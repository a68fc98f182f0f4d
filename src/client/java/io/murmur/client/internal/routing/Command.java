package io.murmur.client.internal.routing;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A command, with the facts that the client needs to route and retry it. Immutable, so callers must not modify the
/// arrays that it returns.
public final class Command {

    /// The effect of a command on the data, which decides whether it can be retried.
    public enum Effect {
        /// The command changes nothing, so it can always be retried.
        READS,

        /// The command changes data. If it fails with an error, it has changed nothing.
        WRITES,

        /// The command runs a script, which may have changed data even if it fails.
        SCRIPT
    }

    /// The commands that change the state of a connection. Applications must not send them, because calls share
    /// connections.
    private static final Set<String> STATEFUL_COMMANDS = Set.of(
            "AUTH",
            "HELLO",
            "SELECT",
            "RESET",
            "QUIT",
            "MONITOR",
            "MULTI",
            "EXEC",
            "DISCARD",
            "WATCH",
            "UNWATCH",
            "SUBSCRIBE",
            "PSUBSCRIBE",
            "SSUBSCRIBE",
            "UNSUBSCRIBE",
            "PUNSUBSCRIBE",
            "SUNSUBSCRIBE",
            "CLIENT REPLY",
            "CLIENT TRACKING",
            "CLIENT CACHING",
            "KV.SESSION BEGIN",
            "KV.SESSION END",
            "KV.SESSION TOKEN",
            "KV.READS",
            "KV.ONCE",
            "KV.DELAYS");

    private final List<byte[]> words;
    private final CommandTable.Facts facts;
    private final List<byte[]> keys;
    private final boolean isFenced;

    private Command(List<byte[]> words) {
        this.words = words;
        // A fenced command has the form `KV.FENCE token command...`.
        this.isFenced = words.size() > 2 && toUpperCase(words.get(0)).equals("KV.FENCE");
        List<byte[]> wrappedWords = isFenced ? words.subList(2, words.size()) : words;
        this.facts = CommandTable.factsOf(wrappedWords);
        this.keys = facts.keysIn(wrappedWords);
    }

    /// Creates a command from its name and arguments.
    ///
    /// @param words the command's name and arguments, each a string, a byte array, a number or a UUID
    /// @throws IllegalArgumentException if a word has any other type
    public static Command of(Object... words) {
        if (words.length == 0) {
            throw new IllegalArgumentException("a command needs a name");
        }
        List<byte[]> encodedWords = new ArrayList<>(words.length);
        for (Object word : words) {
            encodedWords.add(bytesOf(word));
        }
        return new Command(encodedWords);
    }

    /// Converts a word to bytes. An array is copied, because a retry may send it long after the call has returned.
    private static byte[] bytesOf(@Nullable Object word) {
        if (word instanceof byte[] bytes) {
            return bytes.clone();
        } else if (word instanceof BigDecimal number) {
            return bytes(number.toPlainString());
        } else if (word instanceof CharSequence || word instanceof Number || word instanceof UUID) {
            return bytes(word.toString());
        }
        String found = word == null
                ? "null"
                : word.getClass().getName() + ". To store other types, use a codec, as in withCodec(Codec.json(type))";
        throw new IllegalArgumentException(
                "an argument of a command must be a String, a byte[], a Number or a UUID, not " + found);
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    static String toUpperCase(byte[] word) {
        return new String(word, StandardCharsets.ISO_8859_1).toUpperCase(Locale.ROOT);
    }

    /// Returns this command wrapped in `KV.FENCE` with the given fencing token.
    public Command fenced(long token) {
        List<byte[]> encodedWords = new ArrayList<>(List.of(bytes("KV.FENCE"), bytes(Long.toString(token))));
        encodedWords.addAll(words);
        return new Command(encodedWords);
    }

    /// Returns this command, or throws if it would change the state of a shared connection.
    public Command requireStateless() {
        if (STATEFUL_COMMANDS.contains(name())) {
            throw new IllegalArgumentException(
                    name() + " cannot be sent as a command. Use the settings of the client, or its methods for"
                            + " transactions, sessions, stale reads, subscriptions and tracing. It adds operation ids"
                            + " by itself");
        }
        return this;
    }

    /// Returns the name in upper case, including any subcommand. For `KV.FENCE`, it returns the name of the wrapped
    /// command.
    public String name() {
        return facts.name();
    }

    /// Returns whether this release of the client knows the command.
    public boolean isKnown() {
        return CommandTable.contains(name());
    }

    public List<byte[]> words() {
        return words;
    }

    public List<byte[]> keys() {
        return keys;
    }

    boolean isFenced() {
        return isFenced;
    }

    /// Returns the effect of this command. A fenced read counts as a write, because it raises the key's fence.
    public Effect effect() {
        return isFenced && facts.effect() == Effect.READS ? Effect.WRITES : facts.effect();
    }

    /// Returns whether this command may block until another client acts. A fenced command never blocks.
    public boolean mayBlock() {
        return !isFenced && facts.mayBlock(words);
    }

    /// Returns the position of the option `BLOCK` in the words of `XREAD` or `XREADGROUP`, or -1.
    public int blockOptionIndex() {
        return CommandTable.Facts.indexOf("BLOCK", words);
    }
}
