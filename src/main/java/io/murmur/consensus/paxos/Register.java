package io.murmur.consensus.paxos;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.Caller;
import io.murmur.consensus.group.GroupMessage;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Pages;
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

/// The value of a register while a proposer works on it: a private keyspace with the client's key, its pages and its
/// hidden rows, and the replies that callers may ask for again. Mutable.
final class Register {

    /// The limit for all rows of a register together.
    static final long BYTES_MAX = 2 << 20;

    /// The limit for an error that ends a sequenced operation, which may be the error that the register is full.
    static final long SETTLED_BYTES_MAX = BYTES_MAX + (256 << 10);

    /// The limit for all stored replies together, so that a register always fits into a message.
    private static final long REPLY_BYTES_MAX = 4 << 20;

    private final Key key;
    private final Map<Key, Item> items = new TreeMap<>();
    private final Map<NodeId, OfCaller> processes = new TreeMap<>();
    private long bytes;
    private boolean isChanged;

    /// The last process of a node that has changed the register.
    private static final class OfCaller {
        private final Caller caller;
        private final NavigableMap<Long, Reply> replies = new TreeMap<>();

        /// The caller waits for no reply below this number.
        private long floor;

        private OfCaller(Caller caller, long floor) {
            this.caller = caller;
            this.floor = floor;
        }

        private void forgetBelow(long number) {
            floor = Math.max(floor, number);
            replies.headMap(floor).clear();
        }

        /// No command from this number on has taken effect.
        private long end() {
            return replies.isEmpty() ? floor : replies.lastKey() + 1;
        }

        private long replyBytes() {
            long sum = 0;
            for (Reply reply : replies.values()) {
                sum += Replies.weightOf(reply);
            }
            return sum;
        }
    }

    Register(Key key, Proposal base) {
        this.key = key;
        if (base.exists()) {
            BytesReader in = new BytesReader(base.state().bytes());
            for (int left = in.count(in.remaining()); left > 0; left--) {
                put(in.u8() == 0 ? key : Key.ofOwned(in.bytes()), Item.readFrom(in));
            }
            while (!in.isAtEnd()) {
                OfCaller one = new OfCaller(new Caller(new NodeId(in.i64()), in.varint()), in.varint());
                for (int left = in.count(in.remaining()); left > 0; left--) {
                    one.replies.put(one.floor + in.varint(), ReplyFormat.read(in));
                }
                processes.put(one.caller.node(), one);
            }
        }
        isChanged = false;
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

    /// @param item null to remove the row
    void put(Key row, @Nullable Item item) {
        bytes += weightOf(row, item) - weightOf(row, item == null ? items.remove(row) : items.put(row, item));
        isChanged = true;
    }

    /// Whether these changes leave the register within its limit, or at least do not enlarge it.
    boolean hasRoomFor(Map<Key, @Nullable Item> changes) {
        long more = 0;
        for (var change : changes.entrySet()) {
            more += weightOf(change.getKey(), change.getValue())
                    - weightOf(change.getKey(), items.get(change.getKey()));
        }
        return more <= 0 || bytes + more <= BYTES_MAX;
    }

    private static long weightOf(Key row, @Nullable Item item) {
        return item == null ? 0 : row.length() + item.weight();
    }

    /// The rows that have expired, or have a field that has.
    List<Key> endedBy(long wallMillis) {
        List<Key> ended = new ArrayList<>();
        items.forEach((row, item) -> {
            if (item.dueAt() <= wallMillis) {
                ended.add(row);
            }
        });
        return ended;
    }

    /// Whether only counters are left, so that the register may be purged.
    boolean isEmpty() {
        return items.keySet().stream()
                .allMatch(row -> row.equals(HiddenKeys.LAST_TOKEN) || row.equals(HiddenKeys.LAST_PAGE));
    }

    /// The reply to a command that has taken effect; null if none is known.
    @Nullable
    Reply replyTo(GroupMessage.Name name) {
        OfCaller one = processes.get(name.caller().node());
        return one != null && one.caller.equals(name.caller()) ? one.replies.get(name.number()) : null;
    }

    /// Which commands of a node must not run any more; null if the node has not written.
    Forgotten.@Nullable Mark markOf(NodeId node) {
        OfCaller one = processes.get(node);
        return one == null ? null : new Forgotten.Mark(one.caller, one.floor);
    }

    /// Keeps the commands from running for which the caller of this one no longer waits.
    void raiseFloor(GroupMessage.Submit submit) {
        Caller caller = submit.name().caller();
        OfCaller one = processes.get(caller.node());
        if (one == null || !one.caller.equals(caller)) {
            one = new OfCaller(caller, 0);
            processes.put(caller.node(), one);
        }
        one.forgetBelow(submit.floor());
        isChanged = true;
    }

    /// Keeps the reply to a command that [#markOf] does not cover.
    void remember(GroupMessage.Submit submit, Reply reply) {
        raiseFloor(submit);
        OfCaller one =
                Objects.requireNonNull(processes.get(submit.name().caller().node()));
        one.replies.put(submit.name().number(), reply);
    }

    /// Drops the largest replies if there are too many. A caller that asks for one of them again gets no answer.
    private void limitReplies() {
        while (processes.values().stream().mapToLong(OfCaller::replyBytes).sum() > REPLY_BYTES_MAX) {
            OfCaller largest = Collections.max(processes.values(), Comparator.comparingLong(OfCaller::replyBytes));
            largest.forgetBelow(largest.end());
        }
    }

    /// What the group has to keep when the register is purged.
    Forgotten remains() {
        return new Forgotten(
                processes.values().stream()
                        .map(one -> new Forgotten.Mark(one.caller, one.end()))
                        .toList(),
                Pages.numberIn(items.get(HiddenKeys.LAST_TOKEN)));
    }

    /// @param purgeMillis when the register may be purged if it is empty
    Proposal propose(Ballot ballot, long version, long purgeMillis) {
        limitReplies();
        BytesWriter out = new BytesWriter(128).varint(items.size());
        items.forEach((row, item) ->
                item.writeTo(row.equals(key) ? out.u8(0) : out.u8(1).bytes(row.bytes())));
        for (OfCaller one : processes.values()) {
            out.i64(one.caller.node().bits())
                    .varint(one.caller.start())
                    .varint(one.floor)
                    .varint(one.replies.size());
            one.replies.forEach((number, reply) -> ReplyFormat.write(reply, out.varint(number - one.floor)));
        }
        long due = isEmpty() ? purgeMillis : Item.NEVER;
        for (Item item : items.values()) {
            due = Math.min(due, item.dueAt());
        }
        Item own = items.get(key);
        return new Proposal(ballot, version, own == null ? 0 : own.endsAt(), due, Value.ofOwned(out.toByteArray()));
    }
}
