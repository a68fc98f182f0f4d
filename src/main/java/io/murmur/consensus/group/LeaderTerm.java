package io.murmur.consensus.group;

import io.murmur.consensus.group.GroupMessage.AskRows;
import io.murmur.consensus.group.GroupMessage.Declined;
import io.murmur.consensus.group.GroupMessage.Name;
import io.murmur.consensus.group.GroupMessage.Submit;
import io.murmur.consensus.group.GroupMessage.Watched;
import io.murmur.consensus.group.HeldCommands.Arrived;
import io.murmur.consensus.group.PendingReplies.Pending;
import io.murmur.consensus.raft.LogEntry;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.engine.CommandDefect;
import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.Aborted;
import io.murmur.engine.keyspace.Blocked;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Notice;
import io.murmur.engine.keyspace.StoredKeys;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Invariant;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.Key;
import io.murmur.machine.LookupTable;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Runs the commands of a group while its replica leads, for one term. Not thread-safe.
///
/// It knows what the log has beyond the committed rows, and who waits for an answer.
final class LeaderTerm {

    /// With so much a batch ends, so that its entry has room in a message.
    private static final long BATCH_BYTES = 1 << 20;
    /// How much the answers may take up that go to the log only because a later command of their connection does.
    private static final long EARLIER_ANSWERS_BYTES = 64 << 10;
    /// A node with so many bytes of answers on their way to it gets no more, or large values that many ask for at
    /// once would fill the memory of both nodes.
    private static final long UNCONFIRMED_BYTES = 8 << 20;
    /// A command that has waited for so many rows reads the others at once. It begins anew after each wait.
    private static final int LOADS_MAX = 16;
    /// So does a command that has run for so long.
    private static final int REPEATED_MILLIS_MAX = 10;

    /// With so many changed rows a round of expiry ends: one row may stand for many pages.
    private static final int EXPIRED_ROWS_MAX = 2_000;

    /// Older notices are dropped. After a start, entries are committed again that were announced long ago.
    private static final long NOTICE_MILLIS = 10_000;

    /// The longest wait for a lock. Soon afterwards the caller would take the command for lost.
    private static final long LOCK_WAIT_NANOS = 2_500_000_000L;

    private static final long NANOS_PER_MILLI = 1_000_000;

    /// The newest state, for one command.
    private final class NewestKeys implements StoredKeys, Flushes.Leader {
        private final GroupStep step;
        private boolean readsDisk;
        /// Short commands never look at the time, so it counts from the first look.
        private boolean isTimed;

        private long sinceNanos;
        /// The rows that were read, and whether each existed. Null while no key is locked.
        private @Nullable Map<Key, Boolean> read;

        private boolean isAcrossGroups;
        private boolean hasListed;

        private NewestKeys(boolean readsDisk, GroupStep step) {
            this.readsDisk = readsDisk;
            this.step = step;
            this.read = locks.isIdle() ? null : new LinkedHashMap<>();
        }

        @Override
        public void checkTime() {
            long nanos = step.runningNanos();
            sinceNanos = isTimed ? sinceNanos : nanos;
            isTimed = true;
            long millis = (nanos - sinceNanos) / NANOS_PER_MILLI;
            readsDisk |= millis >= REPEATED_MILLIS_MAX;
            if (millis > settings.runMillisMax()) {
                throw Aborted.afterMillis(settings.runMillisMax());
            }
        }

        @Override
        public @Nullable Item find(Key key) {
            Item item = newestOf(key);
            if (read != null) {
                read.put(key, item != null);
            }
            return item;
        }

        private @Nullable Item newestOf(Key key) {
            Newest changed = newest.get(key);
            if (changed != null) {
                seenIndex = Math.max(seenIndex, changed.index());
                return changed.item();
            }
            Row row = rowOf(key, readsDisk);
            return row == null ? null : row.item();
        }

