package io.murmur.consensus.paxos;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.state.Caller;
import io.murmur.engine.StoredReply;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Pages;
import io.murmur.machine.Invariant;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.ReplyFormat;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The decoded value of a register while a proposer works on it. Mutable.
///
/// The value is a private keyspace with the client's key, its pages and its hidden rows. It also holds the replies
/// that callers may request again, which is how a retried command takes effect only once.
final class Register {

    /// The maximum total size of the rows of a register.
    static final long BYTES_MAX = 2 << 20;

    /// The higher limit that applies when the error of an operation with a sequence number is stored. That error may
    /// be that the register is full.
    static final long SETTLED_BYTES_MAX = BYTES_MAX + (256 << 10);

    /// The maximum total size of the stored replies. It makes sure that a register always fits into one message.
    private static final long REPLY_BYTES_MAX = 4 << 20;

    private final Key key;
    private final Map<Key, Item> items = new TreeMap<>();
    private final Map<NodeId, CallerReplies> callers = new TreeMap<>();
    private long bytes;
    private boolean isChanged;

    /// The stored replies for one node. They belong to the node's latest process that has changed the register.
    private static final class CallerReplies {
        private final Caller caller;
        private final NavigableMap<Long, Reply> replies = new TreeMap<>();

        /// The caller no longer waits for any command with a lower number than this.
        private long floor;

        private CallerReplies(Caller caller, long floor) {
            this.caller = caller;
            this.floor = floor;
        }

        private void forgetBelow(long number) {
            floor = Math.max(floor, number);
            replies.headMap(floor).clear();
        }

        /// Returns a command number such that no command with this or a higher number has taken effect.
        private long nextUnusedNumber() {
            return replies.isEmpty() ? floor : replies.lastKey() + 1;
        }

        private long replyBytes() {
            long totalBytes = 0;
            for (Reply reply : replies.values()) {
                totalBytes += Replies.estimateBytes(reply);
            }
            return totalBytes;
        }
    }

    /// Decodes the value of a proposal. The format is the rows, followed by the stored replies of each caller.
    Register(Key key, Proposal base) {
        this.key = key;
        if (base.exists()) {
            BytesReader in = new BytesReader(base.state().bytes());
            for (int remaining = in.count(in.remaining()); remaining > 0; remaining--) {
                // A zero byte stands for the register's own key, which is not repeated.
                put(in.u8() == 0 ? key : Key.ofOwned(in.bytes()), Item.readFrom(in));
            }
            while (!in.isAtEnd()) {
                CallerReplies callerReplies =
                        new CallerReplies(new Caller(new NodeId(in.i64()), in.varint()), in.varint());
                for (int remaining = in.count(in.remaining()); remaining > 0; remaining--) {
                    callerReplies.replies.put(callerReplies.floor + in.varint(), ReplyFormat.read(in));
                }
                callers.put(callerReplies.caller.node(), callerReplies);
            }
        }
        // Loading the rows with `put` has set the flag.
        isChanged = false;
    }

    /// Decodes only the row of the client's key. Returns null if the key does not exist.
    static @Nullable Item itemOfKey(Proposal proposal) {
        if (!proposal.hasKey()) {
            return null;
        }
        BytesReader in = new BytesReader(proposal.state().bytes());
        for (int remaining = in.count(in.remaining()); remaining > 0; remaining--) {
            if (in.u8() == 0) {
                return Item.readFrom(in);
            }
            in.bytes();
            Item.readFrom(in);
        }
        return null;
    }

    Key key() {
        return key;
    }

    long bytes() {
        return bytes;
    }

    Register copyOfRows() {
        Register copy = new Register(key, Proposal.NONE);
        items.forEach(copy::put);
        return copy;
    }

    boolean isChanged() {
        return isChanged;
    }

    @Nullable
    Item find(Key row) {
        return items.get(row);
    }

    /// Returns the rows in which `KV.ONCE` keeps replies.
    List<StoredReply> onceReplies() {
        return items.entrySet().stream()
                .filter(row -> row.getKey().isInAnyOf(HiddenKeys.REPLY_DATABASES))
                .map(row -> StoredReply.of(row.getKey(), row.getValue()))
                .toList();
    }

    /// Sets or removes a row.
    ///
    /// @param item the content of the row, or null to remove the row
    void put(Key row, @Nullable Item item) {
        // The map returns the replaced item, whose size is subtracted.
        bytes += weightOf(row, item) - weightOf(row, item == null ? items.remove(row) : items.put(row, item));
        isChanged = true;
    }

    /// Returns whether these changes keep the register within its size limit, or at least do not enlarge it.
    boolean fits(Map<Key, @Nullable Item> changes) {
        long addedBytes = 0;
        for (var change : changes.entrySet()) {
            addedBytes += weightOf(change.getKey(), change.getValue())
                    - weightOf(change.getKey(), items.get(change.getKey()));
        }
        return addedBytes <= 0 || bytes + addedBytes <= BYTES_MAX;
    }

