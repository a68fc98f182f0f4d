package io.murmur.examples.foldersync;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class CatalogTest {
    private static final Catalog START = Catalog.EMPTY.edit("s", Map.of(), Map.of("f.txt", "old"));

    private static Catalog edited(String writer, Map<String, String> files) {
        return START.edit(writer, START.files(), files);
    }

    private static Map<String, String> joined(Catalog one, Catalog other) {
        return one.merge(other).resolveConflicts().files();
    }

    /// Three writers edit, delete, merge and resolve conflicts at random. The merge laws must hold for all states
    /// that they reach.
    @Test
    void mergeIsCommutativeAssociativeAndIdempotent() {
        Random random = new Random(1);
        List<Catalog> writers = new ArrayList<>(Collections.nCopies(3, Catalog.EMPTY));
        List<Catalog> states = new ArrayList<>();
        for (int step = 0; step < 300; step++) {
            int writer = random.nextInt(3);
            Catalog own = writers.get(writer);
            Map<String, String> files = new TreeMap<>(own.files());
            files.keySet().removeIf(_ -> random.nextInt(5) == 0);
            files.put(List.of("a", "a/b", "c").get(random.nextInt(3)), "content " + random.nextInt(4));
            Catalog next = random.nextBoolean()
                    ? own.edit("w" + writer, own.files(), files)
                    : own.merge(writers.get(random.nextInt(3))).resolveConflicts();
            writers.set(writer, next);
            states.add(next);
        }
        assertTrue(states.toString().contains(".conflict-"));
        for (int trial = 0; trial < 2_000; trial++) {
            int from = random.nextInt(states.size() - 20);
            Catalog a = states.get(from + random.nextInt(20));
            Catalog b = states.get(from + random.nextInt(20));
            Catalog c = states.get(from + random.nextInt(20));
            assertEquals(a.merge(b), b.merge(a));
            assertEquals(a.merge(b).merge(c), a.merge(b.merge(c)));
            assertEquals(a, a.merge(a));
        }
    }

    @Test
    void outdatedCatalogChangesNothing() {
        Catalog newer = edited("a", Map.of("g", "new"));
        assertEquals(newer, newer.merge(START).merge(Catalog.EMPTY));
    }

    @Test
    void editWinsOverConcurrentDelete() {
        assertEquals(Map.of("f.txt", "new"), joined(edited("a", Map.of()), edited("b", Map.of("f.txt", "new"))));
    }

    @Test
    void identicalEditsDoNotConflict() {
        Map<String, String> files = Map.of("f.txt", "new");
        assertEquals(files, joined(edited("a", files), edited("b", files)));
    }

    @Test
    void conflictCopyKeepsItsNameWhenTheOtherFileIsDeleted() {
        Catalog loser = edited("b", Map.of("f.txt", "B"));
        Catalog both = edited("a", Map.of("f.txt", "A")).merge(loser).resolveConflicts();
        assertEquals(Map.of("f.txt", "A", "f.conflict-b-1.txt", "B"), both.files());

        Map<String, String> copy = Map.of("f.conflict-b-1.txt", "B");
        assertEquals(copy, joined(loser, both.edit("a", both.files(), copy)));
    }

    @Test
    void fileIsRenamedIfItConflictsWithADirectory() {
        assertEquals(
                Map.of("d.conflict-a-1", "file", "d/e/f", "below"),
                joined(edited("a", Map.of("d", "file")), edited("b", Map.of("d/e/f", "below"))));
    }

    @Test
    void conflictNameStaysWithinFileNameLimit() {
        String longest = Character.toString(0x1F600).repeat(62) + ".txt";
        String name = new Catalog.Version("5f1c9e0ab37d", 1_000_000, longest, "x", 0)
                .renamed()
                .name();
        assertTrue(name.getBytes(StandardCharsets.UTF_8).length <= 255 && name.endsWith(".txt"), name);
    }
}