        @Override
        public NavigableMap<Key, @Nullable Item> pageAfter(int databases, Key key, int limit) {
            if (isAcrossGroups) {
                return StoredKeys.super.pageAfter(databases, key, limit);
            }
            hasListed = true;
            NavigableMap<Key, @Nullable Item> page = new TreeMap<>();
            // Read at once: the command would begin anew after each page that it has waited for.
            for (KeyedRow one : rows.after(new WantedRows(key, limit, databases))) {
                page.put(one.key(), one.row().item());
            }
            Key last = page.isEmpty() ? null : page.lastKey();
            for (Key changed : newest.keySet()) {
                if (changed.isIn(databases)
                        && changed.compareTo(key) > 0
                        && (last == null || changed.compareTo(last) <= 0)) {
                    page.put(changed, newestOf(changed));
                }
            }
            return page;
        }

        @Override
        public boolean isAcrossGroups() {
            return isAcrossGroups;
        }

        @Override
        public boolean isFlushed(Key key) {
            return !flushes.isIdle()
                    && !HiddenKeys.isHidden(key)
                    && safeguards.has(Safeguard.FLUSH_HIDES_OLD_KEYS)
                    && flushes.isOld(key, rowIndexOf(key));
        }

        @Override
        public long lastIndex() {
            seenIndex = raft.lastIndex();
            return seenIndex;
        }

        @Override
        public boolean isSuperseded(Key key) {
            Newest changed = newest.get(key);
            seenIndex = Math.max(seenIndex, changed == null ? 0 : changed.index());
            return changed != null;
        }

        @Override
        public boolean mayHavePages(Key key) {
            Newest changed = newest.get(key);
            Item item = changed == null ? null : changed.item();
            return changed == null
                    ? rows.mayHavePages(key)
                    : item != null && item.content().hasPages();
        }
    }

    /// What a key holds according to entries that may not be committed yet; without an item if they delete it.
    private record Newest(@Nullable Item item, long index) {}

    private final RaftReplica raft;
    private final Engine engine;
    private final Rows rows;
    private final GroupSettings settings;
    private final Safeguards safeguards;
    private final SeenCommands seen;
    private final long term;
    private final SnapshotSender supply;
    private final RandomGenerator random;
    private final WaitingLines lines;
    private long wallMillis;

    private final Map<Key, Newest> newest = new LinkedHashMap<>();
    private final LookupTable<Long, Change> uncommitted = new LookupTable<>();
    private final ResultMemory newestResults;
    private final KeyVersions versions;
    private final PendingReplies replies;
    private final LockTable locks;
    private final Participant participant;
    private final Cuts cuts;
    private final Flushes flushes;
    private final Writers writers = new Writers();

    // The open batch.
    private Map<Key, @Nullable Item> changes = new LinkedHashMap<>();
    private List<Result> answers = new ArrayList<>();
    private List<Notice> notices = new ArrayList<>();
    private long batchBytes;

    /// The place in the log on which its answers count.
    private long batchIndex;
    /// The last entry that the command at work has seen.
    private long seenIndex;

    /// The end of the log after the last round of expiry.
    private long expiryIndex;

    private final HeldCommands held = new HeldCommands();
    /// Whether commands that may have waited for a lock were left for the next batch.
    private boolean isResumeDue;

    /// @param rows the committed rows
    /// @param state what belongs to them
    /// @param seen the commands that this process has received
    LeaderTerm(
            RaftReplica raft,
            Engine engine,
            Rows rows,
            Checkpoint state,
            GroupSettings settings,
            SeenCommands seen,
            RandomGenerator random,
            Now now) {
        this.random = random;
        this.lines = new WaitingLines(engine);
        this.raft = raft;
        this.engine = engine;
        this.rows = rows;
        this.settings = settings;
        this.safeguards = settings.safeguards();
        this.seen = seen;
        this.term = raft.term();
        this.supply = new SnapshotSender(raft, rows, safeguards);
        this.wallMillis = state.wallMillis();
        this.newestResults = state.results();
        this.versions = new KeyVersions(raft, this::rowIndexOf, safeguards);
        this.replies = new PendingReplies(raft, settings);
        this.locks = new LockTable(safeguards, now);
        this.participant = new Participant(locks, safeguards);
        this.flushes = new Flushes(raft, rows, locks);
        this.cuts = new Cuts(locks, this::freezeNewest, safeguards);
        if (settings.surroundings().mayShareTransactions()) {
            locks.load(rows);
        }
        layLogOverRows(state.index());
        locks.beginTerm();
    }

