package io.murmur.cluster.bootstrap.heartbeat;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.bootstrap.durable.Texts;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;

/// A process's announcement of its own address, which [DuplicateNodeDetector] evaluates.
///
/// The process sends it with each [Heartbeat]. A receiver that expects the node at another address forwards it there.
/// If a process with the same identity runs at that address, it replies with its own announcement.
///
/// @param boot the boot number of the process
/// @param address the node-to-node host and port
/// @param startedMillis the wall time at which the process started
/// @param starts the starts on the process's data directory; empty unless `repliedToBoot` is set
/// @param repliedToBoot the boot number of another process of the same node to which this is a reply, or
///     [Contact#NO_BOOT]. Boot numbers are random, so the reply was sent after that other process had started. This
///     proves that both processes run at the same time
public record ObservedAddress(
        NodeId node, long boot, String address, long startedMillis, DataDirectoryStarts starts, long repliedToBoot)
        implements Message {

    /// Returns this announcement as a reply to `otherBoot`, another process of the same node.
    ObservedAddress asReplyTo(long otherBoot, DataDirectoryStarts allStarts) {
        return new ObservedAddress(node, boot, address, startedMillis, allStarts, otherBoot);
    }

    /// Returns this announcement with the address at which the process is expected.
    public ObservedAddress withAddress(String expectedAddress) {
        return new ObservedAddress(node, boot, expectedAddress, startedMillis, starts, repliedToBoot);
    }

    public void writeTo(BytesWriter out) {
        out.i64(node.bits()).i64(boot);
        Texts.write(out, address);
        out.i64(startedMillis);
        starts.writeTo(out);
        out.i64(repliedToBoot);
    }

    /// Decodes an announcement.
    ///
    /// @throws io.murmur.bytes.MalformedBytes when the bytes are not valid
    public static ObservedAddress readFrom(BytesReader in) {
        return new ObservedAddress(
                new NodeId(in.i64()), in.i64(), Texts.read(in), in.i64(), DataDirectoryStarts.readFrom(in), in.i64());
    }
}