    private static long weightOf(Key row, @Nullable Item item) {
        return item == null ? 0 : row.length() + item.weight();
    }

    /// Returns the rows that have expired or that have an expired field.
    List<Key> expiredBy(long wallMillis) {
        List<Key> expired = new ArrayList<>();
        items.forEach((row, item) -> {
            if (item.dueAt() <= wallMillis) {
                expired.add(row);
            }
        });
        return expired;
    }

    /// Returns whether only counters are left, so that the register may be purged.
    boolean isEmpty() {
        return items.keySet().stream()
                .allMatch(row -> row.equals(HiddenKeys.LAST_TOKEN) || row.equals(HiddenKeys.LAST_PAGE));
    }

    /// Returns the stored reply of a command that has taken effect, or null if there is none.
    @Nullable
    Reply replyTo(GroupMessage.AttemptId attemptId) {
        CallerReplies callerReplies = callers.get(attemptId.caller().node());
        return callerReplies != null && callerReplies.caller.equals(attemptId.caller())
                ? callerReplies.replies.get(attemptId.number())
                : null;
    }

    /// Returns the mark that says which commands of a node must no longer run, or null if the node has not written.
    PurgeHistory.@Nullable Mark markOf(NodeId node) {
        CallerReplies callerReplies = callers.get(node);
        return callerReplies == null ? null : new PurgeHistory.Mark(callerReplies.caller, callerReplies.floor);
    }

    /// Prevents all commands that the caller of `submit` no longer waits for from running, and drops their replies.
    void raiseFloor(GroupMessage.Submit submit) {
        Caller caller = submit.attemptId().caller();
        CallerReplies callerReplies = callers.get(caller.node());
        Invariant.check(
                callerReplies == null || callerReplies.caller.start() <= caller.start(),
                "a command of an earlier process must not run after one of a later process");
        if (callerReplies == null || !callerReplies.caller.equals(caller)) {
            callerReplies = new CallerReplies(caller, 0);
            callers.put(caller.node(), callerReplies);
        }
        callerReplies.forgetBelow(submit.floor());
        isChanged = true;
    }

    /// Stores the reply of a command. The mark of [#markOf] must not cover the command.
    void storeReply(GroupMessage.Submit submit, Reply reply) {
        raiseFloor(submit);
        CallerReplies callerReplies =
                Objects.requireNonNull(callers.get(submit.attemptId().caller().node()));
        Reply previous = callerReplies.replies.put(submit.attemptId().number(), reply);
        Invariant.check(previous == null, "a command must take effect only once");
    }

    /// Drops the replies of the callers with the most bytes until the rest fits. A caller that retries such a command
    /// gets no reply.
    private void limitReplies() {
        while (callers.values().stream().mapToLong(CallerReplies::replyBytes).sum() > REPLY_BYTES_MAX) {
            CallerReplies largest =
                    Collections.max(callers.values(), Comparator.comparingLong(CallerReplies::replyBytes));
            largest.forgetBelow(largest.nextUnusedNumber());
        }
    }

    /// Returns the information that the group must keep when this register is purged.
    PurgeHistory purgeHistory() {
        return new PurgeHistory(
                callers.values().stream()
                        .map(callerReplies ->
                                new PurgeHistory.Mark(callerReplies.caller, callerReplies.nextUnusedNumber()))
                        .toList(),
                Pages.decodeCounter(items.get(HiddenKeys.LAST_TOKEN)));
    }

    /// Encodes this register as a proposal.
    ///
    /// @param purgeMillis the time at which the register may be purged if it is empty
    Proposal toProposal(Ballot ballot, long version, long purgeMillis) {
        limitReplies();
        BytesWriter out = new BytesWriter(128).varint(items.size());
        items.forEach((row, item) ->
                item.writeTo(row.equals(key) ? out.u8(0) : out.u8(1).bytes(row.bytes())));
        for (CallerReplies callerReplies : callers.values()) {
            out.i64(callerReplies.caller.node().bits())
                    .varint(callerReplies.caller.start())
                    .varint(callerReplies.floor)
                    .varint(callerReplies.replies.size());
            callerReplies.replies.forEach(
                    (number, reply) -> ReplyFormat.write(reply, out.varint(number - callerReplies.floor)));
        }
        long dueMillis = isEmpty() ? purgeMillis : Item.NEVER;
        for (Item item : items.values()) {
            dueMillis = Math.min(dueMillis, item.dueAt());
        }
        Item keyItem = items.get(key);
        return new Proposal(
                ballot, version, keyItem == null ? 0 : keyItem.endsAt(), dueMillis, Value.ofOwned(out.toByteArray()));
    }
}
