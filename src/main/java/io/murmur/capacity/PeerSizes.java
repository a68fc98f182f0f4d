package io.murmur.capacity;

import io.murmur.capacity.CapacityMessage.OfDatabase;
import io.murmur.capacity.CapacityMessage.Sizes;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The latest [Sizes] of another node, indexed by partition. Immutable.
final class PeerSizes {

    private final Sizes message;
    /// The position of each partition in the message's lists, or -1.
    private final int[] positions;

    PeerSizes(Sizes message, int partitionCount) {
        this.message = message;
        this.positions = new int[partitionCount];
        Arrays.fill(positions, -1);
        for (int position = 0; position < message.partitions().size(); position++) {
            int partition = message.partitions().get(position);
            if (partition < partitionCount) {
                positions[partition] = position;
            }
        }
    }

    Sizes message() {
        return message;
    }

    boolean holds(int partition) {
        return positions[partition] >= 0;
    }

    @Nullable
    OfDatabase database(int number) {
        for (OfDatabase database : message.databases()) {
            if (database.database() == number) {
                return database;
            }
        }
        return null;
    }

    /// Returns the size of a database in a partition that the node holds.
    Usage usage(int database, int partition) {
        OfDatabase sizes = database(database);
        return sizes == null ? Usage.NONE : sizes.usages().get(positions[partition]);
    }
}
