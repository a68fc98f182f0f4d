package io.murmur.backup.load;

import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.DumpWriter;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.engine.keyspace.LockText;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.server.redis.leaderless.data.ContextToken;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.Pause;
import io.murmur.transport.redis.Resp;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Writes one batch of keys to the cluster over one session. [KeyLoader] creates an instance for each batch.
///
/// Most keys need a single `RESTORE` or `SET`, or are written as part of a [StringGroup]. A key that has siblings
/// (concurrent values), or that is too large for one command, needs several commands. A `RESTORE` creates the key
/// with its first piece, and further commands add the rest. Until the last command, the key's expiry time is a
/// [LoadingMark].
final class BatchLoad {

    /// Has no colon and no brace, so that it changes neither the namespace nor the hash tag of a key.
    private static final Value STAGING_SUFFIX = Value.of(".murmur-loading");

    private static final int LENGTH_CHECKS_MAX = 120;
    private static final long LENGTH_CHECK_MILLIS = 500;
    private static final Reply INCOMPLETE =
            Reply.error("the new value has expired, was evicted or changed, or has not reached all replicas; retry");
    private static final Reply BUSY_KEY = new Reply.Failure("BUSYKEY", "");
    private static final String UNFINISHED_AND_CHANGED =
            "an interrupted run has loaded a part of the key, and it also has other data; use --replace to overwrite"
                    + " it";

    private final TargetCluster cluster;
    private final TargetSession session;
    private final boolean replaces;
    private final LoadCounter counter;

    /// The keys that were not written because the cluster already has them.
    private final List<DumpedKey> existingKeys = new ArrayList<>();

    BatchLoad(TargetCluster cluster, TargetSession session, boolean replaces, LoadCounter counter) {
        this.cluster = cluster;
        this.session = session;
        this.replaces = replaces;
        this.counter = counter;
    }

    void load(List<DumpedKey> keys) throws CommandFailed, InterruptedException {
        // Sort the keys by the cheapest way to write them. In a `transactionKeys` namespace, one Raft group holds all
        // keys, so one command or transaction can write many of them.
        Map<StringGroup.Scope, StringGroup> groups = new LinkedHashMap<>();
        Map<TargetNamespace, List<DumpedKey>> transactions = new LinkedHashMap<>();
        List<DumpedKey> individualKeys = new ArrayList<>();
        List<DumpedKey> expired = new ArrayList<>();
        for (DumpedKey dumped : keys) {
            TargetNamespace namespace = cluster.namespaceOf(dumped.key());
            DumpedKey key = namespace.isLeaderless() ? dumped : dumped.withoutExpiredValues(cluster.nowMillis());
            Value text = namespace.together() && key.expiresAt() == DumpedKey.NEVER ? stringValueForSet(key) : null;
            if (Payloads.hasExpired(key, cluster.nowMillis())) {
                expired.add(key);
            } else if (SiblingWriter.isNeeded(key, namespace)) {
                Reply reply = restore(new DumpedKey(key.key(), key.lastExpiresAt(), LoadingMark.PLACEHOLDER_PAYLOAD));
                recordOutcome(
                        key,
                        reply instanceof Reply.Failure ? reply : new SiblingWriter(session).fill(key, namespace),
                        true);
            } else if (!key.siblings().isEmpty() && namespace.isLeaderless()) {
                recordOutcome(key, loadWithSiblings(key), true);
            } else if (key.payload().length() > cluster.valueBytesMax()) {
                recordOutcome(key, loadLarge(key), false);
            } else if (text != null) {
                var scope = new StringGroup.Scope(key.key().database(), namespace);
                groups.computeIfAbsent(scope, _ -> new StringGroup(replaces)).add(key, text);
            } else if (namespace.together()) {
                transactions.computeIfAbsent(namespace, _ -> new ArrayList<>()).add(key);
            } else {
                individualKeys.add(key);
            }
        }
        loadGroups(List.copyOf(groups.values()));
        for (List<DumpedKey> transactionKeys : transactions.values()) {
            loadInTransaction(transactionKeys);
        }
        loadEach(individualKeys, false);
        compareExisting();
        handleExpired(expired);
    }

