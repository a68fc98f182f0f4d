package io.murmur.backup.load;

import io.murmur.encoding.hyperloglog.RedisForm;
import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.transport.redis.Resp;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/// Compares keys from a backup or an import with the keys of the same names in the cluster. The databases of the keys
/// must be enabled in the cluster.
public record ExistingKeys(TargetCluster cluster, TargetSession session) {

    /// The reply of `PEXPIRETIME` for a missing key.
    private static final long NO_KEY = -2;
    /// The reply of `PEXPIRETIME` for a key that never expires.
    private static final long NO_EXPIRY = -1;

    /// The result of comparing one key with the cluster.
    public enum State {
        ABSENT,
        EQUAL,
        OTHER_VALUE,
        OTHER_EXPIRY,
        /// An interrupted load left only a part of the value. See [LoadingMark].
        UNFINISHED,
        /// An interrupted load left a part of the value, and the key also has other data that loading it again
        /// would destroy.
        UNFINISHED_AND_CHANGED
    }

    /// Returns the state of each key, in the order of `keys`.
    public List<State> compare(List<DumpedKey> keys) throws CommandFailed, InterruptedException {
        List<Long> storedExpiries = fetchExpiryTimes(keys);
        long now = cluster.nowMillis();
        Set<Key> matchingKeys = withEqualValues(IntStream.range(0, keys.size())
                .filter(i -> storedExpiries.get(i) != NO_KEY)
                .mapToObj(i -> keys.get(i).withoutExpiredValues(now))
                .toList());
        List<State> states = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            states.add(stateOf(
                    keys.get(i),
                    storedExpiries.get(i),
                    matchingKeys.contains(keys.get(i).key()),
                    now));
        }
        return states;
    }

    /// Returns the keys that have a [LoadingMark] in the cluster.
    List<DumpedKey> withLoadingMark(List<DumpedKey> keys) throws CommandFailed, InterruptedException {
        List<Long> storedExpiries = fetchExpiryTimes(keys);
        List<DumpedKey> markedKeys = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            if (storedExpiries.get(i) != NO_KEY && isMarked(keys.get(i), storedExpiries.get(i))) {
                markedKeys.add(keys.get(i));
            }
        }
        return markedKeys;
    }

    private boolean isMarked(DumpedKey key, long storedExpiry) throws CommandFailed, InterruptedException {
        TargetNamespace namespace = cluster.namespaceOf(key.key());
        return SiblingWriter.isNeeded(key, namespace)
                ? new SiblingWriter(session).storedValues(key).contains(LoadingMark.PLACEHOLDER)
                : LoadingMark.matches(storedExpiry, key, namespace);
    }

    private List<Long> fetchExpiryTimes(List<DumpedKey> keys) throws CommandFailed, InterruptedException {
        return sendForEach(keys, "PEXPIRETIME").stream()
                .map(reply -> Resp.number(reply, NO_KEY))
                .map(storedExpiry -> storedExpiry == NO_EXPIRY ? DumpedKey.NEVER : storedExpiry)
                .toList();
    }

    private List<Reply> sendForEach(List<DumpedKey> keys, String command) throws CommandFailed, InterruptedException {
        return session
                .sendAll(keys.stream()
                        .map(key -> TargetCommand.forKey(key.key(), command))
                        .toList())
                .stream()
                .map(TargetSession.Result::reply)
                .toList();
    }

    private State stateOf(DumpedKey key, long storedExpiry, boolean hasEqualValue, long now)
            throws CommandFailed, InterruptedException {
        if (storedExpiry == NO_KEY) {
            return State.ABSENT;
        } else if (isMarked(key, storedExpiry)) {
            return holdsOnlyPartsOf(key) ? State.UNFINISHED : State.UNFINISHED_AND_CHANGED;
        } else if (!hasEqualValue) {
            return State.OTHER_VALUE;
        }
        DumpedKey live = key.withoutExpiredValues(now);
        long expiresAt = cluster.namespaceOf(key.key()).showsSiblings() ? live.lastExpiresAt() : live.expiresAt();
        return storedExpiry == expiresAt ? State.EQUAL : State.OTHER_EXPIRY;
    }

    private Set<Key> withEqualValues(List<DumpedKey> keys) throws CommandFailed, InterruptedException {
        Set<Key> matchingKeys = new HashSet<>();
        List<DumpedKey> smallKeys = new ArrayList<>();
        for (DumpedKey key : withEqualLengths(keys)) {
            if (key.payload().length() <= cluster.valueBytesMax()) {
                smallKeys.add(key);
            } else if (isEqualInPages(key)) {
                matchingKeys.add(key.key());
            }
        }
        List<Reply> dumps = sendForEach(smallKeys, "DUMP");
        for (int i = 0; i < smallKeys.size(); i++) {
            DumpedKey key = smallKeys.get(i);
            // If `DUMP` fails, for example because the reply is too large, compare page by page instead.
            if (dumps.get(i) instanceof Reply.Bulk stored
                    ? Payloads.haveSameContent(stored.bytes(), key.payload().bytes(), cluster.nowMillis())
                    : dumps.get(i) instanceof Reply.Failure && isEqualInPages(key)) {
                matchingKeys.add(key.key());
            }
        }
        return matchingKeys;
    }

    /// Returns the keys whose value may be equal, judging by its length. Comparing lengths first avoids a `DUMP` of
    /// a key that has grown large in the cluster.
    private List<DumpedKey> withEqualLengths(List<DumpedKey> keys) throws CommandFailed, InterruptedException {
        List<DumpedKey> matchingKeys = new ArrayList<>();
        List<DumpedKey> queriedKeys = new ArrayList<>();
        List<LargeValues.LengthCheck> lengths = new ArrayList<>();
        for (DumpedKey key : keys) {
            Content content = Payloads.decodeOrNull(key.payload().bytes());
            // Skip the length check for a HyperLogLog, because its length depends on its encoding.
            if (content == null
                    || (content instanceof Content.Text(var text) && RedisForm.read(text.bytes()) != null)) {
                matchingKeys.add(key);
            } else {
                queriedKeys.add(key);
                lengths.add(new LargeValues(session).lengthCheckFor(key.key(), content));
            }
        }
        List<TargetSession.Result> stored = session.sendAll(
                lengths.stream().map(LargeValues.LengthCheck::query).toList());
        for (int i = 0; i < queriedKeys.size(); i++) {
            if (Resp.number(stored.get(i).reply(), -1) == lengths.get(i).expected()) {
                matchingKeys.add(queriedKeys.get(i));
            }
        }
        return matchingKeys;
    }

    private boolean isEqualInPages(DumpedKey key) throws CommandFailed, InterruptedException {
        Content content = Payloads.decodeOrNull(key.payload().bytes());
        return content != null && new LargeValues(session).isEqual(key.key(), content);
    }

    /// Returns whether the key in the cluster contains nothing but parts of the value to load, so that loading it
    /// again destroys no data.
    private boolean holdsOnlyPartsOf(DumpedKey key) throws CommandFailed, InterruptedException {
        Content content = Payloads.decodeOrNull(key.payload().bytes());
        if (content instanceof Content.Text(var visibleValue)
                && cluster.namespaceOf(key.key()).isLeaderless()) {
            List<Value> values = new SiblingWriter(session).storedValues(key);
            return !values.isEmpty()
                    && values.stream()
                            .allMatch(value -> value.length() == 0
                                    || value.equals(LoadingMark.PLACEHOLDER)
                                    || value.equals(visibleValue)
                                    || key.siblings().contains(value));
        }
        if (content == null) {
            return false;
        }
        LargeValues stored = new LargeValues(session);
        if (stored.holdsOnlyPartsOf(key.key(), content)) {
            return true;
        }
        Content withPlaceholders = Pieces.withPlaceholders(content);
        return withPlaceholders != null && stored.holdsOnlyPartsOf(key.key(), withPlaceholders);
    }
}
