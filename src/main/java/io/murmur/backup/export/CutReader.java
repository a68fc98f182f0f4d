package io.murmur.backup.export;

import io.murmur.backup.archive.FeedPosition;
import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.message.CutStep;
import io.murmur.consensus.group.message.FrozenGroup;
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
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.transport.redis.Resp;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Makes one consistent cut of a set of Raft groups, and reads the keys in it. A consistent cut contains each
/// transaction completely or not at all. [CutStep] describes the protocol. Not thread-safe.
///
/// The methods throw [BackupCalls.CutLost] if the leader of a group has changed.
final class CutReader {

    /// The interval at which this reader asks the leaders to keep the cut.
    private static final long RENEWAL_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final int ROWS_PER_REQUEST = 256;
    private static final Engine ENGINE = new Engine(Integer.MAX_VALUE);

    private final BackupCalls calls;
    private final Layout.Namespace namespace;
    private final List<Long> groups;
    private final ReadThrottle throttle;
    private final String cutId = UUID.randomUUID().toString();
    private final List<FeedPosition> positions = new ArrayList<>();
    private long lastRenewalNanos = System.nanoTime();

    CutReader(BackupCalls calls, Layout.Namespace namespace, List<Long> groups, ReadThrottle throttle) {
        this.calls = calls;
        this.namespace = namespace;
        this.groups = groups;
        this.throttle = throttle;
    }

    /// Waits until the groups have applied all transactions that were acknowledged so far.
    void drain() throws CommandFailed, InterruptedException {
        sendStep(groups, CutStep.DRAIN);
    }

    /// Makes the cut and passes its keys to `sink`. Returns the last fencing token that the groups have issued.
    ///
    /// @param fenceReader the reader for the fences; null to skip fences and replies
    long read(KeySink sink, @Nullable FenceReader fenceReader) throws IOException, CommandFailed, InterruptedException {
        try {
            List<FrozenGroup> frozen = freeze();
            for (int i = 0; i < groups.size(); i++) {
                long group = groups.get(i);
                readGroup(group, frozen.get(i).readMillis(), sink);
                if (fenceReader != null) {
                    int part = namespace.groups().indexOf(group);
                    fenceReader.readRaftFences(namespace, part, pagesOf(group, CutStep.FENCES));
                    fenceReader.replyReader().readRaft(namespace, part, cutId, pagesOf(group, CutStep.REPLIES));
                }
            }
            return frozen.stream().mapToLong(FrozenGroup::lastToken).max().orElse(0);
        } finally {
            // If this request is lost, the leader releases the cut after a few minutes.
            var _ = calls.sendOnce("CUT", joinWithCommas(groups), CutStep.END, cutId);
        }
    }

    /// Makes a cut of the only group, and passes one key to `sink` if it exists.
    void readKey(Key key, KeySink sink) throws IOException, CommandFailed, InterruptedException {
        long group = groups.getFirst();
        try {
            long wallMillis = freeze().getFirst().readMillis();
            byte[] name = new BytesWriter(key.length()).bytes(key.bytes()).toByteArray();
            addRows(
                    group,
                    wallMillis,
                    new BytesReader(BackupCalls.bytesOf(sendStepWithArgument(group, CutStep.ROWS, name))),
                    sink);
        } finally {
            var _ = calls.sendOnce("CUT", group, CutStep.END, cutId);
        }
    }

    private FenceReader.PageSource pagesOf(long group, CutStep step) {
        return previousKey -> previousKey == null
                ? sendStep(List.of(group), step).getFirst()
                : sendStepWithArgument(group, step, previousKey);
    }

    /// Freezes the state of all groups, and returns the frozen state of each group in the order of [#groups].
    private List<FrozenGroup> freeze() throws CommandFailed, InterruptedException {
        // Wait until every group has a leader. Otherwise HOLD would delay commits for the length of an election.
        sendStep(groups, CutStep.KEEP);
        // HOLD is sent only once, because each retry would delay the commits of the other groups again.
        if (!(calls.sendOnce("CUT", joinWithCommas(groups), CutStep.HOLD, cutId)
                instanceof Reply.Array(var heldMarks))) {
            throw new BackupCalls.CutLost();
        }
        List<FrozenGroup> frozen = sendStep(groups, CutStep.FREEZE).stream()
                .map(reply -> FrozenGroup.of(BackupCalls.bytesOf(reply)))
                .toList();
        List<Value> commits = FrozenGroup.commitArgumentsOf(frozen);
        for (int i = 0; i < groups.size(); i++) {
            // Each hold has a random mark. Another mark means that the hold did not last until the freeze.
            if (!heldMarks.get(i).equals(Reply.number(frozen.get(i).mark()))) {
                throw new BackupCalls.CutLost();
            } else if (commits.get(i).length() > 0) {
                // Complete the transactions that are prepared in this group, but already committed in another group.
                sendStepWithArgument(
                        groups.get(i), CutStep.COMMIT, commits.get(i).bytes());
            }
            FrozenGroup group = frozen.get(i);
            if (!group.stream().isEmpty()) {
                positions.add(new FeedPosition(
                        namespace.name(),
                        group.stream(),
                        group.position(),
                        group.wallMillis(),
                        FrozenGroup.namesIn(commits.get(i))));
            }
        }
        return frozen;
    }

