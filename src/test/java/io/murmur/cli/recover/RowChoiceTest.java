package io.murmur.cli.recover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.server.http.status.RowDisputes;
import io.murmur.server.http.status.RowDisputes.Dispute;
import io.murmur.server.http.status.RowDisputes.Replica;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

final class RowChoiceTest {

    private static final List<Replica> REPLICAS = List.of(
            new Replica("n1", 11, List.of("n2", "n3"), false),
            new Replica("n2", 12, List.of("n1"), true),
            new Replica("n3", 13, List.of("n1"), true));

    /// A majority has decided partition 1, but not partition 2.
    private static final RowDisputes ROWS = new RowDisputes(
            0,
            List.of(),
            List.of(
                    new Dispute("orders", 1, 5, REPLICAS, List.of("n1"), true, List.of()),
                    new Dispute("orders", 2, 6, REPLICAS, List.of("n1"), false, List.of())));

    private static RowChoice trusting(String... choices) {
        return new RowChoice(ROWS, List.of(choices));
    }

    @Test
    void onlyTheMajorityDiscardsWithoutAChoice() {
        assertEquals("5:11:n1", trusting().discardParameter());
        String text = trusting().text();
        assertTrue(text.contains("--trust n2=orders/2 discards the partition on n1, and loses the newer writes"), text);
    }

    @Test
    void aChoiceOverrulesTheMajorityOnlyIfItNamesThePartition() {
        assertEquals("5:11:n1,6:12:n2,6:13:n3", trusting("n1").discardParameter());
        assertEquals("5:12:n2,5:13:n3,6:11:n1", trusting("n2", "n1=orders/1").discardParameter());
    }

    @Test
    void saysWhenAChoiceHasNoEffect() {
        RowChoice choice = new RowChoice(new RowDisputes(0, List.of(), List.of()), List.of("n1"));

        assertTrue(choice.text().contains("--trust has no effect"), choice.text());
    }

    @Test
    void refusesAChoiceThatNamesNoReplica() throws CommandFailed {
        trusting("n3", "n1=orders/2").checkPartitions();
        assertThrows(CommandFailed.class, () -> trusting("n1=orders/3").checkPartitions());
    }

    @Test
    void refusesANodeThatDoesNotRemainBeforeItConnects(@TempDir Path folder) throws CommandFailed {
        RowChoice.checkNodes(List.of("n2", "n1=orders/2"), List.of("n1", "n2"));
        // Without its configuration file, the command could only fail with another message.
        String missing = folder.resolve("missing.conf").toString();
        for (String choice : List.of("n3", "n3=orders/2")) {
            RecoverCommand command = new RecoverCommand(Map.of());
            new CommandLine(command).parseArgs("--nodes", "n1,n2", "--trust", choice, "--config", missing);

            CommandFailed refusal = assertThrows(CommandFailed.class, command::call);

            assertEquals(ExitCode.USAGE, refusal.exitCode());
            assertEquals(
                    "--trust " + choice + " names neither one of --nodes nor a replica whose rows differ",
                    refusal.getMessage());
        }
    }
}
