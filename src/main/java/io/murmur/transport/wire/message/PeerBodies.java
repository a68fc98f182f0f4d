package io.murmur.transport.wire.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.leaderless.operation.message.PeerMessage.Forward;
import io.murmur.leaderless.operation.message.PeerMessage.Forwarded;
import io.murmur.leaderless.operation.message.PeerMessage.Serial;
import io.murmur.machine.trace.Span;
import java.util.List;

/// Encodes the messages between coordinators: an operation that is forwarded to another node, and its result. Each
/// body begins with the correlation, a number that matches the result to its request.
final class PeerBodies {

    private PeerBodies() {}

    static void writeForward(Forward forward, BytesWriter out) {
        out.i64(forward.correlation());
        out.i64(forward.serial().stream());
        Fields.writeAmount(forward.serial().number(), out);
        Fields.writeAmount(forward.timeoutMillis(), out);
        if (forward.isDetailed()) {
            out.u8(OperationField.DETAILED);
        }
        OperationField.write(forward.operation(), out);
    }

    static Forward readForward(BytesReader in) {
        long correlation = in.i64();
        Serial serial = new Serial(in.i64(), Fields.readAmount(in));
        long timeoutMillis = Fields.readAmount(in);
        // An optional tag before the operation asks for a latency breakdown.
        boolean isDetailed = in.peek() == OperationField.DETAILED;
        return new Forward(
                correlation, serial, OperationField.read(isDetailed ? in.skip(1) : in), timeoutMillis, isDetailed);
    }

    static void writeForwarded(Forwarded forwarded, BytesWriter out) {
        out.i64(forwarded.correlation());
        if (forwarded.isDetailed()) {
            PathField.write(forwarded.path(), out.u8(OutcomeField.DETAILED));
        }
        OutcomeField.write(forwarded.outcome(), out);
    }

    static Forwarded readForwarded(BytesReader in) {
        long correlation = in.i64();
        if (in.peek() != OutcomeField.DETAILED) {
            return new Forwarded(correlation, OutcomeField.read(in));
        }
        List<Span> path = PathField.read(in.skip(1));
        // The last argument is the end time of the spans, which is not sent.
        return new Forwarded(correlation, OutcomeField.read(in), path, true, 0);
    }
}
