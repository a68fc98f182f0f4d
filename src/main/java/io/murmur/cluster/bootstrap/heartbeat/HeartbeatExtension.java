package io.murmur.cluster.bootstrap.heartbeat;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;

/// The fields of a [Heartbeat] that release 0.5 and earlier ones lack. They follow it in the same frame as an
/// optional message, which those releases skip.
///
/// @param sentNanos the sender's monotonic time. It rises with each heartbeat to the same receiver
/// @param echoedNanos the highest `sentNanos` that the sender has received from the process [Contact#heardBoot]
/// @param heldMillis the time since the sender received that heartbeat
/// @param isProbe whether the sender watches the receiver, and so expects heartbeats from it
/// @param isStopping whether the sender has begun an orderly shutdown
/// @param isSilent whether the sender has had no message from the receiver for a whole timeout, during which it did
///     not always watch it. A claim to hear the receiver is then only an assumption
/// @param suspicions the sender's newest suspicions, at most [#SUSPICIONS_MAX]
/// @param refuted the members that the receiver suspects, and from which the sender has just had a heartbeat
public record HeartbeatExtension(
        long sentNanos,
        long echoedNanos,
        int heldMillis,
        boolean isProbe,
        boolean isStopping,
        boolean isSilent,
        List<Suspicion> suspicions,
        List<NodeId> refuted)
        implements Message {

    public static final int SUSPICIONS_MAX = 8;

    private static final int PROBE = 1;
    private static final int STOPPING = 2;
    private static final int SILENT = 4;

    public HeartbeatExtension {
        suspicions = List.copyOf(suspicions);
        refuted = List.copyOf(refuted);
    }

    public void writeTo(BytesWriter out) {
        out.i64(sentNanos).i64(echoedNanos).varint(heldMillis);
        out.varint((isProbe ? PROBE : 0) | (isStopping ? STOPPING : 0) | (isSilent ? SILENT : 0))
                .varint(suspicions.size());
        suspicions.forEach(suspicion -> suspicion.writeTo(out));
        out.varint(refuted.size());
        refuted.forEach(node -> out.i64(node.bits()));
    }

    /// Decodes the fields.
    ///
    /// @throws io.murmur.bytes.MalformedBytes when the bytes are not valid
    public static HeartbeatExtension readFrom(BytesReader in) {
        long sentNanos = in.i64();
        long echoedNanos = in.i64();
        int heldMillis = in.count(Integer.MAX_VALUE);
        int flags = in.count(PROBE | STOPPING | SILENT);
        List<Suspicion> suspicions = new ArrayList<>();
        for (int left = in.count(SUSPICIONS_MAX); left > 0; left--) {
            suspicions.add(Suspicion.readFrom(in));
        }
        List<NodeId> refuted = new ArrayList<>();
        for (int left = in.count(SUSPICIONS_MAX); left > 0; left--) {
            refuted.add(new NodeId(in.i64()));
        }
        return new HeartbeatExtension(
                sentNanos,
                echoedNanos,
                heldMillis,
                (flags & PROBE) != 0,
                (flags & STOPPING) != 0,
                (flags & SILENT) != 0,
                suspicions,
                refuted);
    }
}
