package io.murmur.pubsub;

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
    private static final String USUAL = "g$lshzxetd";
    private static final String LETTERS = USUAL + "nKEm";
    private static final int CHANNELS = bitOf('K') | bitOf('E');

    /// Parses the letters of `notify-keyspace-events`.
    ///
    /// @throws MalformedBytes if a letter is unknown
    public static EventClasses parse(String text) {
        int bits = 0;
        for (int i = 0; i < text.length(); i++) {
            int more = text.charAt(i) == 'A' ? (1 << USUAL.length()) - 1 : bitOf(text.charAt(i));
            if (more == 0) {
                throw new MalformedBytes("Invalid event class character. Use 'Ag$lshzxeKEtmdn'.");
            }
            bits |= more;
        }
        return new EventClasses(bits);
    }

    private static int bitOf(char letter) {
        int at = LETTERS.indexOf(letter);
        return at < 0 ? 0 : 1 << at;
    }

    boolean has(char letter) {
        return (bits & bitOf(letter)) != 0;
    }

    /// Returns whether keyspace or keyevent channels are enabled.
    public boolean publishesAny() {
        return (bits & CHANNELS) != 0;
    }

    /// Returns whether events of this class are published on any channel.
    boolean publishes(char kind) {
        return publishesAny() && has(kind);
    }

    /// Returns the letters as `CONFIG GET` shows them.
    public String text() {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < LETTERS.length(); i++) {
            if (has(LETTERS.charAt(i))) {
                text.append(LETTERS.charAt(i));
            }
        }
        return text.toString().replace(USUAL, "A");
    }

    /// Passes the channel and the payload of each message for an event to `messages`.
    void announce(char kind, String event, Key key, BiConsumer<byte[], byte[]> messages) {
        if (!publishes(kind)) {
            return;
        }
        byte[] word = event.getBytes(StandardCharsets.UTF_8);
        // K publishes the event's name on the channel of the key, and E the key on the channel of the event.
        if (has('K')) {
            messages.accept(channel("keyspace", key, key.name()), word);
        }
        if (has('E')) {
            messages.accept(channel("keyevent", key, word), key.name());
        }
    }

    private static byte[] channel(String family, Key key, byte[] end) {
        byte[] start = ("__" + family + "@" + key.database() + "__:").getBytes(StandardCharsets.UTF_8);
        return new BytesWriter(start.length + end.length).raw(start).raw(end).toByteArray();
    }
}