    long term() {
        return term;
    }

    /// The commands of a node's clients.
    void submit(Submit submit, GroupStep step) {
        Arrived command = new Arrived(submit, step.arrivedNanos(), locks.sequence());
        if (held.addIfBehind(command)) {
            readAhead(submit, step);
            return;
        }
        HeldCommands.Obstacle obstacle = attempt(command, 0, step);
        if (obstacle != null) {
            held.add(command, obstacle);
        }
        // Commands that have waited for a lock come before those that arrive next.
        resumeUnlocked(step);
    }

    private void resumeUnlocked(GroupStep step) {
        if ((locks.takeNews() || isResumeDue) && !held.isEmpty()) {
            resume(step);
            isResumeDue = !step.hasRoom();
        }
    }

    private void resume(GroupStep step) {
        held.resume(
                step,
                obstacle -> switch (obstacle) {
                    case HeldCommands.OnDisk(var wanted) -> step.isLoading(wanted);
                    case HeldCommands.Locked(var holder, var caller, var until) ->
                        locks.holdsLocks(holder)
                                && hasRoomFor(caller)
                                && !step.now().hasReached(until);
                },
                (command, loads) -> attempt(command, loads, step));
    }

    /// Continues commands whose locks are free or whose time is over, and reports transactions that do not end.
    void watchLocks(GroupStep step) {
        locks.report(Objects.requireNonNull(raft.leader()), step);
        cuts.expire(step.now());
        flushes.expire(step.now());
        resumeUnlocked(step);
    }

    /// Begins to load the row that a held command probably needs, so that a pipeline waits for the disk only once.
    private void readAhead(Submit submit, GroupStep step) {
        if (submit.operation() instanceof GroupOperation.Command(var command) && command.size() > 1) {
            try {
                rows.findInMemory(Key.in(submit.client().database(), command.at(1)));
            } catch (RowOnDisk missing) {
                step.load(missing.wanted());
            }
        }
    }

    /// Runs a command, or returns what it waits for. Rows that it needs are being loaded then.
    private HeldCommands.@Nullable Obstacle attempt(Arrived command, int loads, GroupStep step) {
        GroupOperation operation = command.submit().operation();
        boolean notesIndex = operation instanceof GroupOperation.Watch
                || operation instanceof TransactionStep.Observe
                || operation instanceof FlushStep;
        if (notesIndex) {
            // Changes before and after this command must have different log indexes.
            endBatch(step);
        }
        try {
            run(command, loads >= LOADS_MAX, step);
        } catch (RowOnDisk missing) {
            step.load(missing.wanted());
            return new HeldCommands.OnDisk(missing.wanted());
        } catch (KeyLocked locked) {
            return new HeldCommands.Locked(
                    locked.holder(), command.submit().name().caller(), command.nanos() + LOCK_WAIT_NANOS);
        }
        if (notesIndex) {
            endBatch(step);
        }
        return null;
    }

    /// Whether commands wait for rows from disk.
    boolean isHolding() {
        return !held.isEmpty();
    }

    /// Whether a command waits for a page of rows.
    boolean waitsForPage() {
        return held.waitsForPage();
    }

    /// Rows are there that commands have waited for. Commands for which the step has no room wait for the next
    /// call.
    void loaded(GroupStep step) {
        supply.loaded();
        resume(step);
    }

