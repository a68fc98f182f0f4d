package io.murmur.cluster.selfrepair;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.NodeId;

/// A request for an [AbsenceReport]. The report repeats it, so the sender can tell the age of the report by its own
/// clock.
///
/// @param subject the member that the sender cannot reach
/// @param boot the boot number of the sender's process
/// @param sentNanos the monotonic time of that process
public record Inquiry(NodeId subject, long boot, long sentNanos) {

    public void writeTo(BytesWriter out) {
        out.i64(subject.bits()).i64(boot).i64(sentNanos);
    }

    public static Inquiry readFrom(BytesReader in) {
        return new Inquiry(new NodeId(in.i64()), in.i64(), in.i64());
    }
}
