package io.murmur.resp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/// Tests that the command table is complete, has no duplicates, and matches the documentation page.
class CommandTableTest {

    private static final Path DOCUMENT = Path.of("src/docs/reference/commands.md");

    static CommandTable table() throws IOException {
        try (InputStream in = CommandTable.class.getResourceAsStream(CommandTable.RESOURCE)) {
            return CommandTable.parse(new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    @Test
    void theCommandsPageMatchesTheTable() throws IOException {
        String expected = CommandDocument.of(table());
        if (Boolean.getBoolean("murmur.docs.write")) {
            Files.writeString(DOCUMENT, expected);
        }
        assertEquals(expected, Files.readString(DOCUMENT), "run this test with -Dmurmur.docs.write=true");
    }

    @Test
    void findsCommandsInAnyCase() throws IOException {
        CommandTable table = table();
        for (CommandFacts facts : table.all()) {
            assertEquals(facts, table.find(facts.name()));
            assertEquals(facts, table.find(facts.displayName().replace('|', ' ')));
        }
        assertNull(table.find("nosuch"));
        assertNull(table.find(""));
        CommandFacts setName = table.findSubcommand(Request.of("client", "SetName", "a"));
        assertEquals("client|setname", Objects.requireNonNull(setName).displayName());
    }

    @Test
    void servesBasicCommands() throws IOException {
        CommandTable table = table();
        String names =
                "GET SET DEL UNLINK EXISTS MGET MSET STRLEN TYPE TOUCH SCAN DBSIZE PING ECHO INFO CLUSTER SELECT AUTH"
                        + " HELLO CLIENT COMMAND CONFIG READONLY READWRITE ASKING QUIT RESET TIME KV.GET KV.SET KV.DEL";
        for (String name : names.split(" ", -1)) {
            assertTrue(Objects.requireNonNull(table.find(name), name).isServed(), name);
        }
    }

    @Test
    void explainsWhyACommandIsNotServed() throws IOException {
        CommandTable table = table();
        assertEquals(
                new Reply.Failure(
                        "NOTSUPPORTED",
                        "SWAPDB is not supported yet: two databases cannot be swapped atomically on all replicas."
                                + " Make the clients SELECT the other database. Treat it as an unknown command."),
                Objects.requireNonNull(table.find("swapdb")).refusal());
        String never = Objects.requireNonNull(table.find("migrate")).refusal().toString();
        assertTrue(never.contains("MIGRATE is not supported: "), never);
    }

    @Test
    void findsArgumentCountsAndKeys() throws IOException {
        CommandTable table = table();
        CommandFacts mset = Objects.requireNonNull(table.find("mset"));
        assertTrue(mset.acceptsArgumentCount(3));
        assertEquals(List.of(1, 3), mset.keys().positionsIn(Request.of("MSET", "a", "1", "b", "2")));
        CommandFacts get = Objects.requireNonNull(table.find("get"));
        assertTrue(get.acceptsArgumentCount(2) && !get.acceptsArgumentCount(3) && !get.acceptsArgumentCount(1));
        assertEquals(List.of(1), get.keys().positionsIn(Request.of("GET", "a")));
        assertEquals(
                List.of(), Objects.requireNonNull(table.find("ping")).keys().positionsIn(Request.of("PING")));
    }

    @Test
    void errorNamesInvalidRow() {
        String row = "GET | 2 | readonly | 1 1 1 | string | served | Gets. | -";
        assertNotNull(CommandTable.parse("# comment\n" + row + "\n"));
        for (String wrong : List.of(
                row + "\n" + row,
                row.replace("| 2 ", "| x "),
                row.replace("served", "sered"),
                row.replace("Gets.", "-"),
                row.replace("1 1 1", "1 1"),
                row.replace(" | -", ""),
                row.replace("GET", "BOX GET"))) {
            var fault = assertThrows(IllegalArgumentException.class, () -> CommandTable.parse(wrong));
            assertTrue(String.valueOf(fault.getMessage()).contains("GET"), fault::getMessage);
        }
    }
}
