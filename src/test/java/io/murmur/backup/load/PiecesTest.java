package io.murmur.backup.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.encoding.KeyType;
import io.murmur.encoding.rdb.Content;
import io.murmur.engine.MemoryKeys;
import io.murmur.engine.keyspace.Client;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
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

    @Test
    void loadsASetWithoutWritingAPageForEachMember() {
        SequencedMap<Value, Value> members = new LinkedHashMap<>();
        IntStream.range(0, MEMBERS).forEach(i -> members.put(Value.of("member " + i), Value.EMPTY));
        Pieces pieces = new Pieces(Key.of("key"), new Content.Elements(KeyType.SET, members), 1 << 20);
        MemoryKeys keys = new MemoryKeys();
        keys.run("SADD", "key", "member 0");

        long rows = 0;
        for (List<TargetCommand> piece = pieces.next(); !piece.isEmpty(); piece = pieces.next()) {
            for (TargetCommand command : piece) {
                keys.run(command.request(), Client.forDatabase(0));
                rows += keys.last().changes().size();
            }
        }

        assertEquals(Reply.number(MEMBERS), keys.run("SCARD", "key"));
        assertTrue(rows < MEMBERS / 8, rows + " rows were written");
    }

    @Test
    void beginsALeaderlessHashWithTheFieldThatExpiresLast() {
        SequencedMap<Value, Value> fields = new LinkedHashMap<>();
        Map<Value, Long> expiresAt = new TreeMap<>();
        for (long atMillis : List.of(1L, 3L, 2L)) {
            fields.put(Value.of("f" + atMillis), Value.EMPTY);
            expiresAt.put(Value.of("f" + atMillis), atMillis);
        }
        Pieces pieces = Pieces.ofMerged(Key.of("key"), new Content.ExpiringHash(fields, expiresAt), 1 << 20);
        assertEquals(Map.of(Value.of("f3"), 3L), ((Content.ExpiringHash) pieces.firstPiece()).expiresAt());
        assertEquals(
                List.of("RESTORE"),
                pieces.next().stream().map(command -> command.request().text(0)).toList());
    }
}
