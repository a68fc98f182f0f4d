package io.murmur.actor.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.durable.BootstrapPhase;
import io.murmur.cluster.bootstrap.durable.BootstrapRecord;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.NodeId;
import io.murmur.storage.DurableFile;
import io.murmur.storage.failure.Remedy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The bootstrap record of a data directory. A damaged one must not be treated as blank.
class BootstrapFileTest {

    private static final NodeId ANT = new NodeId(0xA1);

    @TempDir
    Path folder;

    private DurableFile durable() {
        return new DurableFile(folder.resolve(BootstrapFile.NAME));
    }

    @Test
    void readsABlankRecordIfThereIsNoFile() throws IOException {
        assertEquals(BootstrapRecord.blank("ant", ANT), new BootstrapFile(durable()).read("ant", ANT));
    }

    @Test
    void readsWhatItWrote() throws IOException {
        BootstrapRecord record = BootstrapRecord.blank("ant", ANT)
                .withPhase(new BootstrapPhase.Barred(new ClusterId(1, 2), new NodeId(3)));
        new BootstrapFile(durable()).write(record);
        assertEquals(record, new BootstrapFile(durable()).read("ant", ANT));
    }

    /// Reading does not check the node. The bootstrap protocol does.
    @Test
    void readsTheRecordOfAnotherNode() throws IOException {
        BootstrapRecord record = BootstrapRecord.blank("bee", new NodeId(0xB1));
        new BootstrapFile(durable()).write(record);
        assertEquals(record, new BootstrapFile(durable()).read("ant", ANT));
    }

    @Test
    void refusesDamagedBytes() throws IOException {
        new BootstrapFile(durable()).write(BootstrapRecord.blank("ant", ANT));
        byte[] bytes = Files.readAllBytes(durable().path());
        bytes[3] ^= 1;
        Files.write(durable().path(), bytes);
        IOException refused = assertThrows(IOException.class, () -> new BootstrapFile(durable()).read("ant", ANT));
        assertTrue(String.valueOf(refused.getMessage()).contains(Remedy.RESTORE), refused.getMessage());
    }

    @Test
    void explainsWhyItRefusesOtherContent() throws IOException {
        durable().write("something else that is whole".getBytes(StandardCharsets.UTF_8));
        IOException refused = assertThrows(IOException.class, () -> new BootstrapFile(durable()).read("ant", ANT));
        assertTrue(String.valueOf(refused.getMessage()).contains(Remedy.RESTORE), refused.getMessage());
    }
}
