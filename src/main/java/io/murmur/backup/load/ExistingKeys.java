package io.murmur.backup.load;

import io.murmur.encoding.hyperloglog.RedisForm;
import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.redis.Words;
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
        List<Long> times = expiryTimes(keys);
        Set<Key> equal = withEqualValues(IntStream.range(0, keys.size())
                .filter(i -> times.get(i) != NO_KEY)
                .mapToObj(keys::get)
                .toList());
        List<State> states = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            states.add(stateOf(
                    keys.get(i), times.get(i), equal.contains(keys.get(i).key())));
        }
        return states;
    }

    /// Returns the keys whose expiry time in the cluster is a [LoadingMark].
    List<DumpedKey> marked(List<DumpedKey> keys) throws CommandFailed, InterruptedException {
        List<Long> times = expiryTimes(keys);
        return IntStream.range(0, keys.size())
                .filter(i -> isMark(times.get(i), keys.get(i)))
                .mapToObj(keys::get)
                .toList();
    }

    private boolean isMark(long time, DumpedKey key) {
        return time != NO_KEY && LoadingMark.matches(time, key, cluster.namespaceOf(key.key()));
    }

    private List<Long> expiryTimes(List<DumpedKey> keys) throws CommandFailed, InterruptedException {
        return sendForEach(keys, "PEXPIRETIME").stream()
                .map(reply -> Words.number(reply, NO_KEY))
                .map(time -> time == NO_EXPIRY ? DumpedKey.NEVER : time)
                .toList();
    }

    private List<Reply> sendForEach(List<DumpedKey> keys, String command) throws CommandFailed, InterruptedException {
        return session
                .sendAll(keys.stream()
                        .map(key -> TargetCommand.on(key.key(), command))
                        .toList())
                .stream()
                .map(TargetSession.Result::reply)
                .toList();
    }

    private State stateOf(DumpedKey key, long time, boolean hasEqualValue) throws CommandFailed, InterruptedException {
        if (time == NO_KEY) {
            return State.ABSENT;
        } else if (isMark(time, key)) {
            return holdsOnlyPartsOf(key) ? State.UNFINISHED : State.UNFINISHED_AND_CHANGED;
        } else if (!hasEqualValue) {
            return State.OTHER_VALUE;
        }
        return time == key.expiresAt() ? State.EQUAL : State.OTHER_EXPIRY;
    }

    private Set<Key> withEqualValues(List<DumpedKey> keys) throws CommandFailed, InterruptedException {
        Set<Key> equal = new HashSet<>();
        List<DumpedKey> small = new ArrayList<>();
        for (DumpedKey key : withEqualLengths(keys)) {
            if (key.payload().length() <= cluster.valueBytesMax()) {
                small.add(key);
            } else if (isEqualInPages(key)) {
                equal.add(key.key());
            }
        }
        List<Reply> dumps = sendForEach(small, "DUMP");
        for (int i = 0; i < small.size(); i++) {
            DumpedKey key = small.get(i);
            // If `DUMP` fails, for example because the reply is too large, compare page by page instead.
            if (dumps.get(i) instanceof Reply.Bulk found
                    ? Payloads.haveSameContent(found.bytes(), key.payload().bytes())
                    : dumps.get(i) instanceof Reply.Failure && isEqualInPages(key)) {
                equal.add(key.key());
            }
        }
        return equal;
    }

    /// Returns the keys whose value may be equal, judging by its length. Comparing lengths first avoids a `DUMP` of
    /// a key that has grown large in the cluster.
    private List<DumpedKey> withEqualLengths(List<DumpedKey> keys) throws CommandFailed, InterruptedException {
        List<DumpedKey> equal = new ArrayList<>();
        List<DumpedKey> queried = new ArrayList<>();
        List<LargeValues.Length> lengths = new ArrayList<>();
        for (DumpedKey key : keys) {
            Content content = Payloads.contentOrNull(key.payload().bytes());
            // Skip the length check for a HyperLogLog, because its length depends on its encoding.
            if (content == null
                    || (content instanceof Content.Text(var text) && RedisForm.read(text.bytes()) != null)) {
                equal.add(key);
            } else {
                queried.add(key);
                lengths.add(LargeValues.lengthOf(key.key(), content));
            }
        }
        List<TargetSession.Result> found =
                session.sendAll(lengths.stream().map(LargeValues.Length::query).toList());
        for (int i = 0; i < queried.size(); i++) {
            if (Words.number(found.get(i).reply(), -1) == lengths.get(i).expected()) {
                equal.add(queried.get(i));
            }
        }
        return equal;
    }

    private boolean isEqualInPages(DumpedKey key) throws CommandFailed, InterruptedException {
        Content content = Payloads.contentOrNull(key.payload().bytes());
        return content != null && new LargeValues(session).isEqual(key.key(), content);
    }

    /// Returns whether the key in the cluster contains nothing but parts of the value to load, so that loading it
    /// again destroys no data.
    private boolean holdsOnlyPartsOf(DumpedKey key) throws CommandFailed, InterruptedException {
        Content content = Payloads.contentOrNull(key.payload().bytes());
        if (content instanceof Content.Text(var shown)
                && cluster.namespaceOf(key.key()).isLeaderless()) {
            List<Reply> values =
                    Words.elements(Words.field(session.send(TargetCommand.on(key.key(), "KV.GET")), "values"));
            return !values.isEmpty()
                    && values.stream()
                            .map(value -> Value.ofOwned(((Reply.Bulk) value).bytes()))
                            .allMatch(value -> value.length() == 0
                                    || value.equals(shown)
                                    || key.siblings().contains(value));
        }
        return content != null && new LargeValues(session).holdsOnlyPartsOf(key.key(), content);
    }
}
