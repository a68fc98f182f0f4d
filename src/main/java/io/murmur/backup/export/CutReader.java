package io.murmur.backup.export;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.redis.Words;
import io.murmur.consensus.group.CutStep;
import io.murmur.consensus.group.FrozenGroup;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.engine.Engine;
import io.murmur.engine.keys.KeyCommands;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Pages;
import io.murmur.engine.keyspace.StoredKeys;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Makes one cut of some Raft groups and reads it, see [CutStep]. Not thread-safe.
///
/// Its methods throw [BackupCalls.CutLost] if a group has changed its leader.
final class CutReader {

    private static final long KEEP_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final int ROWS_AT_ONCE = 256;
    private static final Engine ENGINE = new Engine(Integer.MAX_VALUE);

    private final BackupCalls calls;
    private final Layout.Space space;
    private final List<Long> groups;
    private final Pace pace;
    private final String id = UUID.randomUUID().toString();
    private long keptNanos = System.nanoTime();

    CutReader(BackupCalls calls, Layout.Space space, List<Long> groups, Pace pace) {
        this.calls = calls;
        this.space = space;
        this.groups = groups;
        this.pace = pace;
    }

    /// Waits until the groups have applied all transactions that were acknowledged so far.
    void drain() throws CommandFailed, InterruptedException {
        ask(groups, CutStep.DRAIN);
    }

    /// Returns the last fencing token.
    ///
    /// @param fences null to leave them out
    long read(KeySink sink, @Nullable FenceReader fences) throws IOException, CommandFailed, InterruptedException {
        try {
            List<FrozenGroup> frozen = freeze();
            for (int i = 0; i < groups.size(); i++) {
                long group = groups.get(i);
                readGroup(group, frozen.get(i).wallMillis(), sink);
                if (fences != null) {
                    fences.readRaft(
                            space,
                            space.groups().indexOf(group),
                            after -> after == null
                                    ? ask(List.of(group), CutStep.FENCES).getFirst()
                                    : askOne(group, CutStep.FENCES, after));
                }
            }
            return frozen.stream().mapToLong(FrozenGroup::lastToken).max().orElse(0);
        } finally {
            // A leader that misses this releases the cut after some minutes.
            var _ = calls.attempt("CUT", joined(groups), CutStep.END, id);
        }
    }

    private List<FrozenGroup> freeze() throws CommandFailed, InterruptedException {
        // Commits must not be held back while a group is still electing its leader.
        ask(groups, CutStep.KEEP);
        // A retry would hold the other groups again and again.
        if (!(calls.attempt("CUT", joined(groups), CutStep.HOLD, id) instanceof Reply.Listing(var marks))) {
            throw new BackupCalls.CutLost();
        }
        List<FrozenGroup> frozen = ask(groups, CutStep.FREEZE).stream()
                .map(reply -> FrozenGroup.of(BackupCalls.bytesOf(reply)))
                .toList();
        List<Value> commits = FrozenGroup.commitsOf(frozen);
        for (int i = 0; i < groups.size(); i++) {
            if (!marks.get(i).equals(Reply.number(frozen.get(i).mark()))) {
                throw new BackupCalls.CutLost();
            } else if (commits.get(i).length() > 0) {
                askOne(groups.get(i), CutStep.COMMIT, commits.get(i).bytes());
            }
        }
        return frozen;
    }

    private void readGroup(long group, long wallMillis, KeySink sink)
            throws IOException, CommandFailed, InterruptedException {
        int part = space.groups().indexOf(group);
        sink.beginPart(space.name(), part);
        Reply page = ask(List.of(group), CutStep.PAGE).getFirst();
        while (page instanceof Reply.Listing(var fields)) {
            addRows(group, wallMillis, new BytesReader(BackupCalls.bytesOf(fields.get(1))), sink);
            Key last = Key.ofOwned(BackupCalls.bytesOf(fields.getFirst()));
            pace.beforePage(space.name(), part, space.groups().size(), last.hash());
            page = askOne(group, CutStep.PAGE, last.bytes());
        }
        sink.endPart();
    }