    private void run(Arrived command, boolean readsDisk, GroupStep step) {
        Submit submit = command.submit();
        Name name = submit.name();
        long began = step.runningNanos();
        ResultMemory.Known known = newestResults.find(name.caller(), name.number());
        if (known != null) {
            replies.addLogged(new Pending(command, known.reply(), began, step), known.index());
            return;
        }
        if (newestResults.mayHaveForgotten(name.caller(), name.number())) {
            long start = newestResults.startOf(name.caller().node());
            if (start > name.caller().start()) {
                step.send(name.caller().node(), new GroupMessage.Outdated(name, false, start));
            }
            return;
        }
        if (raft.isHandingOver(step)
                || !isInTurn(submit)
                || !hasRoomForAnswer(submit)
                || (submit.operation() instanceof TransactionStep.Observe && flushes.holdsTransactions())
                || cuts.holdsBack(submit.operation(), step.now())) {
            step.send(name.caller().node(), new Declined(name, false, raft.leader()));
            return;
        }
        if (submit.operation() instanceof GroupOperation.Walk && !raft.isReady()) {
            // The rows may lack what an earlier leader has acknowledged.
            step.send(name.caller().node(), new Declined(name, false, raft.leader()));
            return;
        }
        seenIndex = 0;
        NewestKeys stored = new NewestKeys(readsDisk, step);
        if (submit.operation() instanceof TransactionStep.Read) {
            stored.read = new LinkedHashMap<>();
        }
        Workspace keys = open(stored, timeFor(submit.operation(), step), settings.changeBytesMax());
        // Later commands of the connection may have run since an earlier attempt, so its reply stands.
        Reply earlier = safeguards.has(Safeguard.RUN_ONCE_PER_TERM) ? seen.unloggedReply(name, term) : null;
        Reply reply;
        try {
            reply = earlier != null ? earlier : answer(command, stored, keys);
            checkLocks(command, stored, keys);
            keys.requireRoom(Replies.weightOf(reply));
        } catch (KeyLocked locked) {
            if (!step.now().hasReached(command.nanos() + LOCK_WAIT_NANOS) && hasRoomFor(name.caller())) {
                throw locked;
            }
            keys = open(false, 0, step);
            reply = locked.reply();
        } catch (CommandDefect defect) {
            keys = open(false, 0, step);
            reply = defect.reply();
        } catch (Aborted aborted) {
            keys = open(false, 0, step);
            reply = aborted.reply();
        }
        if (submit.waiter() != null && earlier == null) {
            Blocked blocked = keys.takeBlocked();
            lines.attempted(name.caller().node(), submit.waiter(), blocked, submit.client(), step.now());
            reply = blocked == null ? reply : BlockedCalls.replyTo(blocked);
        }
        if (keys.changedBytes() == 0 && !submit.mayHaveRun() && earlier == null) {
            keys.lookups().report();
            seen.ran(name, term, reply, false);
            replies.addRead(new Pending(command, reply, began, step), seenIndex);
        } else if (seen.unloggedBytes(name.caller(), submit.after(), term) > EARLIER_ANSWERS_BYTES) {
            // Earlier answers would go to the log with it. They are given in a moment, and then need not.
            step.send(name.caller().node(), new Declined(name, false, raft.leader()));
        } else {
            replies.addLogged(new Pending(command, reply, began, step), raft.lastIndex() + 1);
            log(submit, reply, keys);
            long bytes = keys.changedBytes() + Replies.weightOf(reply);
            step.grew(bytes);
            batchBytes += bytes;
            if (batchBytes > BATCH_BYTES) {
                endBatch(step);
            }
        }
    }

    /// A command runs before it is checked, since only then are its keys known.
    ///
    /// @throws KeyLocked if it has to wait
    private void checkLocks(Arrived command, NewestKeys stored, Workspace keys) {
        GroupOperation operation = command.submit().operation();
        if (operation instanceof TransactionStep && !(operation instanceof TransactionStep.Unlocked)) {
            seenIndex = Math.max(seenIndex, locks.lastIndex());
        } else if (stored.read != null) {
            locks.check(stored.read.keySet(), keys.changes().keySet());
            if (stored.hasListed || operation instanceof GroupOperation.Walk) {
                locks.checkListing(command.sequence());
            }
        }
    }

    /// Whether the command before it on its connection has run.
    private boolean isInTurn(Submit submit) {
        Caller caller = submit.name().caller();
        long after = submit.after();
        return after == 0
                || !safeguards.has(Safeguard.KEEP_ORDER_OF_CONNECTION)
                || seen.hasRun(caller, after, term)
                || newestResults.find(caller, after) != null
                || newestResults.mayHaveForgotten(caller, after);
    }

