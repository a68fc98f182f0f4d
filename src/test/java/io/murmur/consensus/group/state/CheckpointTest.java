package io.murmur.consensus.group.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.raft.Membership;
import io.murmur.consensus.raft.RaftFormat;
import io.murmur.consensus.raft.RaftRecord;
import org.junit.jupiter.api.Test;

/// Tests the recovery state that a replica must keep across a restart.
class CheckpointTest {

    @Test
    void keepsTermOfEarlySnapshot() {
        Membership early = new Membership(true, 2, 7);
        BytesWriter out = new BytesWriter(64);
        new Checkpoint(new RaftRecord.Ballot(7, null), early, 40, 6, 0, new ResultMemory(), 0, false).writeTo(out);
        RaftFormat.write(new RaftRecord.EarlySnapshot(7), out);

        BytesReader in = new BytesReader(out.toByteArray());
        assertEquals(early, Checkpoint.readFrom(in).membership());
        assertEquals(new RaftRecord.EarlySnapshot(7), RaftFormat.readRecord(in));
    }
}
