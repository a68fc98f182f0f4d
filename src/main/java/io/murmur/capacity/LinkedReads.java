package io.murmur.capacity;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.capacity.CapacityMessage.Reads;
import io.murmur.machine.Message;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// Keys that clients have read, on their way to the linked regions. The message may be lost.
///
/// @param hasCrossed true if the receiver is in another region, false if it is the gateway of the sender's region
/// @param reads the reads, as in [UnsentReads]. The record sorts them by partition
public record LinkedReads(String namespace, boolean hasCrossed, List<Long> reads) implements Message {

    /// The number of reads in one message. They take about 48 KiB.
    static final int READS_MAX = 8_192;

    private static final int PARTITION_MAX = 16_383;

    public LinkedReads {
        reads = reads.stream().sorted().toList();
    }

    public void writeTo(BytesWriter out) {
        out.bytes(namespace.getBytes(StandardCharsets.UTF_8))
                .u8(hasCrossed ? 1 : 0)
                .varint(reads.size());
        int partition = 0;
        for (long read : reads) {
            out.varint(UnsentReads.partitionOf(read) - partition);
            partition = UnsentReads.partitionOf(read);
            Reads.writeUse(UnsentReads.useOf(read), out);
        }
    }

    /// Decodes a message.
    ///
    /// @throws io.murmur.bytes.MalformedBytes when the bytes are not valid
    public static LinkedReads readFrom(BytesReader in) {
        String namespace = new String(in.bytes(), StandardCharsets.UTF_8);
        boolean hasCrossed = in.count(1) == 1;
        List<Long> reads = new ArrayList<>();
        int partition = 0;
        for (int left = in.count(READS_MAX); left > 0; left--) {
            partition += in.count(PARTITION_MAX - partition);
            reads.add(UnsentReads.readOf(partition, Reads.readUse(in)));
        }
        return new LinkedReads(namespace, hasCrossed, reads);
    }
}