    /// There is always room for the command on which the floor of its caller depends.
    private boolean hasRoomForAnswer(Submit submit) {
        return submit.name().number() == submit.floor()
                || hasRoomFor(submit.name().caller())
                || submit.operation() instanceof FlushStep
                || (submit.operation() instanceof TransactionStep step && step.hasShortReply());
    }

    /// A command that waits for a lock keeps the floor of its caller down. So it stops waiting when this is false.
    private boolean hasRoomFor(Caller caller) {
        return seen.unconfirmedBytes(caller) <= UNCONFIRMED_BYTES;
    }

    /// @param readsDisk whether to wait for the disk here, instead of throwing [RowOnDisk]
    private @Nullable Row rowOf(Key key, boolean readsDisk) {
        try {
            return rows.findInMemory(key);
        } catch (RowOnDisk missing) {
            if (!readsDisk) {
                throw missing;
            }
            return rows.find(key);
        }
    }

    private Workspace open(boolean readsDisk, long bytesMax, GroupStep step) {
        return open(new NewestKeys(readsDisk, step), now(step), bytesMax);
    }

    private Workspace open(NewestKeys stored, long millis, long bytesMax) {
        return new Workspace(stored, millis, settings.surroundings(), random, bytesMax);
    }

    private Reply answer(Arrived arrived, NewestKeys stored, Workspace keys) {
        Submit submit = arrived.submit();
        Blocked behind = submit.waiter() == null
                ? null
                : lines.behindOthers(submit.name().caller().node(), submit.waiter());
        if (behind != null) {
            keys.block(behind);
            return Replies.NO_LISTING;
        }
        Client client = submit.client();
        return switch (submit.operation()) {
            case GroupOperation.Command(var command) -> engine.runKnown(command, keys, client);
            case GroupOperation.Transaction transaction -> execute(transaction, keys, client);
            case GroupOperation.Watch(var command) ->
                versions.watch(command, client.database(), keys, () -> committedIndex(keys));
            case FlushStep step -> flushes.answer(step, keys, stored, stored.step.now());
            case TransactionStep step -> participant.answer(step, keys, leaderFor(stored, keys, client));
            case CrossGroup _ -> throw new InvariantViolation("only a coordinator takes commands for several groups");
            case GroupOperation.Walk walk -> {
                awaitReservedKeys(keys);
                yield KeyPages.answer(walk, rows, keys);
            }
            case GroupOperation.Cut(var command) -> {
                seenIndex = Math.max(seenIndex, locks.lastIndex());
                yield cuts.answer(command, arrived.sequence(), keys, stored.step.now());
            }
        };
    }

    /// The reply to the command at work then waits until all of this is committed.
    private FrozenRows freezeNewest() {
        FrozenRows frozen = rows.freeze();
        newest.forEach((key, changed) -> {
            frozen.change(key, changed.item());
            seenIndex = Math.max(seenIndex, changed.index());
        });
        return frozen;
    }

    private Participant.Leader leaderFor(NewestKeys logged, Workspace loggedKeys, Client client) {
        return new Participant.Leader() {
            @Override
            public Participant.Trial open(long millis) {
                NewestKeys stored = new NewestKeys(logged.readsDisk, logged.step);
                Map<Key, Boolean> read = new LinkedHashMap<>();
                stored.read = read;
                stored.isAcrossGroups = true;
                // The entry of a vote has the changes, the keys and the reply.
                long bytesMax = Math.min(StagedChanges.BYTES_MAX, settings.changeBytesMax() / 3);
                return new Participant.Trial(LeaderTerm.this.open(stored, millis, bytesMax), read);
            }

            @Override
            public long committedIndex() {
                return LeaderTerm.this.committedIndex(loggedKeys);
            }

            @Override
            public long lastIndex() {
                return raft.lastIndex();
            }

            @Override
            public boolean isUnchangedSince(long index, Key key) {
                return versions.isUnchangedSince(index, key) && !logged.isFlushed(key);
            }

            @Override
            public @Nullable Set<Key> readKeys() {
                return logged.hasListed || logged.read == null ? null : logged.read.keySet();
            }

            @Override
            public boolean isFlushing() {
                return flushes.holdsTransactions();
            }

            @Override
            public Reply execute(GroupOperation.Transaction commands, Workspace keys) {
                return LeaderTerm.this.execute(commands, keys, client);
            }
        };
    }

