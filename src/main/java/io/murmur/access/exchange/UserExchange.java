package io.murmur.access.exchange;

import io.murmur.access.rules.UserTable;
import io.murmur.bytes.XxHash64;
import io.murmur.machine.Machine;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// The state machine that synchronizes the users of this node with those of other nodes. Not thread-safe.
///
/// An exchange starts with a [UserMessage.Compare], which carries a hash of the sender's users:
///
/// - If the hashes are equal, the receiver replies with an empty table.
/// - Otherwise the receiver replies with its whole table. The sender merges that table, and sends back any changes
///   that the receiver lacks.
///
/// Merging tolerates lost, late and duplicated messages, so an exchange keeps no state. The machine does not store
/// the users either: each input contains them.
///
/// A change of this node is sent to all members, followed by a comparison. The replies show which members have stored
/// it. The change is [UserNotice.Settled] once a majority has it, or all reachable members, or after a timeout.
public final class UserExchange implements Machine<UserInput, Void> {

    /// The longest time for which a change waits for members that seem reachable.
    public static final Duration MAJORITY_TIMEOUT = Duration.ofSeconds(3);

    private final Supplier<List<NodeId>> members;
    private final Predicate<NodeId> isReachable;
    private final List<PendingChange> pendingChanges = new ArrayList<>();
    private final RandomGenerator random;
    private final Safeguards safeguards;
    /// The members that have not replied since [UserInput.Opening].
    private final TreeSet<NodeId> awaitedMembers = new TreeSet<>();

    private long correlation;

    /// @param members supplies the current other members of the cluster
    /// @param safeguards the enabled safety rules. Only tests disable any
    public UserExchange(
            Supplier<List<NodeId>> members,
            Predicate<NodeId> isReachable,
            RandomGenerator random,
            Safeguards safeguards) {
        this.isReachable = isReachable;
        this.members = members;
        this.random = random;
        this.safeguards = safeguards;
        this.correlation = random.nextLong();
    }

    /// Returns a hash that is equal for equal tables.
    static long hashOf(UserTable users) {
        byte[] encoded = users.encoded();
        return XxHash64.hash(encoded, 0, encoded.length, 0);
    }

    @Override
    public void on(UserInput input, Now now, Outputs<Void> out) {
        List<NodeId> otherMembers = members.get();
        awaitedMembers.retainAll(otherMembers);
        switch (input) {
            case UserInput.Ticked(var users) -> {
                // During startup, repeat the request to the members that have not replied. Afterwards, compare with
                // one random member.
                if (!awaitedMembers.isEmpty()) {
                    compare(awaitedMembers, users, out);
                } else if (!otherMembers.isEmpty()) {
                    compare(List.of(otherMembers.get(random.nextInt(otherMembers.size()))), users, out);
                }
                if (!pendingChanges.isEmpty()) {
                    // A member that stores the newest change also stores the earlier ones.
                    announce(pendingChanges.getLast().lackingAmong(otherMembers), users, out);
                }
            }
            case UserInput.Opening(var users, var reachable) -> {
                awaitedMembers.addAll(reachable);
                compare(reachable, users, out);
                publishIfAllReplied(out);
            }
            case UserInput.Changed(var id, var users) -> {
                announce(otherMembers, users, out);
                pendingChanges.add(new PendingChange(id, users, correlation, now.nanos()));
            }
            case UserInput.Received(var from, UserMessage.Compare compare, var users) ->
                out.send(from, replyTo(compare, users));
            case UserInput.Received(var from, UserMessage.Table received, var users) ->
                onTableReceived(from, received, users, out);
        }
        settleChanges(otherMembers, now, out);
    }

    /// Sends the whole table, so that a receiver sends back the changes that this node lacks. Then asks whether it has
    /// arrived.
    private void announce(List<NodeId> recipients, UserTable users, Outputs<Void> out) {
        correlation++;
        UserMessage table = UserMessage.Table.of(correlation, true, users);
        recipients.forEach(member -> out.send(member, table));
        compare(recipients, users, out);
    }

    private void settleChanges(List<NodeId> otherMembers, Now now, Outputs<Void> out) {
        for (PendingChange change : List.copyOf(pendingChanges)) {
            boolean isOnMajority = change.isOnMajority(otherMembers);
            if (isOnMajority
                    || change.lackingAmong(otherMembers).stream().noneMatch(isReachable)
                    || change.isOverdue(now.nanos())
                    || !safeguards.has(Safeguard.USER_CHANGE_AWAITS_MAJORITY)) {
                pendingChanges.remove(change);
                out.publish(new UserNotice.Settled(change.id(), isOnMajority));
            }
        }
    }

    private void compare(Iterable<NodeId> recipients, UserTable users, Outputs<Void> out) {
        correlation++;
        long hash = hashOf(users);
        recipients.forEach(member -> out.send(member, new UserMessage.Compare(correlation, hash)));
    }

    private static UserMessage replyTo(UserMessage.Compare compare, UserTable users) {
        boolean differs = compare.hash() != hashOf(users);
        return UserMessage.Table.of(compare.correlation(), differs, differs ? users : UserTable.EMPTY);
    }

    private void onTableReceived(NodeId from, UserMessage.Table received, UserTable users, Outputs<Void> out) {
        UserTable merged = merge(users, received.users());
        if (!merged.equals(users)) {
            out.publish(new UserNotice.Learnt(merged));
        }
        if (received.isAll() && !merged.equals(received.users())) {
            // False: this reply has only the missing changes, so the exchange ends with it.
            out.send(from, UserMessage.Table.of(received.correlation(), false, merged.missingFrom(received.users())));
        }
        pendingChanges.forEach(change -> change.onReceived(from, received, correlation));
        if (awaitedMembers.remove(from)) {
            publishIfAllReplied(out);
        }
    }

    private void publishIfAllReplied(Outputs<Void> out) {
        if (awaitedMembers.isEmpty()) {
            out.publish(new UserNotice.Compared());
        }
    }

    /// Merges two tables. If a test disables the safeguard, the received table replaces the local one.
    private UserTable merge(UserTable users, UserTable received) {
        return safeguards.has(Safeguard.MERGE_USERS) ? users.merge(received) : received;
    }
}
