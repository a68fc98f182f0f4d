package io.murmur.client.internal.routing;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Assigns an [Identity] (an operation id) to each write, so that the cluster can recognize retries.
///
/// A *sequenced* id is used for many writes, each with a higher number. The server keeps one row for each such id.
/// The client therefore reuses these ids, and needs only as many as it has writes in flight. It reuses an id only
/// after the previous write with that id has definitely ended.
final class Identities {

    private static final int COUNTER_BITS = 20;
    private static final Set<String> EXPIRY_OPTIONS = Set.of("EX", "PX");

    private final long clientId;
    private final String prefix;
    private final Deque<String> reusableIds = new ArrayDeque<>();
    private long idCounter;
    private long lastSequenceNumber;
    private long lastLeaderlessTimestamp;

    Identities(RandomGenerator random) {
        this.clientId = random.nextLong();
        this.prefix = Long.toUnsignedString(clientId, Character.MAX_RADIX)
                + Integer.toString(random.nextInt(1 << 30), Character.MAX_RADIX) + ".";
    }

    /// Returns the identity for a write, or [Identity#NONE] if it cannot have one.
    Identity assign(Request request, Topology topology, long wallMillis) {
        List<byte[]> keys = request.keys();
        if (keys.isEmpty() || (!request.isTransaction() && request.command().mayBlock())) {
            return Identity.NONE;
        }
        Topology.Namespace namespace = topology.namespaceOf(keys.get(0));
        boolean hasIndependentKeys = keys.size() > 1
                && (namespace.isPaxos()
                        || keys.stream()
                                .anyMatch(
                                        key -> !topology.namespaceOf(key).name().equals(namespace.name())));
        if (hasIndependentKeys) {
            return Identity.NONE;
        } else if (namespace.isLeaderless()) {
            return !request.isTransaction() && takesOperationId(request.command())
                    ? newLeaderlessIdentity(wallMillis)
                    : Identity.NONE;
        } else if (topology.hasSequencedOnce()) {
            return new Identity(
                    Identity.Kind.SEQUENCED,
                    reusableIds.isEmpty() ? nextId() : reusableIds.pop(),
                    ++lastSequenceNumber);
        }
        return request.isTransaction() ? Identity.NONE : new Identity(Identity.Kind.ONCE, nextId(), 0);
    }

    private String nextId() {
        return prefix + Long.toString(idCounter++, Character.MAX_RADIX);
    }

    /// Returns whether the client can add an operation id to this leaderless write. A plain `SET` qualifies,
    /// because it is sent as `KV.SET`. A command that already has an id does not, because the application then
    /// manages the retries.
    private static boolean takesOperationId(Command command) {
        List<byte[]> words = command.words();
        return !command.isFenced()
                && switch (command.name()) {
                    case "SET" ->
                        words.size() == 3
                                || (words.size() == 5 && EXPIRY_OPTIONS.contains(Command.toUpperCase(words.get(3))));
                    case "KV.SET" -> words.size() >= 3 && lacksId(words.subList(3, words.size()));
                    case "KV.DEL" -> lacksId(words.subList(2, words.size()));
                    default -> false;
                };
    }

    private static boolean lacksId(List<byte[]> options) {
        return options.stream().noneMatch(option -> Command.toUpperCase(option).equals("ID"));
    }

    private Identity newLeaderlessIdentity(long wallMillis) {
        // The id combines the time with a counter, and keeps increasing even if the clock is set back.
        lastLeaderlessTimestamp = Math.max(lastLeaderlessTimestamp + 1, wallMillis << COUNTER_BITS);
        return new Identity(
                Identity.Kind.LEADERLESS,
                HexFormat.of().toHexDigits(clientId) + HexFormat.of().toHexDigits(lastLeaderlessTimestamp),
                0);
    }

    /// Makes a sequenced id available for reuse. Must be called only when no attempt of its write can still take
    /// effect.
    void release(Identity identity) {
        if (identity.kind() == Identity.Kind.SEQUENCED) {
            reusableIds.push(identity.id());
        }
    }
}