    private Reply execute(GroupOperation.Transaction transaction, Workspace keys, Client first) {
        for (Watched watched : transaction.watched()) {
            if (versions.hasChanged(watched, keys)) {
                return Replies.NO_LISTING;
            }
        }
        return engine.runAll(transaction.commands(), keys, first);
    }

    /// Pages show committed rows. The search before a change of protocol must not overlook a write that commits
    /// later.
    private void awaitReservedKeys(Workspace keys) {
        if (safeguards.has(Safeguard.SEARCH_AFTER_WRITES)
                && newest.keySet().stream().anyMatch(keys.surroundings()::isReserved)) {
            throw new Aborted("TRYAGAIN", "writes to a namespace that is being changed are not committed yet");
        }
    }

    /// A log index that includes all that the running command has seen or changed. The reply waits until it is
    /// committed, because the next leader could use an uncommitted index for other changes.
    private long committedIndex(Workspace keys) {
        seenIndex = keys.changes().isEmpty() ? Math.max(seenIndex, versions.baseIndex()) : raft.lastIndex() + 1;
        return seenIndex;
    }

    private long rowIndexOf(Key key) {
        Newest changed = newest.get(key);
        if (changed != null) {
            return changed.item() == null ? KeyVersions.NO_ROW : changed.index();
        }
        Row row = rowOf(key, true);
        return row == null ? KeyVersions.NO_ROW : row.index();
    }

    /// The time at which an operation runs. If a coordinator has chosen it, the group's time advances to it, so that
    /// the next transaction does not run before the expiry of a key that this one has deleted.
    private long timeFor(GroupOperation operation, GroupStep step) {
        long chosen = operation instanceof TransactionStep part ? part.wallMillis() : TransactionStep.UNTIMED;
        if (chosen == TransactionStep.UNTIMED) {
            return now(step);
        } else if (safeguards.has(Safeguard.ADOPT_TRANSACTION_TIME)) {
            wallMillis = Math.max(wallMillis, chosen);
        }
        return chosen;
    }

    private long now(GroupStep step) {
        return LogTime.now(wallMillis, step.now().wallMillis(), settings.surroundings());
    }

    /// Whether the keys that were deleted last because they had expired are gone from the committed rows.
    boolean mayExpire(GroupStep step) {
        return raft.commitIndex() >= expiryIndex && !raft.isHandingOver(step);
    }

    /// Deletes keys that have expired.
    void expire(List<Key> ended, GroupStep step) {
        Workspace keys = open(true, Long.MAX_VALUE, step);
        for (int i = 0;
                i < ended.size() && keys.changes().size() < EXPIRED_ROWS_MAX && keys.changedBytes() < BATCH_BYTES;
                i++) {
            if (locks.holderOf(List.of(ended.get(i))) == null) {
                keys.has(ended.get(i));
            }
        }
        change(keys, raft.lastIndex() + 1, 0);
        endBatch(step);
        expiryIndex = raft.lastIndex();
    }

    private void change(Workspace keys, long index, long writer) {
        batchIndex = changes.isEmpty() && answers.isEmpty() ? index : batchIndex;
        keys.changes().forEach((key, item) -> {
            int before = changes.size();
            changes.put(key, item);
            writers.note(key, writer, changes.size() > before);
            newest.put(key, new Newest(item, index));
            lines.note(key);
            locks.note(key, item, index);
            if (item == null && !HiddenKeys.isHidden(key)) {
                versions.noteDeleted(key, index);
            }
        });
        notices.addAll(keys.notices());
        keys.lookups().report();
    }

