package io.murmur.lab.playground;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.lab.local.DevNode;
import io.murmur.lab.probe.Inspector;
import io.murmur.lab.probe.Item;
import io.murmur.lab.probe.Protocol;
import io.murmur.lab.probe.Recorded;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CommandLogTest {

    private static final Item ITEM = new Item(Protocol.PASSIVE, List.of("key"));

    private final CommandLog log =
            new CommandLog(List.of(DevNode.inDirectory(Path.of("unused"), 1, new DevNode.Ports(0, 0, 0, 0, 0))));

    private long lostIfKeyIsMissing() {
        var row =
                new PlaygroundState.Row(Protocol.PASSIVE, ITEM.key(), List.of(new Inspector.Replica(List.of(), null)));
        return log.counters(List.of(ITEM), List.of(row), 100).lost();
    }

    @Test
    void missingKeyIsLostOnlyIfItWasWrittenBeforeADiskLoss() {
        var _ = log.add(new Recorded(0, ITEM, true, List.of("tea"), 10, 20, Recorded.Outcome.ACKNOWLEDGED, "", null));
        assertEquals(0, lostIfKeyIsMissing(), "another client may have deleted the key");
        log.noteDiskLoss(5);
        assertEquals(0, lostIfKeyIsMissing());
        log.noteDiskLoss(30);
        assertEquals(1, lostIfKeyIsMissing());
    }
}