    /// Compares the keys that already exist with the source, and loads again those that an interrupted run left
    /// incomplete.
    private void compareExisting() throws CommandFailed, InterruptedException {
        List<ExistingKeys.State> states = new ExistingKeys(cluster, session).compare(existingKeys);
        for (int i = 0; i < existingKeys.size(); i++) {
            DumpedKey key = existingKeys.get(i);
            switch (states.get(i)) {
                // The `true` replaces the incomplete value, even if the user has not asked to replace keys.
                case UNFINISHED -> new BatchLoad(cluster, session, true, counter).load(List.of(key));
                case UNFINISHED_AND_CHANGED -> counter.refused(key, UNFINISHED_AND_CHANGED);
                case ABSENT, EQUAL, OTHER_VALUE, OTHER_EXPIRY -> counter.existed(key, states.get(i));
            }
        }
    }

    /// Counts the expired keys, and deletes any incomplete value that an interrupted run left for them. Such a
    /// value has a [LoadingMark] instead of its real expiry time, so it would otherwise stay forever.
    private void handleExpired(List<DumpedKey> expired) throws CommandFailed, InterruptedException {
        ExistingKeys found = new ExistingKeys(cluster, session);
        List<DumpedKey> markedKeys = found.withLoadingMark(expired);
        for (DumpedKey key : expired) {
            if (!markedKeys.contains(key)) {
                counter.expired();
            } else if (replaces || found.compare(List.of(key)).contains(ExistingKeys.State.UNFINISHED)) {
                session.sendOrThrow(key.key().database(), "DEL", key.key().name());
                counter.expired();
            } else {
                counter.refused(key, UNFINISHED_AND_CHANGED);
            }
        }
    }

    /// Loads keys in one transaction, or one by one if the transaction fails. A transaction is a single Raft log
    /// entry, which is cheaper than an entry for each key.
    private void loadInTransaction(List<DumpedKey> keys) throws CommandFailed, InterruptedException {
        if (session.sendTransaction(keys.stream().map(this::writeCommandFor).toList())
                instanceof Reply.Array(var replies)) {
            for (int i = 0; i < keys.size(); i++) {
                handleReply(keys.get(i), replies.get(i), false);
            }
        } else {
            loadEach(keys, false);
        }
    }

    /// Writes each group with one command. If a group is rejected, its keys are written one by one to find the key
    /// that caused the rejection.
    private void loadGroups(List<StringGroup> groups) throws CommandFailed, InterruptedException {
        List<TargetSession.Result> results =
                session.sendAll(groups.stream().map(StringGroup::command).toList());
        for (int i = 0; i < groups.size(); i++) {
            Reply reply = results.get(i).reply();
            // `MSETNX` replies with 0 if any of the keys exists.
            if (reply instanceof Reply.Failure || Resp.number(reply, 1) == 0) {
                loadEach(groups.get(i).keys(), results.get(i).isRetry());
            } else {
                groups.get(i).keys().forEach(key -> counter.loaded(key, false));
            }
        }
    }

    /// Writes each key with its own command.
    ///
    /// @param isRetry whether an earlier attempt may already have written these keys
    private void loadEach(List<DumpedKey> keys, boolean isRetry) throws CommandFailed, InterruptedException {
        List<TargetSession.Result> results =
                session.sendAll(keys.stream().map(this::writeCommandFor).toList());
        for (int i = 0; i < keys.size(); i++) {
            handleReply(
                    keys.get(i),
                    results.get(i).reply(),
                    isRetry || results.get(i).isRetry());
        }
    }

    private void handleReply(DumpedKey key, Reply received, boolean isRetry)
            throws CommandFailed, InterruptedException {
        Reply reply = resolveRetry(key, received, isRetry);
        recordOutcome(key, mayFitInPieces(key, reply) ? loadLarge(key) : reply, false);
    }

    private boolean isLeaderless(DumpedKey key) {
        return cluster.namespaceOf(key.key()).isLeaderless();
    }

    /// Returns the value if `SET` can write the key: it must be a string in a `raft` namespace, and fit into one
    /// argument. Otherwise returns null.
    private @Nullable Value stringValueForSet(DumpedKey key) {
        return cluster.namespaceOf(key.key()).isRaft()
                        && key.payload().length() <= cluster.valueBytesMax()
                        && DumpWriter.isText(key.payload().bytes())
                        && Payloads.decodeOrNull(key.payload().bytes()) instanceof Content.Text(var text)
                        && text.length() <= cluster.valueBytesMax()
                ? text
                : null;
    }