    private void log(Submit submit, Reply reply, Workspace keys) {
        Name name = submit.name();
        long index = raft.lastIndex() + 1;
        // The client does not know of keys that have expired during its command.
        change(keys, index, keys.lookups().hasExpired() ? 0 : submit.client().writer());
        seen.ran(name, term, reply, true);
        if (safeguards.has(Safeguard.LOG_EARLIER_ANSWERS)) {
            seen.takeUnlogged(name.caller(), submit.floor(), submit.after(), term)
                    .forEach(earlier -> log(earlier, index));
        }
        if (safeguards.has(Safeguard.REMEMBER_RESULTS)) {
            log(new Result(name.caller(), name.number(), submit.floor(), reply), index);
        }
    }

    private void log(Result result, long index) {
        answers.add(result);
        newestResults.add(result, index);
    }

    /// Appends and sends what the commands since the last call have changed.
    void endBatch(GroupStep step) {
        if (!changes.isEmpty() || !answers.isEmpty()) {
            wallMillis = now(step);
            Change change = new Change(wallMillis, changes, answers, notices);
            notices = new ArrayList<>();
            long index = raft.append(change.encoded(), step);
            Invariant.check(index == batchIndex, "nothing is appended while a batch is open");
            uncommitted.put(index, change);
            writers.endBatch(index);
            changes = new LinkedHashMap<>();
            answers = new ArrayList<>();
            batchBytes = 0;
        }
        replies.endBatch(step);
        lines.wake(_ -> open(true, settings.changeBytesMax(), step), step.now(), step::send);
        raft.flush(step);
    }

    /// Whether [#endBatch] has something to do when time has passed.
    boolean needsTicks() {
        return lines.needsTicks()
                || locks.needsTicks()
                || cuts.needsTicks()
                || !flushes.isIdle()
                || (isResumeDue && !held.isEmpty());
    }

    /// Another replica asks for rows.
    void supply(NodeId from, AskRows ask, GroupStep step) {
        // The open batch counts on the next place in the log.
        endBatch(step);
        supply.ask(from, ask, step);
    }

    /// An entry was committed that changes a key, see [#takeCommitted].
    void committed(Key key, long index) {
        Newest changed = newest.get(key);
        if (changed != null && changed.index() == index) {
            newest.remove(key);
        }
        supply.note(key);
    }

    /// What an entry changes that is committed now. Subscribers are told.
    Change takeCommitted(LogEntry entry, GroupStep step) {
        Change known = uncommitted.remove(entry.index());
        Change change = known != null ? known : Change.of(entry.payload());
        if (!change.notices().isEmpty()
                && (entry.term() == term || Math.abs(now(step) - change.wallMillis()) < NOTICE_MILLIS)) {
            step.announce(new GroupMessage.Announced(entry.index(), entry.term(), change.notices()));
        }
        return change;
    }

    /// See [Writers#take].
    Map<Key, Long> takeWriters(long index) {
        return writers.take(index);
    }

    /// Gives the answers, and the rows for other replicas, whose time has come.
    ///
    /// @param applied the last entry that the committed rows include
    /// @param committedMillis its time
    /// @param results as of this entry
    void answer(long applied, long committedMillis, ResultMemory results, GroupStep step) {
        locks.applied(applied);
        replies.answer(step);
        supply.sendPages(applied, committedMillis, results, step);
    }

    /// It leads no more. Whoever waits is told, and sends its commands again.
    void resign(GroupStep step) {
        replies.decline(step);
        held.clear().forEach(name -> step.send(name.caller().node(), new Declined(name, false, raft.leader())));
        lines.wakeAll(step);
        cuts.releaseAll();
    }

    /// A new leader works on all that its log has, committed or not.
    private void layLogOverRows(long applied) {
        for (long index = applied + 1; index <= raft.lastIndex(); index++) {
            long at = index;
            Change change = Change.of(raft.entry(index).payload());
            uncommitted.put(index, change);
            change.items().forEach((key, item) -> {
                newest.put(key, new Newest(item, at));
                locks.note(key, item, at);
            });
            change.results().forEach(result -> newestResults.add(result, at));
            wallMillis = change.timeAfter(wallMillis);
        }
    }
}
