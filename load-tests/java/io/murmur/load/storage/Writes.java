package io.murmur.load.storage;

import io.murmur.cluster.ring.Partitions;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.type.DataTypes;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/// The endless sequence of writes of a run. The key and the value of a write are derived from its index, so every
/// process knows what another process has written. The sequence consists of rounds of `keys` writes, and each round
/// writes every key once.
record Writes(int keys, int valueBytes) {

    static final int PARTITIONS = 256;

    private static final ActorId ACTOR = new ActorId(new NodeId(0x6D75726D7572L), 1);
    /// A prime number, so that each round writes the keys in a different order.
    private static final long STRIDE = 1_000_003;

    private static final Partitions LAYOUT = new Partitions(PARTITIONS);

    Key keyOf(long index) {
        return keyNumber(numberOf(index));
    }

    private int numberOf(long index) {
        long round = index / keys;
        return (int) ((index * STRIDE + round * 104_729) % keys);
    }

    /// Returns the index of each key's newest write among the writes 0 to `written` - 1, by key number. Any two
    /// successive rounds contain all keys. However, `keys` successive writes may not, because the order differs
    /// between rounds.
    ///
    /// @param written the number of writes, which must cover at least one round
    long[] newestOf(long written) {
        long[] newest = new long[keys];
        for (long index = Math.max(0, written - 2L * keys); index < written; index++) {
            newest[numberOf(index)] = index;
        }
        return newest;
    }

    static Key keyNumber(long number) {
        return Key.of("user:" + number);
    }

    static int partitionOf(Key key) {
        return LAYOUT.of(key);
    }

    StoredObject objectOf(long index) {
        byte[] value = new byte[Math.max(valueBytes, Long.BYTES)];
        new SplittableRandom(index).nextBytes(value);
        ByteBuffer.wrap(value).putLong(index);
        Dot dot = dotOf(index);
        return StoredObject.of(
                VersionVector.of(dot),
                List.of(new Sibling(dot, index, new OperationId(1, index), Value.ofOwned(value))));
    }

    static Dot dotOf(long index) {
        return new Dot(ACTOR, index + 1);
    }

    /// Returns the index of the write that created `row`, or -1 if there is no row.
    long indexOf(byte @Nullable [] row) {
        if (row == null) {
            return -1;
        }
        Value value = DataTypes.readObject(row).siblings().getFirst().value();
        return ByteBuffer.wrap(Objects.requireNonNull(value).bytes()).getLong();
    }
}