    private TargetCommand writeCommandFor(DumpedKey key) {
        Value text = stringValueForSet(key);
        // After a SET, a size limit could evict a restored lock.
        if (text != null && !LockText.matches(text.bytes())) {
            return setCommandFor(key, text);
        }
        long expiresAtOrZero = key.expiresAt() == DumpedKey.NEVER ? 0 : key.expiresAt();
        return replaces
                ? TargetCommand.forKey(key.key(), "RESTORE", expiresAtOrZero, key.payload(), "ABSTTL", "REPLACE")
                : TargetCommand.forKey(key.key(), "RESTORE", expiresAtOrZero, key.payload(), "ABSTTL");
    }

    /// Returns the `SET` command for a string. `SET` is cheaper for the leader than `RESTORE`. For an existing key,
    /// it replies with nil where `RESTORE` replies with `BUSYKEY`.
    private TargetCommand setCommandFor(DumpedKey key, Value text) {
        List<Object> arguments = new ArrayList<>(List.of(text));
        if (!replaces) {
            arguments.add("NX");
        }
        if (key.expiresAt() != DumpedKey.NEVER) {
            arguments.addAll(List.of("PXAT", key.expiresAt()));
        }
        return TargetCommand.forKey(key.key(), "SET", arguments.toArray());
    }

    private Reply restore(DumpedKey key) throws CommandFailed, InterruptedException {
        TargetSession.Result result =
                session.sendAll(List.of(writeCommandFor(key))).getFirst();
        return resolveRetry(key, result.reply(), result.isRetry());
    }

    /// Returns the effective reply to a write that may have been retried. After a lost reply, `BUSYKEY` may refer
    /// to the key that the first attempt wrote. The write counts as successful if the stored value equals the value
    /// to load.
    private Reply resolveRetry(DumpedKey key, Reply received, boolean isRetry)
            throws CommandFailed, InterruptedException {
        Reply reply = received instanceof Reply.Null ? BUSY_KEY : received;
        boolean isOwnWrite = isRetry
                && hasCode(reply, "BUSYKEY")
                && session.send(TargetCommand.forKey(key.key(), "DUMP")) instanceof Reply.Bulk found
                && Payloads.haveSameContent(found.bytes(), key.payload().bytes(), cluster.nowMillis());
        if (!isOwnWrite) {
            return reply;
        }
        // Nodes of earlier releases set the expiry time of a leaderless collection in a second step, which may not
        // have happened.
        return isLeaderless(key) && key.expiresAt() != DumpedKey.NEVER ? setExpiry(key) : Replies.OK;
    }

    private Reply setExpiry(DumpedKey key) throws CommandFailed, InterruptedException {
        return session.send(
                key.expiresAt() == DumpedKey.NEVER
                        ? TargetCommand.forKey(key.key(), "PERSIST")
                        : TargetCommand.forKey(key.key(), "PEXPIREAT", key.expiresAt()));
    }

    private long loadingMarkOf(DumpedKey key) {
        return LoadingMark.forKey(key, cluster.namespaceOf(key.key()));
    }

    private static boolean hasCode(Reply reply, String code) {
        return reply instanceof Reply.Failure failure && failure.code().equals(code);
    }

    /// Returns whether a rejected key may be accepted in several pieces. The limit of `paxos` applies to the whole key,
    /// so pieces would only destroy the old value there.
    private boolean mayFitInPieces(DumpedKey key, Reply reply) {
        boolean isPaxos = !cluster.namespaceOf(key.key()).isRaft() && !isLeaderless(key);
        return Pieces.mayBeTooLarge(reply) && !(isPaxos && hasCode(reply, "TOOLARGE"));
    }

    /// A `COPY` of more elements is not atomic, and would leave no [LoadingMark] if it were interrupted.
    private static boolean isTooLargeToCopy(DumpedKey key) {
        Content.Elements elements =
                Payloads.elementsOf(Payloads.decodeOrNull(key.payload().bytes()));
        return elements != null && elements.entries().size() > DumpedKey.COPIED_ELEMENTS_MAX;
    }

