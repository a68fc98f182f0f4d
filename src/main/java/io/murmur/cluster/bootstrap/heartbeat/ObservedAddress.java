package io.murmur.cluster.bootstrap.heartbeat;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.bootstrap.durable.Texts;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;

/// Where a process is reached, in its own words: said with each [Heartbeat], handed on to the address at which others
/// expect that node, and answered from there by whoever runs under the same identity.
///
/// @param boot of the process
/// @param address host and port, node to node
/// @param startedMillis its wall clock when it started
/// @param starts on its data directory; empty unless `met` is somebody
/// @param met the boot of another process of the same node that it has heard of, else [Contact#NOBODY]. Since boots
///     are random, whoever is met knows that both live: this was said after it had started itself
public record ObservedAddress(
        NodeId node, long boot, String address, long startedMillis, DataDirectoryStarts starts, long met)
        implements Message {

    /// The same, said to another process of the node.
    ObservedAddress toDuplicate(long other, DataDirectoryStarts all) {
        return new ObservedAddress(node, boot, address, startedMillis, all, other);
    }

    /// The same process, expected elsewhere.
    public ObservedAddress at(String expected) {
        return new ObservedAddress(node, boot, expected, startedMillis, starts, met);
    }

    public void writeTo(BytesWriter out) {
        out.i64(node.bits()).i64(boot);
        Texts.write(out, address);
        out.i64(startedMillis);
        starts.writeTo(out);
        out.i64(met);
    }

    /// Reads what [#writeTo] wrote.
    ///
    /// @throws io.murmur.bytes.MalformedBytes when the bytes are not a sighting
    public static ObservedAddress readFrom(BytesReader in) {
        return new ObservedAddress(
                new NodeId(in.i64()), in.i64(), Texts.read(in), in.i64(), DataDirectoryStarts.readFrom(in), in.i64());
    }
}
