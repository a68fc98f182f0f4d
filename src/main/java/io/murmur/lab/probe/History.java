package io.murmur.lab.probe;

import com.fasterxml.jackson.annotation.JsonValue;
import io.murmur.lab.linear.LinearizabilityChecker;
import io.murmur.lab.linear.Operation;
import io.murmur.lab.linear.Verdict;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Checks recorded operations for stale reads, lost writes and linearizability. Every write must have a unique value.
/// Immutable.
///
/// A value that was not written in this history counts as older than all its writes.
public final class History {

    /// Limits the linearizability search for one key to about a second.
    private static final long SEARCH_RUNS_MAX = 300_000;

    /// Whether the operations can be put in one order that respects real time.
    public enum Linearizable {
        YES,
        NO,
        UNDECIDED;

        @JsonValue
        public String jsonName() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final List<Recorded> operations;
    private final Map<String, Recorded> writesByValue = new HashMap<>();

    /// An index for the staleness check. For each item, the key is the time at which a write was acknowledged. The
    /// value is the latest send time among the writes that were acknowledged by then.
    private final Map<Item, NavigableMap<Long, Long>> latestSendByAckTime = new HashMap<>();

    public History(Collection<Recorded> operations) {
        this.operations = List.copyOf(operations);
        List<Recorded> writes = operations.stream()
                .filter(Recorded::isWrite)
                .sorted(Comparator.comparingLong(Recorded::endNanos))
                .toList();
        for (Recorded write : writes) {
            writesByValue.put(write.values().getFirst(), write);
            if (write.isAcknowledged()) {
                NavigableMap<Long, Long> times =
                        latestSendByAckTime.computeIfAbsent(write.item(), _ -> new TreeMap<>());
                long latestSendNanos =
                        times.isEmpty() ? Long.MIN_VALUE : times.lastEntry().getValue();
                times.put(write.endNanos(), Math.max(latestSendNanos, write.sentNanos()));
            }
        }
    }

    /// Returns whether an acknowledged read missed a write that was acknowledged before the read was sent.
    public boolean isStale(Recorded read) {
        return !read.isWrite() && read.isAcknowledged() && lacksWrite(read.item(), read.values(), read.sentNanos());
    }

    /// Returns whether some write that was acknowledged before `nanos` is newer than all of `values`.
    public boolean lacksWrite(Item item, List<String> values, long nanos) {
        Map.Entry<Long, Long> newest = latestSendByAckTime
                .getOrDefault(item, Collections.emptyNavigableMap())
                .lowerEntry(nanos);
        return newest != null && values.stream().allMatch(value -> finishedBefore(value, newest.getValue()));
    }

    /// Returns whether the write of `value` had finished before `nanos`. A write with an unknown outcome never
    /// finishes, because it may take effect at any later time.
    private boolean finishedBefore(String value, long nanos) {
        Recorded write = writesByValue.get(value);
        return write == null || (write.outcome() != Recorded.Outcome.UNKNOWN && write.endNanos() < nanos);
    }

    /// Returns whether a write in this history has the value.
    public boolean containsWrite(String value) {
        return writesByValue.containsKey(value);
    }

    public long staleReads() {
        return operations.stream().filter(this::isStale).count();
    }

    /// Returns the number of writes that were refused although a read returned their value.
    public long refusedButRead() {
        return operations.stream()
                .filter(operation -> !operation.isWrite())
                .flatMap(read -> read.values().stream())
                .distinct()
                .map(writesByValue::get)
                .filter(write -> write != null && write.outcome() == Recorded.Outcome.REFUSED)
                .count();
    }

    /// Checks whether the history is linearizable. The keys must not have existed before the first operation. If a
    /// read returned concurrent values, only the first is checked, because `GET` would return that value.
    public Linearizable linearizable() {
        List<Operation> history = operations.stream().map(History::toOperation).toList();
        return switch (new LinearizabilityChecker(SEARCH_RUNS_MAX).check(history)) {
            case Verdict.Linearizable _ -> Linearizable.YES;
            case Verdict.NotLinearizable _ -> Linearizable.NO;
            case Verdict.Undecided _ -> Linearizable.UNDECIDED;
        };
    }

    private static Operation toOperation(Recorded recorded) {
        Item item = recorded.item();
        List<String> read = item.protocol().isCommitProtocol() ? item.readCommand() : List.of("GET", item.key());
        List<String> command =
                recorded.isWrite() ? item.writeCommand(recorded.values().getFirst()) : read;
        Operation.Outcome outcome = switch (recorded.outcome()) {
            case ACKNOWLEDGED -> new Operation.Outcome.Answered(recorded.endNanos(), replyOf(recorded));
            case REFUSED -> new Operation.Outcome.Refused();
            case UNKNOWN -> new Operation.Outcome.Unanswered();
        };
        return Operation.single(
                "node " + recorded.node(), recorded.sentNanos(), outcome, command.toArray(String[]::new));
    }

    private static Reply replyOf(Recorded recorded) {
        List<Reply> values = recorded.values().stream()
                .map(value -> value.isEmpty() ? Replies.NULL : Reply.bulk(value))
                .toList();
        if (recorded.isWrite()) {
            return Replies.OK;
        } else if (recorded.item().protocol().isCommitProtocol()) {
            return new Reply.Array(values);
        }
        return values.isEmpty() ? Replies.NULL : values.getFirst();
    }
}
