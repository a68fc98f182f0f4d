package io.murmur.cluster.bootstrap.heartbeat;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;

/// The periodic message with which two members measure the round trip time of their link. It also carries the times
/// that the sender has measured to other members.
///
/// @param sentNanos the sender's monotonic time, which the receiver returns in its next probe
/// @param echo the last probe that the sender received from the receiver, or [Echo#NONE]
/// @param times at most [#TIMES_MAX] of the sender's measurements
public record LinkProbe(long sentNanos, Echo echo, List<Time> times) implements Message {

    /// The maximum number of times in one probe. In a larger cluster, consecutive probes carry different times.
    public static final int TIMES_MAX = 16;

    /// The reply to a probe.
    ///
    /// @param boot the boot number of the process that sent that probe. Only that process can interpret the time
    /// @param sentNanos the [LinkProbe#sentNanos] of that probe
    /// @param heldMicros the time between the arrival of that probe and this reply
    public record Echo(long boot, long sentNanos, int heldMicros) {
        public static final Echo NONE = new Echo(Contact.NO_BOOT, 0, 0);
    }

    /// The round trip time from the sender to a node.
    public record Time(NodeId to, int micros) {}

    public LinkProbe {
        times = List.copyOf(times);
    }

    public void writeTo(BytesWriter out) {
        out.i64(sentNanos).i64(echo.boot()).i64(echo.sentNanos()).varint(echo.heldMicros());
        out.varint(times.size());
        for (Time time : times) {
            out.i64(time.to().bits()).varint(time.micros());
        }
    }

    /// Decodes a probe.
    ///
    /// @throws io.murmur.bytes.MalformedBytes when the bytes are not valid
    public static LinkProbe readFrom(BytesReader in) {
        long sentNanos = in.i64();
        Echo echo = new Echo(in.i64(), in.i64(), in.count(Integer.MAX_VALUE));
        List<Time> times = new ArrayList<>();
        for (int remaining = in.count(TIMES_MAX); remaining > 0; remaining--) {
            times.add(new Time(new NodeId(in.i64()), in.count(Integer.MAX_VALUE)));
        }
        return new LinkProbe(sentNanos, echo, times);
    }
}