    /// Returns where [#read] has cut the streams of the namespace's change feed.
    List<FeedPosition> positions() {
        return positions;
    }

    private void readGroup(long group, long wallMillis, KeySink sink)
            throws IOException, CommandFailed, InterruptedException {
        int part = namespace.groups().indexOf(group);
        sink.beginPart(namespace.name(), part);
        Reply page = sendStep(List.of(group), CutStep.PAGE).getFirst();
        // A page consists of its last key and its encoded rows. After the last page, the reply is not an array.
        while (page instanceof Reply.Array(var fields)) {
            addRows(group, wallMillis, new BytesReader(BackupCalls.bytesOf(fields.get(1))), sink);
            Key lastKey = Key.ofOwned(BackupCalls.bytesOf(fields.getFirst()));
            throttle.beforePage(namespace.name(), part, namespace.groups().size(), lastKey.hash());
            page = sendStepWithArgument(group, CutStep.PAGE, lastKey.bytes());
        }
        sink.endPart();
    }

    /// Passes the keys of one page to the sink.
    private void addRows(long group, long wallMillis, BytesReader in, KeySink sink)
            throws IOException, CommandFailed, InterruptedException {
        Map<Key, Item> rows = new HashMap<>();
        while (!in.isAtEnd()) {
            Key key = Key.ofOwned(in.bytes());
            Item item = Item.readFrom(in);
            rows.put(key, item);
            if (HiddenKeys.isHidden(key)) {
                // A hidden row holds a piece of a value or internal data, and is not a key. It stays in `rows`, in
                // case the next key needs it.
                continue;
            }
            if (!item.hasEndedAt(wallMillis)) {
                fetchPages(group, item, rows);
                add(key, item, new Workspace(readOnly(rows), wallMillis), sink);
            }
            rows.clear();
        }
    }

    /// Returns a view of the rows that forbids removing fields. The rows of one key do not include the group's page
    /// counter, so a newly allocated page could overwrite one of them.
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

    /// Fetches the pages of a large value into `rows`, level by level.
    private void fetchPages(long group, Item item, Map<Key, Item> rows) throws CommandFailed, InterruptedException {
        List<Item> parents = List.of(item);
        for (int remainingLevels = Pages.levelsBelow(item); remainingLevels > 0; remainingLevels--) {
            List<Key> keysOfLevel = parents.stream()
                    .flatMap(parent -> Pages.rowsBelow(parent).stream())
                    .toList();
            for (int index = 0; index < keysOfLevel.size(); index++) {
                if (!rows.containsKey(keysOfLevel.get(index))) {
                    // A reply may hold only some of the rows. The loop then sends another request at the first
                    // missing row.
                    fetchRows(
                            group,
                            keysOfLevel.subList(index, Math.min(keysOfLevel.size(), index + ROWS_PER_REQUEST)),
                            rows);
                }
            }
            parents = keysOfLevel.stream()
                    .map(key -> Objects.requireNonNull(rows.get(key)))
                    .toList();
        }
    }

    private void fetchRows(long group, List<Key> keys, Map<Key, Item> rows) throws CommandFailed, InterruptedException {
        BytesWriter encodedKeys = new BytesWriter(0);
        keys.forEach(key -> encodedKeys.bytes(key.bytes()));
        BytesReader in = new BytesReader(
                BackupCalls.bytesOf(sendStepWithArgument(group, CutStep.ROWS, encodedKeys.toByteArray())));
        while (!in.isAtEnd()) {
            rows.put(Key.ofOwned(in.bytes()), Item.readFrom(in));
        }
    }

    /// Serializes a key with `DUMP` and passes it to the sink. `DUMP` runs in this process, because a large
    /// collection would occupy the leader for too long. A hash whose fields have all expired yields nil, and is
    /// skipped.
    private void add(Key key, Item item, Workspace keys, KeySink sink)
            throws IOException, CommandFailed, InterruptedException {
        Reply reply =
                ENGINE.run(Resp.request(KeyCommands.EXACT_DUMP, key.name()), keys, Client.forDatabase(key.database()));
        if (reply instanceof Reply.Failure failure) {
            throw new CommandFailed(ExitCode.FAILURE, "the cluster cannot be read: " + failure.text());
        } else if (reply instanceof Reply.Bulk payload) {
            DumpedKey dumped = new DumpedKey(key, item.expiresAt(), Value.ofOwned(payload.bytes()));
            throttle.countKey(dumped);
            sink.add(dumped);
        }
    }

    /// Sends a step to one group. Also renews the cut in all groups when [#RENEWAL_INTERVAL_NANOS] has elapsed.
    private Reply sendStepWithArgument(long group, CutStep step, byte[] argument)
            throws CommandFailed, InterruptedException {
        if (System.nanoTime() - lastRenewalNanos > RENEWAL_INTERVAL_NANOS) {
            lastRenewalNanos = System.nanoTime();
            sendStep(groups, CutStep.KEEP);
        }
        return Resp.elements(calls.send("CUT", group, step, cutId, argument)).getFirst();
    }

    private List<Reply> sendStep(List<Long> recipients, CutStep step) throws CommandFailed, InterruptedException {
        return Resp.elements(calls.send("CUT", joinWithCommas(recipients), step, cutId));
    }

    private static String joinWithCommas(List<Long> groups) {
        return groups.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
