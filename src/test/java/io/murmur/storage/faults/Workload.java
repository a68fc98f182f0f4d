package io.murmur.storage.faults;

import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.storage.DataDirectory;
import io.murmur.storage.JournalStore;
import io.murmur.storage.NumberedEvent;
import io.murmur.storage.ObjectTable;
import io.murmur.storage.RowWriter;
import io.murmur.storage.SnapshotStore;
import io.murmur.storage.StorableEvent;
import io.murmur.storage.model.ModelDataDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;

/// The steps of one seed. They are executed on a real data directory and on the model that it is compared with.
final class Workload {

    private static final List<String> JOURNALS = List.of("a", "b", "c");

    /// One step, which happens as a whole or not at all.
    sealed interface Step {
        String journal();

        record Append(String journal, long from, int count, int padding) implements Step {
            List<NumberedEvent> events() {
                return LongStream.range(from, from + count)
                        .mapToObj(number -> new NumberedEvent(journal, number, padding))
                        .toList();
            }
        }

        record SaveSnapshot(String journal, long at) implements Step {
            byte[] state() {
                return (journal + at).repeat(50).getBytes(StandardCharsets.UTF_8);
            }
        }

        record DeleteEvents(String journal, long to) implements Step {}

        record DeleteSnapshots(String journal, long to) implements Step {}

        /// Returns whether the step reads before it writes. If so, a step that is submitted later may be
        /// executed first.
        default boolean looksFirst() {
            return this instanceof DeleteEvents || this instanceof DeleteSnapshots;
        }
    }

    private final List<Step> steps = new ArrayList<>();
    private final TreeMap<String, Long> highest = new TreeMap<>();

    Workload(long seed, int count) {
        Random random = new Random(seed);
        for (int i = 0; i < count; i++) {
            String journal = JOURNALS.get(random.nextInt(JOURNALS.size()));
            long last = highest.getOrDefault(journal, 0L);
            switch (last == 0 ? 9 : random.nextInt(12)) {
                case 0, 1 -> steps.add(new Step.SaveSnapshot(journal, last));
                case 2 -> steps.add(new Step.DeleteEvents(journal, 1 + random.nextLong(last)));
                case 3 -> steps.add(new Step.DeleteSnapshots(journal, 1 + random.nextLong(last)));
                default -> {
                    int events = 1 + random.nextInt(8);
                    // Checkpoints write large rows as files, and the longest batches take several records.
                    int padding = random.nextInt(random.nextInt(4) == 0 ? 12_000 : 200);
                    steps.add(new Step.Append(journal, last + 1, events, padding));
                    highest.put(journal, last + events);
                }
            }
        }
    }

    List<Step> steps() {
        return steps;
    }

    /// Returns the expected content after the first `count` steps.
    ModelDataDirectory after(int count) {
        ModelDataDirectory model = new ModelDataDirectory();
        steps.subList(0, count).forEach(step -> carryOut(step, model));
        return model;
    }

    private static void carryOut(Step step, ModelDataDirectory model) {
        switch (step) {
            case Step.Append append -> {
                TreeMap<Key, byte[]> rows = new TreeMap<>();
                append.events().forEach(event -> keysOf(event).forEach(key -> rows.put(key, event.row())));
                model.append(
                        append.journal(),
                        append.events().stream().map(NumberedEvent::record).toList(),
                        rows);
            }
            case Step.SaveSnapshot save -> model.saveSnapshot(save.journal(), save.at(), save.state());
            case Step.DeleteEvents(var journal, var to) -> model.deleteEvents(journal, to);
            case Step.DeleteSnapshots(var journal, var to) -> model.deleteSnapshots(journal, to);
        }
    }

    /// Returns the keys that an event writes: one of its own, and one that all events of its journal overwrite.
    private static List<Key> keysOf(NumberedEvent event) {
        return List.of(NumberedEvent.keyOf(event.id(), event.number()), NumberedEvent.keyOf(event.id(), 0));
    }

    /// Spreads the keys over several partitions.
    private static int partitionOf(Key key) {
        return Math.floorMod(key.hash(), 16);
    }

    /// Returns the actual content. Looks for the rows of all events that may have been appended.
    ModelDataDirectory held(DataDirectory dataDirectory) throws IOException {
        TreeSet<Key> keys = new TreeSet<>();
        highest.forEach((journal, last) ->
                LongStream.rangeClosed(0, last).forEach(number -> keys.add(NumberedEvent.keyOf(journal, number))));
        return ModelDataDirectory.of(
                dataDirectory, JOURNALS, keys, key -> dataDirectory.objects().object(partitionOf(key), key));
    }

    private static ActorId writerOf(String journal) {
        return new ActorId(new NodeId(journal.hashCode()), 1);
    }

    /// Returns whether the index rows and the dot rows belong to the same events as the objects and the journals.
    static boolean hasMatchingIndexes(DataDirectory dataDirectory) throws IOException {
        ObjectTable table = dataDirectory.objects();
        boolean matches = true;
        for (String journal : JOURNALS) {
            long last = new JournalStore(dataDirectory).highestSequence(journal).join();
            Key key = NumberedEvent.keyOf(journal, 0);
            matches &= Arrays.equals(table.object(partitionOf(key), key), table.indexRow(partitionOf(key), key))
                    && List.copyOf(table.dots(0, writerOf(journal), 1, Long.MAX_VALUE, 10)
                                    .keySet())
                            .equals(last == 0 ? List.of() : List.of(last));
        }
        return matches;
    }

    /// Executes one step.
    ///
    /// @param synced false to acknowledge the step without a sync
    static CompletableFuture<Void> carryOut(Step step, DataDirectory dataDirectory, boolean synced) {
        return switch (step) {
            case Step.Append append -> {
                JournalStore.Append appended = new JournalStore(dataDirectory).append(append.journal());
                append.events().forEach(event -> appended.add(event.number(), new Event(event, synced)));
                yield appended.submit();
            }
            case Step.SaveSnapshot save ->
                new SnapshotStore(dataDirectory)
                        .save(
                                save.journal(),
                                new SnapshotStore.StoredSnapshot(
                                        new SnapshotStore.Metadata(save.at(), save.at()), save.state()));
            case Step.DeleteEvents(var journal, var to) -> new JournalStore(dataDirectory).deleteTo(journal, to);
            case Step.DeleteSnapshots(var journal, var to) ->
                new SnapshotStore(dataDirectory)
                        .delete(journal, new SnapshotStore.Bounds(0, to, Long.MIN_VALUE, Long.MAX_VALUE));
        };
    }

    private record Event(NumberedEvent event, boolean requiresSync) implements StorableEvent {

        @Override
        public int recordTag() {
            return event.recordTag();
        }

        @Override
        public byte[] record() {
            return event.record();
        }

        @Override
        public void writeRows(RowWriter rows) {
            keysOf(event).forEach(key -> rows.putObject(partitionOf(key), key, event.row(), event.row()));
            // Each journal has one dot row, which names its last event.
            rows.putDot(0, new Dot(writerOf(event.id()), event.number()), NumberedEvent.keyOf(event.id(), 0));
            if (event.number() > 1) {
                rows.deleteDot(0, new Dot(writerOf(event.id()), event.number() - 1));
            }
        }
    }
}
