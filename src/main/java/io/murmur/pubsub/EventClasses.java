package io.murmur.pubsub;

import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Key;
import java.nio.charset.StandardCharsets;
import java.util.function.BiConsumer;

/// The keyspace events that are published: the letters of `notify-keyspace-events`.
///
/// @param bits one for each letter; stored, and sent to other nodes
public record EventClasses(int bits) {

    public static final EventClasses NONE = new EventClasses(0);

    /// What `A` stands for.
    private static final String USUAL = "g$lshzxetd";
    private static final String LETTERS = USUAL + "nKEm";
    private static final int CHANNELS = bitOf('K') | bitOf('E');

    /// Parses the letters.
    ///
    /// @throws MalformedBytes when one of them is not known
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

    /// Whether events go to any channel.
    public boolean publishesAny() {
        return (bits & CHANNELS) != 0;
    }

    /// Whether events of this class go to any channel.
    boolean publishes(char kind) {
        return publishesAny() && has(kind);
    }

    /// The letters as `CONFIG GET` shows them.
    public String text() {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < LETTERS.length(); i++) {
            if (has(LETTERS.charAt(i))) {
                text.append(LETTERS.charAt(i));
            }
        }
        return text.toString().replace(USUAL, "A");
    }

    /// Gives `messages` the channel and payload of each message for an event.
    void announce(char kind, String event, Key key, BiConsumer<byte[], byte[]> messages) {
        if (!publishes(kind)) {
            return;
        }
        byte[] word = event.getBytes(StandardCharsets.UTF_8);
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