    private void addRows(long group, long wallMillis, BytesReader in, KeySink sink)
            throws IOException, CommandFailed, InterruptedException {
        Map<Key, Item> rows = new HashMap<>();
        while (!in.isAtEnd()) {
            Key key = Key.ofOwned(in.bytes());
            Item item = Item.readFrom(in);
            rows.put(key, item);
            if (HiddenKeys.isHidden(key)) {
                continue;
            }
            if (!item.hasEndedAt(wallMillis)) {
                fetchPages(group, item, rows);
                add(key, item, new Workspace(readOnly(rows), wallMillis), sink);
            }
            rows.clear();
        }
    }

    /// The rows of one key lack the group's page counter, so a new page could replace one of them.
    private static StoredKeys readOnly(Map<Key, Item> rows) {
        return new StoredKeys() {
            @Override
            public @Nullable Item find(Key key) {
                return rows.get(key);
            }

            @Override
            public boolean mayRemoveFields() {
                return false;
            }
        };
    }

    /// Adds the pages of a large value to `rows`, one level after the other.
    private void fetchPages(long group, Item item, Map<Key, Item> rows) throws CommandFailed, InterruptedException {
        List<Item> parents = List.of(item);
        for (int levels = Pages.levelsBelow(item); levels > 0; levels--) {
            List<Key> level = parents.stream()
                    .flatMap(parent -> Pages.rowsBelow(parent).stream())
                    .toList();
            for (int at = 0; at < level.size(); at++) {
                if (!rows.containsKey(level.get(at))) {
                    fetch(group, level.subList(at, Math.min(level.size(), at + ROWS_AT_ONCE)), rows);
                }
            }
            parents = level.stream()
                    .map(key -> Objects.requireNonNull(rows.get(key)))
                    .toList();
        }
    }

    private void fetch(long group, List<Key> keys, Map<Key, Item> rows) throws CommandFailed, InterruptedException {
        BytesWriter wanted = new BytesWriter(0);
        keys.forEach(key -> wanted.bytes(key.bytes()));
        BytesReader in = new BytesReader(BackupCalls.bytesOf(askOne(group, CutStep.ROWS, wanted.toByteArray())));
        while (!in.isAtEnd()) {
            rows.put(Key.ofOwned(in.bytes()), Item.readFrom(in));
        }
    }

    /// Runs `DUMP` here, because a large collection would occupy the leader for too long. It returns nil for a hash
    /// whose fields have all expired.
    private void add(Key key, Item item, Workspace keys, KeySink sink) throws IOException, CommandFailed {
        Reply reply = ENGINE.run(Words.request(KeyCommands.EXACT_DUMP, key.name()), keys, Client.in(key.database()));
        if (reply instanceof Reply.Failure failure) {
            throw new CommandFailed(ExitCode.FAILURE, "the cluster cannot be read: " + failure.text());
        } else if (reply instanceof Reply.Bulk payload) {
            DumpedKey dumped = new DumpedKey(key, item.expiresAt(), Value.ofOwned(payload.bytes()));
            pace.count(dumped);
            sink.add(dumped);
        }
    }

    private Reply askOne(long group, CutStep step, byte[] argument) throws CommandFailed, InterruptedException {
        if (System.nanoTime() - keptNanos > KEEP_NANOS) {
            keptNanos = System.nanoTime();
            ask(groups, CutStep.KEEP);
        }
        return Words.elements(calls.send("CUT", group, step, id, argument)).getFirst();
    }

    private List<Reply> ask(List<Long> some, CutStep step) throws CommandFailed, InterruptedException {
        return Words.elements(calls.send("CUT", joined(some), step, id));
    }

    private static String joined(List<Long> groups) {
        return groups.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
