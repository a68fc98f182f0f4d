package io.murmur.messaging.pubsub;

import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Key;
import java.nio.charset.StandardCharsets;
import java.util.function.BiConsumer;

/// The classes of keyspace events that are published, as set by the letters of `notify-keyspace-events`.
///
/// @param bits one bit for each letter. The bits are stored and sent to other nodes, so their order must not change
public record EventClasses(int bits) {

    public static final EventClasses NONE = new EventClasses(0);

    /// The classes that the letter `A` stands for.
    private static final String ALL_ALIAS_LETTERS = "g$lshzxetd";
    private static final String LETTERS = ALL_ALIAS_LETTERS + "nKEm";
    private static final int CHANNEL_BITS = bitOf('K') | bitOf('E');

    /// Parses the letters of `notify-keyspace-events`.
    ///
    /// @throws MalformedBytes if a letter is unknown
    public static EventClasses parse(String text) {
        int bits = 0;
        for (int i = 0; i < text.length(); i++) {
            int letterBits = text.charAt(i) == 'A' ? (1 << ALL_ALIAS_LETTERS.length()) - 1 : bitOf(text.charAt(i));
            if (letterBits == 0) {
                throw new MalformedBytes("Invalid event class character. Use 'Ag$lshzxeKEtmdn'.");
            }
            bits |= letterBits;
        }
        return new EventClasses(bits);
    }

    private static int bitOf(char letter) {
        int index = LETTERS.indexOf(letter);
        return index < 0 ? 0 : 1 << index;
    }

    boolean has(char letter) {
        return (bits & bitOf(letter)) != 0;
    }

    /// Returns whether keyspace or keyevent channels are enabled.
    public boolean publishesAny() {
        return (bits & CHANNEL_BITS) != 0;
    }

    /// Returns whether events of this class are published on any channel.
    boolean publishes(char eventClass) {
        return publishesAny() && has(eventClass);
    }

    /// Returns the letters as `CONFIG GET` shows them.
    public String text() {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < LETTERS.length(); i++) {
            if (has(LETTERS.charAt(i))) {
                text.append(LETTERS.charAt(i));
            }
        }
        return text.toString().replace(ALL_ALIAS_LETTERS, "A");
    }

    /// Passes the channel and the payload of each message for an event to `messages`.
    void announce(char eventClass, String event, Key key, BiConsumer<byte[], byte[]> messages) {
        if (!publishes(eventClass)) {
            return;
        }
        byte[] eventName = event.getBytes(StandardCharsets.UTF_8);
        // K publishes the event's name on the channel of the key, and E the key on the channel of the event.
        if (has('K')) {
            messages.accept(channel("keyspace", key, key.name()), eventName);
        }
        if (has('E')) {
            messages.accept(channel("keyevent", key, eventName), key.name());
        }
    }

    private static byte[] channel(String family, Key key, byte[] suffix) {
        byte[] prefix = ("__" + family + "@" + key.database() + "__:").getBytes(StandardCharsets.UTF_8);
        return new BytesWriter(prefix.length + suffix.length)
                .raw(prefix)
                .raw(suffix)
                .toByteArray();
    }
}
