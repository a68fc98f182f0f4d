package io.murmur.transport.wire.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.leaderless.antientropy.message.TargetState;
import io.murmur.leaderless.value.MoveMark;
import java.util.ArrayList;
import java.util.List;

/// Encodes the messages with which the gateways of one cluster ask each other for the targets of moves.
final class MoveBodies {
    private static final List<TargetState.Arrival> ARRIVALS = List.of(TargetState.Arrival.values());

    private MoveBodies() {}

    static void writeAskTargets(SyncMessage.AskTargets request, BytesWriter out) {
        writeMarks(request.marks(), out.i64(request.correlation()));
    }

    static SyncMessage.AskTargets readAskTargets(BytesReader in) {
        return new SyncMessage.AskTargets(in.i64(), readMarks(in));
    }

    static void writeTargetsShown(SyncMessage.TargetsShown reply, BytesWriter out) {
        out.i64(reply.correlation()).varint(reply.states().size());
        for (TargetState state : reply.states()) {
            out.u8(ARRIVALS.indexOf(state.arrival())).varint(state.fetchedAgoMillis() + 1);
            writeMarks(state.waitsFor(), out.u8(state.holdsValue() ? 1 : 0));
        }
    }

    static SyncMessage.TargetsShown readTargetsShown(BytesReader in) {
        long correlation = in.i64();
        List<TargetState> states = new ArrayList<>();
        for (int left = in.count(in.remaining()); left > 0; left--) {
            states.add(new TargetState(
                    ARRIVALS.get(in.count(ARRIVALS.size() - 1)), in.varint() - 1, in.count(1) == 1, readMarks(in)));
        }
        return new SyncMessage.TargetsShown(correlation, states);
    }

    private static void writeMarks(List<MoveMark> marks, BytesWriter out) {
        out.varint(marks.size());
        marks.forEach(mark -> mark.writeTo(out));
    }

    private static List<MoveMark> readMarks(BytesReader in) {
        List<MoveMark> marks = new ArrayList<>();
        for (int left = in.count(in.remaining()); left > 0; left--) {
            marks.add(MoveMark.readFrom(in));
        }
        return marks;
    }
}