    /// Loads a key that is too large for one command. If it replaces a complete leaderless value, it is assembled
    /// under another name and then copied, so that a failure leaves the old value in place.
    private Reply loadLarge(DumpedKey key) throws CommandFailed, InterruptedException {
        if (!replaces
                || !isLeaderless(key)
                || session.findExisting(List.of(key.key())).isEmpty()
                || isTooLargeToCopy(key)
                || !new ExistingKeys(cluster, session)
                        .withLoadingMark(List.of(key))
                        .isEmpty()) {
            return loadInPieces(key);
        }
        byte[] name = new BytesWriter(key.key().length())
                .raw(key.key().name())
                .raw(STAGING_SUFFIX.bytes())
                .toByteArray();
        Key staging = Key.inDatabase(key.key().database(), name);
        if (session.send(TargetCommand.forKey(staging, "EXISTS")) instanceof Reply.Failure) {
            // The suffix makes the name too long.
            return loadInPieces(key);
        }
        TargetCommand discard = TargetCommand.forKey(staging, "DEL");
        Reply reply;
        boolean isStaged;
        try {
            DumpedKey staged = new DumpedKey(staging, key.expiresAt(), key.payload());
            reply = loadInPieces(staged);
            isStaged = !(reply instanceof Reply.Failure);
            reply = isStaged ? copy(staged, key.key()) : reply;
        } catch (CommandFailed failed) {
            session.sendWithoutRetry(List.of(discard));
            throw failed;
        }
        session.send(discard);
        return isStaged && hasCode(reply, "TOOLARGE") ? loadInPieces(key) : reply;
    }

    /// Copies an assembled key. With small quorums, `COPY` may read a replica that lacks the last pieces.
    private Reply copy(DumpedKey staged, Key target) throws CommandFailed, InterruptedException {
        Content content = Payloads.content(staged.payload().bytes());
        if (!awaitComplete(staged.key(), content)) {
            return INCOMPLETE;
        }
        // The replica may not have had the key when its expiry time was first set.
        Reply reply = setExpiry(staged);
        if (!(reply instanceof Reply.Failure)) {
            reply = session.send(TargetCommand.forKey(staged.key(), "COPY", target.name(), "REPLACE"));
        }
        return reply instanceof Reply.Failure || (!reply.equals(Replies.ZERO) && awaitComplete(target, content))
                ? reply
                : INCOMPLETE;
    }

    private boolean awaitComplete(Key key, Content content) throws CommandFailed, InterruptedException {
        for (int attempt = 0; attempt < LENGTH_CHECKS_MAX; attempt++) {
            if (new LargeValues(session).missingLength(key, content).orElse(1) <= 0) {
                return true;
            }
            Pause.millis(LENGTH_CHECK_MILLIS);
        }
        return false;
    }

    /// Loads a string whose concurrent values expire together. Each value is written with an empty context, so that it
    /// replaces no other value. `GET` returns the newest value, so the value that the source showed is written
    /// last.
    private Reply loadWithSiblings(DumpedKey key) throws CommandFailed, InterruptedException {
        if (!(Payloads.decodeOrNull(key.payload().bytes()) instanceof Content.Text(var visibleValue))) {
            return restore(key);
        }
        List<Value> values = new ArrayList<>(key.siblings().reversed());
        values.add(visibleValue);
        // The first value creates the key, which fails if the key exists. The loop adds the other values as siblings.
        Reply reply = createMarked(key, values.getFirst());
        byte[] context = ContextToken.empty(key.key());
        for (int i = 1; i < values.size() && !(reply instanceof Reply.Failure); i++) {
            long remainingMillis = Math.max(1, loadingMarkOf(key) - cluster.nowMillis());
            reply = session.send(TargetCommand.forKey(
                    key.key(), "KV.SET", values.get(i), "CONTEXT", context, "PX", remainingMillis));
            if (hasCode(reply, "TOOMANYSIBLINGS")) {
                reply = session.send(
                        Pieces.mergeCommand(key.key(), loadingMarkOf(key), new Content.Text(values.get(i))));
            }
        }
        return reply instanceof Reply.Failure ? reply : setExpiry(key);
    }

