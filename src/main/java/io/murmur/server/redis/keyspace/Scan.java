package io.murmur.server.redis.keyspace;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.ring.Partitions;
import io.murmur.encoding.KeyType;
import io.murmur.engine.keyspace.CollectionType;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.Key;
import io.murmur.resp.CommandError;
import io.murmur.resp.GlobPattern;
import io.murmur.resp.MatchLimit;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.cluster.ShownCluster;
import io.murmur.server.redis.cluster.SlotShare;
import io.murmur.server.redis.command.Arguments;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.FailureReplies;
import io.murmur.server.redis.leaderless.data.DataDependencies;
import io.murmur.server.redis.leaderless.data.ReadCommands;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Executes one `SCAN` command, which returns one page of keys.
///
/// The page ends when it has enough keys, but never before the cursor has advanced. This guarantees that every scan
/// ends, even if a cursor is too coarse to distinguish some keys. It also guarantees that a scan lists each key that
/// exists throughout the scan. After an error, the client can retry with the same cursor.
final class Scan implements KeyWalk.Visitor {

    private static final int COUNT_DEFAULT = 10;
    private static final int COUNT_MAX = 10_000;
    /// The maximum number of requests to partitions for one reply. It is high enough to list a small data set in a
    /// few replies, and low enough not to delay other clients.
    private static final int PAGE_REQUESTS_MAX = 256;
    /// The maximum number of keys in a page with the `TYPE` option. Each of these keys is read, and all values must
    /// fit into memory.
    private static final int TYPED_COUNT_MAX = 64;

    private final Call call;
    private final DataDependencies dependencies;
    private final KeyWalk walk;
    private final Partitions partitions;
    private final long switches;
    private final List<Key> matchingKeys = new ArrayList<>();
    private @Nullable GlobPattern pattern;
    private @Nullable String type;
    private int count = COUNT_DEFAULT;

    private int listedCount;

    Scan(Call call, DataDependencies dependencies, ShownCluster cluster) {
        this.call = call;
        this.dependencies = dependencies;
        this.partitions = cluster.snapshot().partitions();
        this.switches = dependencies.namespaces().current().switches().count();
        Request request = call.request();
        ScanCursor startCursor = positionOf(ScanCursor.parse(request.text(1)).unmarked(partitions, switches), cluster);
        this.walk = new KeyWalk(call, cluster, this, startCursor);
        for (int i = 2; i < request.size(); i += 2) {
            readOption(request, i);
        }
        count = type == null ? count : Math.min(count, TYPED_COUNT_MAX);
    }

    /// Returns the position at which to continue the client's scan.
    ///
    /// A cursor from the cluster port of another node refers to the keys of that node. A client that sends it here
    /// evidently treats all nodes as one server. Its scan therefore restarts from the beginning and covers all
    /// keys. This is allowed, because `SCAN` may list a key twice.
    private static ScanCursor positionOf(ScanCursor cursor, ShownCluster shown) {
        SlotShare share = cursor.share();
        boolean canContinueHere = share == null || share.equals(SlotShare.ALL) || shown.startedHere(share);
        if (!canContinueHere) {
            return ScanCursor.START_OF_ALL;
        }
        // After replicas have moved, the cursor's share means other partitions, so the scan covers all from here on.
        return shown.hasMoved() ? new ScanCursor(SlotShare.ALL, cursor.slot(), cursor.hash()) : cursor;
    }

    private void readOption(Request request, int index) {
        if (index + 1 == request.size()) {
            throw CommandError.invalidScanOption(request, index);
        } else if (request.is(index, "MATCH")) {
            pattern = new GlobPattern(request.bytesAt(index + 1));
        } else if (request.is(index, "COUNT")) {
            count = Math.min(COUNT_MAX, Arguments.pageSize(request, index + 1));
        } else if (request.is(index, "TYPE")) {
            type = request.text(index + 1).toLowerCase(Locale.ROOT);
        } else {
            throw CommandError.invalidScanOption(request, index);
        }
    }

    /// Returns the type of a key as `TYPE` shows it, or null if the read failed.
    private @Nullable String typeIn(Outcome outcome, Key key) {
        if (outcome instanceof Outcome.Described(var name, _)) {
            return name == null ? ReadCommands.typeName(null) : name;
        }
        return outcome instanceof Outcome.Read(var object)
                ? ReadCommands.typeName(dependencies.typeOf(key, object))
                : null;
    }

    /// Returns whether any key of this cluster can have the type `name`.
    private boolean isSupportedType(String name) {
        boolean hasConsensusNamespace =
                !dependencies.namespaces().current().all().stream().allMatch(Namespace::isLeaderless);
        return Arrays.stream(KeyType.values()).map(ReadCommands::typeName).anyMatch(name::equals)
                || (hasConsensusNamespace
                        && Arrays.stream(CollectionType.values())
                                .map(CollectionType::typeName)
                                .anyMatch(name::equals));
    }

    void begin() {
        if (type == null || isSupportedType(type)) {
            walk.proceed();
        } else {
            call.answer(pageReply(ScanCursor.END));
        }
    }

    @Override
    public void onKeys(List<Key> keys) {
        listedCount += keys.size();
        MatchLimit limit = new MatchLimit();
        for (Key key : keys) {
            if (pattern == null || pattern.matches(key.name(), limit)) {
                matchingKeys.add(key);
            }
        }
    }

    @Override
    public int keysWanted() {
        boolean isEnough = listedCount >= count || walk.pagesRequested() >= PAGE_REQUESTS_MAX;
        if (isEnough) {
            // Keep listing until the cursor has advanced. Otherwise the client would get the same page forever.
            return walk.hasAdvanced() ? 0 : COUNT_MAX;
        }
        return count - listedCount;
    }

    @Override
    public void onStopped() {
        // The next page will list these keys again, so they are left out of this one.
        matchingKeys.removeIf(key -> walk.wouldListAgain(key, dependencies.namespaces()));
        String wanted = type;
        if (wanted == null) {
            call.answer(pageReply(walk.cursor()));
        } else {
            new TypeFilter(wanted).begin();
        }
    }

    @Override
    public void onFailure(Outcome outcome) {
        call.answer(FailureReplies.of(outcome));
    }

    private Reply pageReply(ScanCursor next) {
        List<Reply> shown = new ArrayList<>(matchingKeys.size());
        matchingKeys.forEach(key -> shown.add(Reply.bulk(key.name())));
        return Reply.array(Reply.bulk(next.marked(partitions, switches).toString()), new Reply.Array(shown));
    }

    /// Reads the keys of a page to find their types, and keeps the keys that have the requested type.
    private final class TypeFilter {

        private final String wanted;
        private final TreeSet<Key> keysOfOtherTypes = new TreeSet<>();
        private int pendingReads = matchingKeys.size();
        private @Nullable Outcome failed;

        TypeFilter(String wanted) {
            this.wanted = wanted;
        }

        void begin() {
            for (Key key : matchingKeys) {
                call.submit(new ClientOperation.Get(key, 0), outcome -> add(key, outcome));
            }
            answerIfDone();
        }

        private void add(Key key, Outcome outcome) {
            String actualType = typeIn(outcome, key);
            if (actualType == null) {
                failed = outcome;
            } else if (!actualType.equals(wanted)) {
                keysOfOtherTypes.add(key);
            }
            pendingReads--;
            answerIfDone();
        }

        private void answerIfDone() {
            if (pendingReads > 0) {
                return;
            }
            matchingKeys.removeIf(keysOfOtherTypes::contains);
            call.answer(failed == null ? pageReply(walk.cursor()) : FailureReplies.of(failed));
        }
    }
}
