package io.murmur.sim.raft;

import io.murmur.bytes.BytesWriter;
import io.murmur.capacity.Usage;
import io.murmur.consensus.group.MemoryRows;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.rows.FrozenRows;
import io.murmur.consensus.group.rows.KeyedRow;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.engine.keyspace.Item;
import io.murmur.leaderless.replica.message.Changes;
import io.murmur.machine.Key;
import io.murmur.storage.rows.RowFiles;
import io.murmur.storage.rows.StoredRows;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.function.ToLongBiFunction;
import org.jspecify.annotations.Nullable;

/// Keeps the rows of a shard in memory, with the durability of RocksDB. A crash may lose a checkpoint that has not
/// been flushed, unless the database has flushed it on its own. All other writes are synced at once.
final class SimRows implements StoredRows {

    /// One in this many row lookups finds the row only on disk.
    private static final int ON_DISK_EVERY = 20;

    /// A flush is due after this many rows.
    private static final int UNFLUSHED_ROWS_MAX = 30;

    /// The complete stored content.
    private static final class Table {
        final Map<GroupId, NavigableMap<Key, Row>> rows = new TreeMap<>();
        final Map<GroupId, byte[]> states = new TreeMap<>();
        final Map<GroupId, Long> firstRecords = new TreeMap<>();
        long knownRecord;
        long start;
        long incarnation;
        long earlierRecords;

        NavigableMap<Key, Row> of(GroupId group) {
            return rows.computeIfAbsent(group, _ -> new TreeMap<>());
        }
    }

    private record Write(boolean isSynced, Consumer<Table> change) {}

    private final SplittableRandom random;

    /// Every write that has not been lost, in order.
    private final List<Write> writes = new ArrayList<>();

    private long paceNanosPerByte;
    private int pageFactor = 1;
    private int flushed;
    private int unflushedRows;
    private Table table = new Table();
    private Runnable onPageRead = () -> {};

    SimRows(SplittableRandom random) {
        this.random = random;
    }

    /// Loses the unflushed checkpoints, starting at a random one.
    void crash() {
        writes.subList(random.nextInt(flushed, writes.size() + 1), writes.size())
                .removeIf(write -> !write.isSynced());
        flush();
        table = new Table();
        writes.forEach(write -> write.change().accept(table));
    }

    /// Sets the action that runs whenever a page of rows is read, as for a snapshot.
    void onPageRead(Runnable action) {
        onPageRead = action;
    }

    /// Returns another disk with the same content.
    SimRows copy() {
        SimRows copy = new SimRows(random.split());
        writes.forEach(write -> copy.apply(true, write.change()));
        return copy;
    }

    NavigableMap<Key, Row> rowsOf(GroupId group) {
        return table.of(group);
    }

    /// Durably changes a row without the replica's knowledge.
    void overwrite(GroupId group, Key key, Row row) {
        apply(true, into -> into.of(group).put(key, row));
    }

    private void apply(boolean isSynced, Consumer<Table> change) {
        writes.add(new Write(isSynced, change));
        change.accept(table);
    }

    private static byte[] bytesOf(State state) {
        BytesWriter out = new BytesWriter(64);
        state.writeTo(out);
        return out.toByteArray();
    }

    @Override
    public void write(List<Changes> changes, long record) {
        List<byte[]> states = changes.stream().map(one -> bytesOf(one.state())).toList();
        // Copy the rows, because the cache reuses their memory and a crash repeats this write.
        List<Map<Key, @Nullable Row>> rows = new ArrayList<>();
        for (Changes one : changes) {
            rows.add(new TreeMap<>());
            one.rows().forEach(rows.getLast()::put);
            unflushedRows += rows.getLast().size();
        }
        apply(false, into -> {
            for (int i = 0; i < changes.size(); i++) {
                GroupId group = changes.get(i).group();
                into.states.put(group, states.get(i));
                rows.get(i).forEach((key, row) -> into.of(group).compute(key, (_, _) -> row));
            }
            into.knownRecord = record;
        });
    }

    @Override
    public void reset(SortedMap<GroupId, @Nullable State> blank, long firstRecord) {
        blank.forEach((group, state) -> {
            byte[] bytes = state == null ? null : bytesOf(state);
            apply(true, into -> {
                into.rows.remove(group);
                into.states.compute(group, (_, _) -> bytes);
                into.firstRecords.put(group, firstRecord);
            });
        });
    }

    /// Lengthens the pages for a run that has more rows, so that its snapshots take as many round trips as others.
    void scalePages(int factor) {
        pageFactor = factor;
    }

    void setPace(long nanosPerByte) {
        paceNanosPerByte = nanosPerByte;
    }

    @Override
    public void linkTo(Path target) throws IOException {
        throw new IOException("a simulated disk has no directories");
    }

