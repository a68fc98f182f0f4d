package io.murmur.client.internal.routing;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A command, with what the client must know to route and retry it. Immutable; nobody changes its arrays.
public final class Command {

    /// What a command does.
    public enum Effect {
        /// It changes nothing, so it can be repeated at will.
        READS,

        /// It changes something, and its error means that it has not.
        WRITES,

        /// It may have changed something even if it fails.
        SCRIPT
    }

    /// These change the state of a connection, which all calls share.
    private static final Set<String> OF_CONNECTIONS = Set.of(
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
            "KV.ONCE",
            "KV.DELAYS");

    private final List<byte[]> words;
    private final CommandTable.Facts facts;
    private final List<byte[]> keys;
    private final boolean isFenced;

    private Command(List<byte[]> words) {
        this.words = words;
        this.isFenced = words.size() > 2 && upper(words.get(0)).equals("KV.FENCE");
        List<byte[]> inner = isFenced ? words.subList(2, words.size()) : words;
        this.facts = CommandTable.factsOf(inner);
        this.keys = facts.keysIn(inner);
    }

    /// Parses a command.
    ///
    /// @param words each is a string, a byte array or a number
    /// @throws IllegalArgumentException for any other word
    public static Command of(Object... words) {
        if (words.length == 0) {
            throw new IllegalArgumentException("a command needs a name");
        }
        List<byte[]> all = new ArrayList<>(words.length);
        for (Object word : words) {
            all.add(bytesOf(word));
        }
        return new Command(all);
    }

    /// Arrays are copied, because a retry may send them long after the call has returned.
    private static byte[] bytesOf(@Nullable Object word) {
        if (word instanceof byte[] bytes) {
            return bytes.clone();
        } else if (word instanceof BigDecimal number) {
            return bytes(number.toPlainString());
        } else if (word instanceof CharSequence || word instanceof Number) {
            return bytes(word.toString());
        }
        throw new IllegalArgumentException("a word of a command must be a String, a byte[] or a Number, not "
                + (word == null ? "null" : word.getClass().getName()));
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    static String upper(byte[] word) {
        return new String(word, StandardCharsets.ISO_8859_1).toUpperCase(Locale.ROOT);
    }

    /// The same command within `KV.FENCE`.
    public Command fenced(long token) {
        List<byte[]> all = new ArrayList<>(List.of(bytes("KV.FENCE"), bytes(Long.toString(token))));
        all.addAll(words);
        return new Command(all);
    }

    /// Refuses a command that would change a shared connection.
    public Command requireStateless() {
        if (OF_CONNECTIONS.contains(name())) {
            throw new IllegalArgumentException(
                    name() + " cannot be sent as a command. Use the settings of the client, or its methods for"
                            + " transactions, sessions, subscriptions and tracing. It adds operation ids by itself");
        }
        return this;
    }

    /// In capitals, with the name of a subcommand. For `KV.FENCE`, it is that of the inner command.
    public String name() {
        return facts.name();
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

    /// A fenced read writes, because it raises the fence.
    public Effect effect() {
        return isFenced && facts.effect() == Effect.READS ? Effect.WRITES : facts.effect();
    }

    /// Whether it may wait for other clients. A fenced command never does.
    public boolean mayBlock() {
        return !isFenced && facts.mayBlock(words);
    }
}
