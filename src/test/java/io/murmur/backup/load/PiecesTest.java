package io.murmur.backup.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.encoding.KeyType;
import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.DumpWriter;
import io.murmur.engine.MemoryKeys;
import io.murmur.engine.keyspace.Client;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Runs the commands that load a large value against the engine.
final class PiecesTest {
    private static final int MEMBERS = 20_000;
    private static final Key KEY = Key.of("key");

    private static Pieces piecesOf(Content content, String protocol) {
        return new Pieces(KEY, content, new TargetNamespace("default", protocol, true, false, List.of()), 1 << 20);
    }

    /// Returns the commands for a cluster that refuses nothing, beginning with the `RESTORE` of the first piece.
    static List<TargetCommand> commandsOf(Pieces pieces) throws Exception {
        List<TargetCommand> commands = new ArrayList<>();
        Reply reply = pieces.writeTo(new PieceTarget() {
            @Override
            public Reply create(Content first) {
                return execute(List.of(TargetCommand.forKey(KEY, "RESTORE", 0, DumpWriter.writeExactly(first))));
            }

            @Override
            public Reply execute(List<TargetCommand> piece) {
                commands.addAll(piece);
                return Replies.OK;
            }
        });
        assertEquals(Replies.OK, reply);
        return commands;
    }

    @Test
    void loadsASetWithoutWritingAPageForEachMember() throws Exception {
        SequencedMap<Value, Value> members = new LinkedHashMap<>();
        IntStream.range(0, MEMBERS).forEach(i -> members.put(Value.of("member " + i), Value.EMPTY));
        MemoryKeys keys = new MemoryKeys();

        long rows = 0;
        for (TargetCommand command : commandsOf(piecesOf(new Content.Elements(KeyType.SET, members), "raft"))) {
            keys.run(command.request(), Client.forDatabase(0));
            rows += keys.last().changes().size();
        }

        assertEquals(Reply.number(MEMBERS), keys.run("SCARD", "key"));
        assertTrue(rows < MEMBERS / 8, rows + " rows were written");
    }

    @Test
    void beginsALeaderlessHashWithTheFieldThatExpiresLast() throws Exception {
        SequencedMap<Value, Value> fields = new LinkedHashMap<>();
        Map<Value, Long> expiresAt = new TreeMap<>();
        for (long atMillis : List.of(1L, 3L, 2L)) {
            fields.put(Value.of("f" + atMillis), Value.EMPTY);
            expiresAt.put(Value.of("f" + atMillis), atMillis);
        }
        List<TargetCommand> commands = commandsOf(piecesOf(new Content.ExpiringHash(fields, expiresAt), "active"));
        Content first = Payloads.content(commands.getFirst().request().bytesAt(3));
        assertEquals(Map.of(Value.of("f3"), 3L), ((Content.ExpiringHash) first).expiresAt());
        assertEquals(
                List.of("RESTORE", "RESTORE"),
                commands.stream().map(command -> command.request().text(0)).toList());
    }
}
