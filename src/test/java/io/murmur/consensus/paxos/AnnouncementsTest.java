package io.murmur.consensus.paxos;

import static io.murmur.consensus.paxos.PlayedGroup.A;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.machine.Safeguards;
import io.murmur.resp.Reply;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests the announcements that carry published messages and keyspace events.
final class AnnouncementsTest {

    private static final int COMMANDS = 10;

    /// Callers drop an announcement as a duplicate if they know its index and term.
    @Test
    void commandsInOneMillisecondAreNotDuplicates() {
        PlayedGroup group = new PlayedGroup(Safeguards.ALL);
        group.hasKeyspaceEvents = true;
        for (int command = 0; command < COMMANDS; command++) {
            assertEquals(new Reply.Int(command + 1), group.ask(A, "INCR", "key"));
        }
        assertEquals(COMMANDS, group.announced.size());
        assertEquals(
                COMMANDS,
                group.announced.stream()
                        .map(one -> List.of(one.index(), one.term()))
                        .distinct()
                        .count());
    }
}
