package io.murmur.machine.dialogue;

import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import java.util.List;
import java.util.function.Predicate;

/// One question to several nodes, each of which counts once. Mutable, owned by one dialogue.
///
/// Open -> Enough: as many have agreed as are needed. Open -> Impossible: too few are left that have not
/// declined, or the question was asked as often as it may be. Impossible -> Enough: late answers count.
public final class Poll {

    /// What a poll has come to.
    public enum Status {
        OPEN,
        ENOUGH,
        IMPOSSIBLE
    }

    private final int needed;
    private final Patience patience;
    private final Tally agreed;
    private final Tally declined;
    private final List<NodeId> nodes;
    private int timesAsked;
    private long waitsUntilNanos;
    private boolean isLate;

    /// A question that was not asked yet.
    ///
    /// @param nodes who is asked
    /// @param needed how many of them have to agree
    public Poll(List<NodeId> nodes, int needed, Patience patience) {
        this(Voters.of(nodes), needed, patience);
    }

    /// The same for nodes that may be two lists.
    public Poll(Voters voters, int needed, Patience patience) {
        this.nodes = voters.nodes();
        this.needed = needed;
        this.patience = patience;
        this.agreed = new Tally(voters);
        this.declined = new Tally(voters);
    }

    /// Asks all that have not agreed: who has declined may have changed its mind.
    public void ask(Message question, int waitsMillis, Now now, Outputs<?> out) {
        timesAsked++;
        waitsUntilNanos = now.nanosAfterMillis(patience.millisAfter(timesAsked));
        for (NodeId node : nodes) {
            if (!agreed.has(node)) {
                out.send(node, question, waitsMillis);
            }
        }
    }

    /// The same for a question that is answered however late it arrives.
    public void ask(Message question, Now now, Outputs<?> out) {
        ask(question, Outputs.NO_DEADLINE, now, out);
    }

    /// The same for a question that need not be answered once it is asked again.
    public void askWithinPatience(Message question, Now now, Outputs<?> out) {
        ask(question, (int) Math.min(Integer.MAX_VALUE, patience.millisAfter(timesAsked + 1)), now, out);
    }

    /// Waits for one interval without asking. That does not count towards [Patience#asksMax].
    public void pass(Now now) {
        waitsUntilNanos = now.nanosAfterMillis(patience.millisAfter(1));
    }

    /// Time has passed.
    ///
    /// @return whether to [#ask] again
    public boolean tick(Now now) {
        if (!now.hasReached(waitsUntilNanos)) {
            return false;
        }
        isLate = timesAsked >= patience.asksMax();
        return status() == Status.OPEN;
    }

    /// A node has answered as it was hoped. Strangers do not count.
    ///
    /// @return whether it had not done so before
    public boolean agree(NodeId node) {
        declined.remove(node);
        return agreed.add(node);
    }

    /// A node has answered otherwise; what it has agreed to before still counts.
    public void decline(NodeId node) {
        if (!agreed.has(node)) {
            declined.add(node);
        }
    }

    /// Whether `node` is among those that are asked.
    public boolean includes(NodeId node) {
        return nodes.contains(node);
    }

    /// Whether there is nothing more to wait for: all have answered, or the time for it is over.
    public boolean isOver() {
        return isLate || agreed.count() + declined.count() == nodes.size();
    }

    /// Whether all have agreed.
    public boolean isUnanimous() {
        return agreed.count() == nodes.size();
    }

    /// Whether `node` has agreed.
    public boolean hasAgreed(NodeId node) {
        return agreed.has(node);
    }

    /// How many have agreed.
    public int agreed() {
        return agreed.quorum();
    }

    /// Whether as many have agreed as are needed.
    public boolean isEnough() {
        return agreed.quorum() >= needed;
    }

    /// Whether as many have agreed as are needed, or may: those that can be reached.
    public boolean canBeEnough(Predicate<NodeId> isReachable) {
        return agreed.canReach(needed, isReachable);
    }

    public Status status() {
        if (isEnough()) {
            return Status.ENOUGH;
        }
        return isOver() || declined.quorumOfOthers() < needed ? Status.IMPOSSIBLE : Status.OPEN;
    }
}