    @Override
    public long paceNanosPerByte() {
        return paceNanosPerByte;
    }

    @Override
    public boolean isFlushDue() {
        return unflushedRows >= UNFLUSHED_ROWS_MAX;
    }

    @Override
    public void inspectSpace(boolean isShortOfSpace, LongPredicate hasSpaceFor) {}

    @Override
    public boolean compactIfDue(LongPredicate hasSpaceFor) {
        return false;
    }

    @Override
    public void flush() {
        flushed = writes.size();
        unflushedRows = 0;
    }

    @Override
    public long nextStartNumber(long least) {
        long next = Math.max(least, table.start + 1);
        apply(true, into -> into.start = next);
        return next;
    }

    @Override
    public void setIncarnation(long incarnation) {
        apply(true, into -> into.incarnation = incarnation);
    }

    @Override
    public void setEarlierRecords(long earlier) {
        apply(true, into -> into.earlierRecords = earlier);
    }

    @Override
    public boolean areReadsFast() {
        return random.nextInt(ON_DISK_EVERY) != 0;
    }

    /// Pages are short, so that a snapshot has several.
    @Override
    public List<KeyedRow> after(GroupId group, WantedRows page) {
        onPageRead.run();
        Key key = page.key();
        NavigableMap<Key, Row> rows = table.of(group);
        int limit = Math.min(page.limit(), 1 + random.nextInt(10 * pageFactor));
        List<KeyedRow> found = new ArrayList<>();
        for (Map.Entry<Key, Row> row : (key == null ? rows : rows.tailMap(key, false)).entrySet()) {
            if (found.size() == limit) {
                break;
            } else if (row.getKey().isInAnyOf(page.databases())) {
                found.add(new KeyedRow(row.getKey(), row.getValue()));
            }
        }
        return found;
    }

    @Override
    public ExpiredKeys findExpired(
            GroupId group, ExpiryMark from, long wallMillis, int limit, int examinedMax, ExpiryCheck judge) {
        List<Key> due = new ArrayList<>();
        long next = Item.NEVER;
        for (Map.Entry<Key, Row> row : table.of(group).entrySet()) {
            long end = row.getValue().item().dueAt();
            ExpiryStatus meaning = end < from.millis()
                    ? ExpiryStatus.GONE
                    : end > wallMillis ? ExpiryStatus.CHANGING : judge.judge(row.getKey(), end);
            next = meaning == ExpiryStatus.GONE ? next : Math.min(next, end);
            if (meaning == ExpiryStatus.DUE) {
                due.add(row.getKey());
            }
        }
        return new ExpiredKeys(due.subList(0, Math.min(limit, due.size())), ExpiryMark.at(next), due.size() > limit);
    }

    @Override
    public @Nullable Row find(GroupId group, Key key) {
        return table.of(group).get(key);
    }

    @Override
    public boolean mayHavePages(Key key) {
        return table.rows.values().stream()
                .map(rows -> rows.get(key))
                .anyMatch(row -> row != null && row.item().content().hasPages());
    }

    @Override
    public byte @Nullable [] state(GroupId group) {
        return table.states.get(group);
    }

    @Override
    public long firstRecord(GroupId group) {
        return table.firstRecords.getOrDefault(group, 0L);
    }

    @Override
    public long lastSyncedRecord() {
        return table.knownRecord;
    }

    @Override
    public long incarnation() {
        return table.incarnation;
    }

    @Override
    public long earlierRecords() {
        return table.earlierRecords;
    }

    @Override
    public Estimate estimate(GroupId group, int limit, long bytesMax, ToLongBiFunction<Key, Item> sizeOf) {
        Map<Integer, Usage> databases = new TreeMap<>();
        table.of(group).forEach((key, row) -> {
            long size = key.isInAnyOf(Key.ALL_DATABASES) ? sizeOf.applyAsLong(key, row.item()) : -1;
            if (size >= 0) {
                databases.merge(key.database(), new Usage(1, size), Usage::plus);
            }
        });
        return new Estimate(databases);
    }

    @Override
    public long writes() {
        return writes.size();
    }

    @Override
    public <T> @Nullable T whileOpen(Supplier<? extends @Nullable T> reading) {
        return reading.get();
    }

    @Override
    public long bytes() {
        return 0;
    }

    @Override
    public long fileBytes() {
        return 0;
    }

    @Override
    public List<RowFiles.Table> tables() {
        return List.of();
    }

    @Override
    public boolean reclaim(LongPredicate fits) {
        return false;
    }

    @Override
    public void close() {}

    @Override
    public FrozenRows.StoredSnapshot freeze(GroupId group) {
        return MemoryRows.copyOf(rowsOf(group));
    }
}
