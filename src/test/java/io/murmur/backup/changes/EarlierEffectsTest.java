package io.murmur.backup.changes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.engine.MemoryKeys;
import io.murmur.engine.keyspace.Cause;
import io.murmur.engine.stream.Effect;
import io.murmur.engine.stream.FeedEntry;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Replays effects that only earlier releases have recorded.
final class EarlierEffectsTest {

    /// Release 0.7.0 describes a trim with `ACKED` by `XDEL`, although it leaves the greatest deleted id alone.
    @ParameterizedTest
    @ValueSource(strings = {"1-0", "0-0"})
    void acceptsAnIdBelowTheEntriesThatATrimHasRemoved(String id, @TempDir Path folder) throws Exception {
        List<String> before = List.of("XADD jobs 1 f v", "XADD jobs 2 f v");
        MemoryKeys source = new MemoryKeys();
        before.forEach(line -> source.run(line.split(" ", -1)));
        source.run("XTRIM", "jobs", "MAXLEN", "0");
        source.run("XSETID", "jobs", id);
        List<String> effects = new ArrayList<>(before);
        effects.addAll(List.of("XDEL jobs 2-0", "XTRIM jobs MAXLEN 0", "XSETID jobs " + id));

        List<DumpedKey> restored = new ArrayList<>();
        try (Scratch scratch = new Scratch(folder)) {
            ReplayedKeys replayed = new ReplayedKeys(scratch);
            replayed.begin("default", 1);
            for (String line : effects) {
                Effect effect = new Effect(Key.of("jobs"), Cause.WRITE, Request.of(line.split(" ", -1)), null);
                replayed.note("default", effect);
                replayed.apply(new FeedEntry(effect, 1, "", false));
            }
            replayed.forEach("default", false, restored::add);
        }

        assertEquals(
                List.of(source.run("DUMP", "jobs")),
                restored.stream().map(key -> Reply.bulk(key.payload().bytes())).toList());
    }
}
