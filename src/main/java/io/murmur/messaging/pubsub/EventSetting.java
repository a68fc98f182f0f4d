package io.murmur.messaging.pubsub;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;

/// The cluster-wide value that `CONFIG SET notify-keyspace-events` has set. The latest setting wins.
///
/// @param version the time of the command in milliseconds, raised above every version that its node knew. 0 if the
///     value was never set
public record EventSetting(long version, EventClasses classes) {

    public static final EventSetting UNSET = new EventSetting(0, EventClasses.NONE);

    private static final int FORMAT = 1;

    boolean replaces(EventSetting other) {
        // Equal versions are ordered by their bits, so that all nodes choose the same setting.
        return version == other.version ? classes.bits() > other.classes.bits() : version > other.version;
    }

    public byte[] encode() {
        return new BytesWriter(16).u8(FORMAT).i64(version).i32(classes.bits()).toByteArray();
    }

    /// Decodes a setting.
    ///
    /// @throws MalformedBytes when the bytes are not valid
    public static EventSetting decode(byte[] bytes) {
        BytesReader in = new BytesReader(bytes);
        int format = in.u8();
        if (format != FORMAT) {
            throw new MalformedBytes("keyspace events of format " + format + " are not known to this version");
        }
        EventSetting setting = new EventSetting(in.i64(), new EventClasses(in.i32()));
        in.expectEnd();
        return setting;
    }
}
