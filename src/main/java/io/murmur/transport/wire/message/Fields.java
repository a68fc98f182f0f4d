package io.murmur.transport.wire.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.bytes.SlotHash;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.type.DataTypes;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;

/// Encodes fields that several messages use (`src/main/java/io/murmur/transport/wire/FORMATS.md`, "Fields of
/// messages").
final class Fields {

    private static final int DOT_BYTES_MIN = ActorId.BYTES + 1;
    private static final int KEY_BYTES_MIN = 1;
    private static final int PARTITION_MAX = SlotHash.SLOTS - 1;

    private Fields() {}

    static void writeRouting(Routing routing, BytesWriter out) {
        out.i64(routing.correlation()).varint(routing.partition()).varint(routing.epoch());
    }

    static Routing readRouting(BytesReader in) {
        return new Routing(in.i64(), readPartition(in), in.varint());
    }

    static int readPartition(BytesReader in) {
        return in.count(PARTITION_MAX);
    }

    static void writeKey(Key key, BytesWriter out) {
        out.bytes(key.bytes());
    }

    static Key readKey(BytesReader in) {
        return Key.ofOwned(in.bytes());
    }

    /// Writes a database number, which must be the last field of its message. Database 0 is omitted, because the
    /// first release knows no other.
    static void writeDatabase(int database, BytesWriter out) {
        if (database != 0) {
            out.u8(database);
        }
    }

    static int readDatabase(BytesReader in) {
        int database = in.remaining() == 0 ? 0 : in.u8();
        if (database >= Key.DATABASES) {
            throw new MalformedBytes("there is no database " + database);
        }
        return database;
    }

    static void writeValue(Value value, BytesWriter out) {
        out.shared(value.bytes());
    }

    static Value readValue(BytesReader in) {
        return Value.ofOwned(in.bytes());
    }

    static void writeObject(StoredObject object, BytesWriter out) {
        out.shared(object.encoded());
    }

    static StoredObject readObject(BytesReader in) {
        return DataTypes.readObject(in.bytes());
    }

    static void writeDots(List<Dot> dots, BytesWriter out) {
        out.varint(dots.size());
        for (Dot dot : dots) {
            dot.writeTo(out);
        }
    }

    static List<Dot> readDots(BytesReader in) {
        // The remaining bytes limit the count, so that a corrupt count cannot cause a huge allocation.
        int count = in.count(in.remaining() / DOT_BYTES_MIN);
        List<Dot> dots = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            dots.add(Dot.readFrom(in));
        }
        return dots;
    }

    static void writeKeys(List<Key> keys, BytesWriter out) {
        out.varint(keys.size());
        for (Key key : keys) {
            writeKey(key, out);
        }
    }

    static List<Key> readKeys(BytesReader in) {
        int count = in.count(in.remaining() / KEY_BYTES_MIN);
        List<Key> keys = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            keys.add(readKey(in));
        }
        return keys;
    }

    static void writeFlag(boolean flag, BytesWriter out) {
        out.u8(flag ? 1 : 0);
    }

    static boolean readFlag(BytesReader in) {
        return readFlags(in, 1) == 1;
    }

    /// Reads a byte of flags, and rejects any bit outside `knownFlags`. An unknown flag would change the meaning of the
    /// message.
    static int readFlags(BytesReader in, int knownFlags) {
        int flags = in.u8();
        if ((flags & ~knownFlags) != 0) {
            throw new MalformedBytes("a message has flags " + flags + " that are not known to this version");
        }
        return flags;
    }

    /// Writes a number or a duration, clamped to the range from 0 to [Integer#MAX_VALUE].
    static void writeAmount(long amount, BytesWriter out) {
        out.varint(Math.clamp(amount, 0, Integer.MAX_VALUE));
    }

    static int readAmount(BytesReader in) {
        return in.count(Integer.MAX_VALUE);
    }

    /// Reads an expiry time, for a write whose flags say that it has one.
    static long readExpiry(BytesReader in) {
        long expiry = in.i64();
        // Valid are a positive time and `KEPT` (-1), which keeps the old expiry. `PLAIN` (0) means no expiry, and
        // contradicts the flag.
        if (expiry < Lifetime.KEPT || expiry == Lifetime.PLAIN) {
            throw new MalformedBytes("a value expires at " + expiry);
        }
        return expiry;
    }
}
