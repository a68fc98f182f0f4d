package io.murmur.transport.wire;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.rows.ElementRows;
import io.murmur.leaderless.rows.RowDelta;
import io.murmur.leaderless.rows.RowVersion;
import io.murmur.leaderless.rows.Spool;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Part;
import io.murmur.leaderless.value.RowNote;
import io.murmur.leaderless.value.RowSpan;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/// A sample of each message about large collections. The head has each kind of mark.
final class RowSamples {
    private static final ActorId WRITER = new ActorId(new NodeId(7), 1);

    private RowSamples() {}

    static SequencedMap<String, Message> of(Routing routing, Key key) {
        Sibling member = event(2, new Element(KeyType.SET, Value.of("member")));
        VersionVector context = VersionVector.of(new Dot(WRITER, 4));
        VersionVector rows = VersionVector.of(member.dot());
        StoredObject head = StoredObject.of(
                context,
                List.of(
                        event(1, new Element(KeyType.SET, Value.of("first"))),
                        event(3, new RowSpan(KeyType.SET, 2, 11)),
                        event(4, new RowNote(KeyType.SET, 11, 1_000, rows))));
        RowDelta delta = new RowDelta(
                head,
                Map.of(ElementRows.keyOf(key, Value.of("member")), StoredObject.of(rows, List.of(member))),
                List.of(member.dot()),
                VersionVector.EMPTY,
                rows,
                true);
        var version = new RowVersion(context, VersionVector.EMPTY, rows);
        var common = new PartitionClock();
        common.add(member.dot());
        SequencedMap<String, Message> named = new LinkedHashMap<>();
        named.put("read-rows", new ReplicaRequest.ReadRows(routing, key, 1, rows, version));
        named.put(
                "merge-rows",
                new ReplicaRequest.MergeRows(routing, key, 2, delta.omitting(rows), ReplicaRequest.Merge.UNASKED));
        var spool = new Spool.Id(5, 6, WRITER.node(), 8);
        named.put(
                "spool-rows",
                new ReplicaRequest.SpoolRows(routing, key, spool, 3, delta, ReplicaRequest.Merge.UNASKED));
        named.put("spool-held", new ReplicaRequest.SpoolHeld(routing, key, spool, 3, true));
        named.put("rows-held", new ReplicaReply.RowsHeld(routing.correlation(), 1, version, true, delta));
        named.put(
                "list-elements", new SyncRequest.ListElements(routing.correlation(), routing.partition(), key, common));
        return named;
    }

    private static Sibling event(long counter, Part part) {
        return new Sibling(new Dot(WRITER, counter), counter, new OperationId(1, counter), null, null, part);
    }
}
