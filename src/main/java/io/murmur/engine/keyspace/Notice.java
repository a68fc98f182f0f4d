package io.murmur.engine.keyspace;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;

/// A message or keyspace event that is delivered to subscribers after the changes of its command are committed.
public sealed interface Notice {
    /// The letter of the generic class of keyspace events. These constants name the classes that
    /// [CollectionType#letter] does not cover.
    char GENERIC = 'g';
    char TEXT = '$';
    char EXPIRED = 'x';
    char EVICTED = 'e';
    char NEW = 'n';

    /// A message that a transaction or script has published.
    record Published(Value channel, Value payload, boolean isSharded) implements Notice {}

    /// A keyspace event.
    ///
    /// @param kind the letter of the event's class
    record KeyEvent(char kind, String event, Key key) implements Notice {}

    /// Encodes a list of notices. Each begins with one byte: 0 for a message, 1 for a sharded message, or the
    /// letter of a keyspace event's class.
    static void write(List<Notice> notices, BytesWriter out) {
        out.varint(notices.size());
        for (Notice notice : notices) {
            switch (notice) {
                case Published(var channel, var payload, var isSharded) ->
                    out.u8(isSharded ? 1 : 0).bytes(channel.bytes()).shared(payload.bytes());
                case KeyEvent(var kind, var event, var key) ->
                    out.u8(kind).bytes(Value.of(event).bytes()).bytes(key.bytes());
            }
        }
    }

    static List<Notice> read(BytesReader in) {
        List<Notice> notices = new ArrayList<>();
        for (int remaining = in.count(in.remaining()); remaining > 0; remaining--) {
            int kind = in.u8();
            Value channelOrEvent = Value.ofOwned(in.bytes());
            notices.add(
                    kind <= 1
                            ? new Published(channelOrEvent, Value.ofOwned(in.bytes()), kind == 1)
                            : new KeyEvent((char) kind, channelOrEvent.toString(), Key.ofOwned(in.bytes())));
        }
        return notices;
    }
}