    /// Creates a string with the [LoadingMark]. A value at the size limit needs a `SET`, because the payload of a
    /// `RESTORE` is some bytes longer.
    private Reply createMarked(DumpedKey key, Value value) throws CommandFailed, InterruptedException {
        long mark = loadingMarkOf(key);
        Value payload = payloadOf(new Content.Text(value));
        if (payload.length() <= cluster.valueBytesMax()) {
            return restore(new DumpedKey(key.key(), mark, payload));
        }
        Reply reply = restore(new DumpedKey(key.key(), mark, payloadOf(new Content.Text(Value.EMPTY))));
        return reply instanceof Reply.Failure
                ? reply
                : session.send(TargetCommand.forKey(key.key(), "SET", value, "PXAT", mark));
    }

    private static Value payloadOf(Content content) {
        return Value.ofOwned(DumpWriter.writeExactly(content));
    }

    /// Creates the key with the first piece of its value, adds the other pieces, and then sets the real expiry
    /// time.
    private Reply loadInPieces(DumpedKey key) throws CommandFailed, InterruptedException {
        Content content;
        try {
            content = Payloads.content(key.payload().bytes());
        } catch (MalformedBytes malformed) {
            return Reply.error(String.valueOf(malformed.getMessage()));
        }
        var target = new ClusterKey(key);
        Reply reply =
                new Pieces(key.key(), content, cluster.namespaceOf(key.key()), cluster.valueBytesMax()).writeTo(target);
        if (!(reply instanceof Reply.Failure)) {
            return wasEvictedWhileLoading(key) ? discardEvicted(key) : setExpiry(key);
        } else if (target.isCreated) {
            // Delete the key, so that clients do not mistake the partial value for the complete one.
            session.send(TargetCommand.forKey(key.key(), "DEL"));
        }
        return reply;
    }

    /// Writes the pieces of a key to the cluster.
    private final class ClusterKey implements PieceTarget {
        private final DumpedKey key;
        private boolean isCreated;

        ClusterKey(DumpedKey key) {
            this.key = key;
        }

        @Override
        public Reply create(Content first) throws CommandFailed, InterruptedException {
            Reply reply = restore(new DumpedKey(key.key(), loadingMarkOf(key), payloadOf(first)));
            isCreated = !(reply instanceof Reply.Failure);
            return reply;
        }

        /// A single command needs no transaction, which has a lower limit. The commands for leaderless keys are
        /// idempotent, so they can simply be retried.
        @Override
        public Reply execute(List<TargetCommand> piece) throws CommandFailed, InterruptedException {
            if (piece.size() > 1) {
                return session.sendTransaction(piece);
            }
            Reply reply =
                    isLeaderless(key) ? session.send(piece.getFirst()) : session.sendExactlyOnce(piece.getFirst());
            return reply instanceof Reply.Failure ? reply : Reply.array(reply);
        }
    }

    /// Returns whether a key was evicted between two of its pieces. The later pieces have then created it again, but
    /// without the [LoadingMark].
    private boolean wasEvictedWhileLoading(DumpedKey key) throws CommandFailed, InterruptedException {
        return cluster.mayEvictWithExpiry(key.key())
                && new ExistingKeys(cluster, session)
                        .withLoadingMark(List.of(key))
                        .isEmpty();
    }

    /// Deletes the rest of an evicted key, so that clients do not mistake it for the complete value. Returns an error
    /// if only the [LoadingMark] has made the key evictable.
    private Reply discardEvicted(DumpedKey key) throws CommandFailed, InterruptedException {
        session.sendOrThrow(key.key().database(), "DEL", key.key().name());
        return cluster.mayEvict(key)
                ? Replies.OK
                : new Reply.Failure("OOM", "the key was evicted while it was loaded in pieces; raise size-max");
    }

    /// Counts a key as loaded or rejected. A key that already exists is set aside for [#compareExisting].
    private void recordOutcome(DumpedKey key, Reply reply, boolean keepsSiblings) {
        if (hasCode(reply, "BUSYKEY")) {
            existingKeys.add(key);
        } else if (reply instanceof Reply.Failure failure) {
            counter.refused(key, failure.text());
        } else {
            counter.loaded(key, keepsSiblings);
        }
    }
}
