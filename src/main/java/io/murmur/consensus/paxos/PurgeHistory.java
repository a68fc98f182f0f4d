package io.murmur.consensus.paxos;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.state.Caller;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The information that a group keeps about all the registers that it has purged, that is, removed after their keys
/// were deleted. It prevents a late command from running twice, and keeps fencing tokens growing.
///
/// @param marks one mark for each node, sorted by node
/// @param token the highest fencing token that a purged register had issued, or that a [TokenRaise] has set
record PurgeHistory(List<Mark> marks, long token) {

    static final PurgeHistory NONE = new PurgeHistory(List.of(), 0);

    /// Says which commands of a node may already have run: the commands of `caller` with a number less than `below`,
    /// and all commands of the node's earlier processes.
    record Mark(Caller caller, long below) {

        /// Returns whether the command of `other` with this number may already have run.
        boolean covers(Caller other, long number) {
            return caller.start() > other.start() || (caller.start() == other.start() && number < below);
        }
    }

    @Nullable
    Mark markOf(NodeId node) {
        for (Mark mark : marks) {
            if (mark.caller().node().equals(node)) {
                return mark;
            }
        }
        return null;
    }

    /// Returns the union of two histories, which has the higher mark for each node and the higher token.
    PurgeHistory merge(PurgeHistory other) {
        if (equals(other)) {
            return this;
        }
        Map<NodeId, Mark> marksByNode = new TreeMap<>();
        for (List<Mark> markList : List.of(marks, other.marks)) {
            markList.forEach(mark -> marksByNode.merge(
                    mark.caller().node(),
                    mark,
                    (existing, candidate) ->
                            existing.covers(candidate.caller(), candidate.below()) ? existing : candidate));
        }
        return new PurgeHistory(List.copyOf(marksByNode.values()), Math.max(token, other.token));
    }

    BytesWriter writeTo(BytesWriter out) {
        out.varint(marks.size());
        marks.forEach(mark -> out.i64(mark.caller().node().bits())
                .varint(mark.caller().start())
                .varint(mark.below()));
        return out.varint(token);
    }

    static PurgeHistory readFrom(BytesReader in) {
        List<Mark> marks = new ArrayList<>();
        for (int remaining = in.count(in.remaining()); remaining > 0; remaining--) {
            marks.add(new Mark(new Caller(new NodeId(in.i64()), in.varint()), in.varint()));
        }
        return new PurgeHistory(marks, in.varint());
    }
}
