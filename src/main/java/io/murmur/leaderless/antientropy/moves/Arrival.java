package io.murmur.leaderless.antientropy.moves;

import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.rows.RowDelta;
import io.murmur.leaderless.value.MoveMark;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.PartitionClock;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// What a request of a pull makes visible in the replica.
///
/// @param marks the marks that the replica does not have yet
/// @param dots the events that the request adds to the clock. They are computed only for a request that is held
record Arrival(
        ReplicaRequest.KeyChange request, List<MoveMark> marks, Supplier<PartitionClock> dots, boolean holdsValue) {

    /// Returns the object, or the head and then the rows, that a request carries. Other requests carry nothing.
    static Stream<StoredObject> objectsOf(ReplicaRequest request) {
        RowDelta rows = request instanceof ReplicaRequest.MergeRows merge
                ? merge.delta()
                : request instanceof ReplicaRequest.SpoolRows spooled ? spooled.page() : null;
        if (rows != null) {
            return Stream.concat(Stream.of(rows.head()), rows.rows().values().stream());
        }
        return request instanceof ReplicaRequest.Merge merge ? Stream.of(merge.object()) : Stream.of();
    }

    /// @param stored the events that the replica has
    static Arrival of(ReplicaRequest.KeyChange request, PartitionClock stored) {
        StoredObject head = objectsOf(request).findFirst().orElse(StoredObject.ABSENT);
        return new Arrival(request, MoveMark.newIn(head, stored), () -> dotsOf(request), head.isAlive());
    }

    private static PartitionClock dotsOf(ReplicaRequest request) {
        PartitionClock dots = new PartitionClock();
        dots.addAll(objectsOf(request)
                .flatMap(object -> object.siblings().stream())
                .map(Sibling::dot)
                .toList());
        return dots;
    }
}
