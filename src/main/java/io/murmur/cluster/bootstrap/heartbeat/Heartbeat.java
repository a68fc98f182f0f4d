package io.murmur.cluster.bootstrap.heartbeat;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.Message;
import org.jspecify.annotations.Nullable;

/// The periodic message with which a member tells another member its identity, and that it is alive.
///
/// @param self the sender's name, data directory id, incarnation and boot number
/// @param epoch the latest epoch that the sender knows
/// @param endpoints the sender's addresses for clients
/// @param dataDirectory the progress of the sender's data directory
/// @param contact the state of the connection to the receiver
/// @param extension null if the sender runs an earlier release. It is encoded as a message of its own
public record Heartbeat(
        ClusterId cluster,
        Introduction self,
        long epoch,
        ClientEndpoints endpoints,
        OwnProgress dataDirectory,
        Contact contact,
        @Nullable HeartbeatExtension extension)
        implements Message {

    /// Creates a heartbeat without an extension.
    public Heartbeat(
            ClusterId cluster,
            Introduction self,
            long epoch,
            ClientEndpoints endpoints,
            OwnProgress dataDirectory,
            Contact contact) {
        this(cluster, self, epoch, endpoints, dataDirectory, contact, null);
    }

    public Heartbeat with(HeartbeatExtension added) {
        return new Heartbeat(cluster, self, epoch, endpoints, dataDirectory, contact, added);
    }

    public void writeTo(BytesWriter out) {
        cluster.writeTo(out);
        self.writeTo(out);
        out.i64(epoch);
        endpoints.writeTo(out);
        dataDirectory.writeTo(out);
        contact.writeTo(out);
    }

    /// Decodes a heartbeat.
    ///
    /// @throws io.murmur.bytes.MalformedBytes when the bytes are not a heartbeat
    public static Heartbeat readFrom(BytesReader in) {
        return new Heartbeat(
                ClusterId.readFrom(in),
                Introduction.readFrom(in),
                in.i64(),
                ClientEndpoints.readFrom(in),
                OwnProgress.readFrom(in),
                Contact.readFrom(in));
    }
}
