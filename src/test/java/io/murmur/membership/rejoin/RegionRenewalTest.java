package io.murmur.membership.rejoin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.actor.membership.StartsFile;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Links;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.NodeId;
import io.murmur.storage.DataDirectories;
import io.murmur.storage.DataDirectory;
import io.murmur.storage.Opening;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RegionRenewalTest {

    private final SplittableRandom random = new SplittableRandom(1);

    @TempDir
    private Path folder;

    private DataDirectory open() throws IOException {
        Opening opening = DataDirectory.open(folder, DataDirectories.SMALL, false, random, failure -> {
            throw new AssertionError(failure);
        });
        return assertInstanceOf(Opening.Opened.class, opening).dataDirectory();
    }

    @ParameterizedTest
    @CsvSource({"true, false, true", "true, true, false", "false, false, false"})
    void onlyAConfirmedDirectoryOfACopyingRegionKeepsItsVotes(
            boolean isCopying, boolean mayBeOldCopy, boolean keepsVotes) throws IOException {
        var origin = new Links.Origin(ClusterId.NONE, new ClusterId(0, 7), 2);
        FormedCluster epoch = Epochs.declaringLost(new NodeId(3))
                .withLinks(new Links(List.of(), List.of(), List.of(), isCopying, origin));
        AtomicInteger restarts = new AtomicInteger();
        long before;
        try (DataDirectory data = open()) {
            before = data.consensusIncarnation();
            Files.writeString(data.file(StartsFile.NAME).path(), "");
            assertTrue(new RegionRenewal(data, restarts::incrementAndGet).beginIfDue(epoch, mayBeOldCopy));
        }

        assertEquals(1, restarts.get());
        try (DataDirectory data = open()) {
            assertEquals(keepsVotes, data.consensusIncarnation() == before);
            assertEquals(!keepsVotes, data.isRebuilding());
        }
    }
}
