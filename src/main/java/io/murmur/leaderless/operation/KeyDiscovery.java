package io.murmur.leaderless.operation;

import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.quorum.Quorum;
import io.murmur.leaderless.operation.quorum.Target;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Poll;
import io.murmur.machine.dialogue.RetryPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Collects the keys that a script uses without declaring them. An execution that uses such keys is a *trial*: it
/// has no effect, and only reports the keys ([ReplicaReply.NeedsKeys]). The [ExecuteMachine] reads them from a
/// quorum, and runs the script again.
///
/// This would never end if the key names came from a clock, a random number or a busy counter. So after the second
/// trial, this class also asks a quorum which events of the partition it has. A replica that has all these events
/// may let the script use any key.
final class KeyDiscovery {

    private static final int POLL_PHASE = 1;
    private static final int TRIALS_MAX = 16;
    private static final int KEYS_MAX = 30_000;
    private static final RetryPolicy RETRIES = new RetryPolicy(200, 1_000, Integer.MAX_VALUE);

    private final Target target;
    private final @Nullable Quorum read;
    private final VersionVector seen;
    private final List<Key> found = new ArrayList<>(0);
    private final PartitionClock events = new PartitionClock();
    private @Nullable Poll poll;
    private int trials;

    /// @param read null if the local replica is enough
    /// @param seen the events of the partition that the session has seen
    KeyDiscovery(Target target, @Nullable Quorum read, VersionVector seen) {
        this.target = target;
        this.read = read;
        this.seen = seen;
    }

    /// Adds the keys of a trial, and returns whether another run may follow.
    boolean add(List<Key> keys, Now now, Outputs<Outcome> out) {
        found.addAll(keys);
        if (++trials == 2 && read != null) {
            for (int i = 0; i < seen.size(); i++) {
                events.addRange(seen.actorAt(i), 1, seen.counterAt(i));
            }
            poll = new Poll(read.target().voters(), read.size(), RETRIES);
            poll.agree(target.self());
            send(poll, now, out);
        }
        return trials < TRIALS_MAX && found.size() <= KEYS_MAX;
    }

    private void send(Poll open, Now now, Outputs<Outcome> out) {
        if (open.status() == Poll.Status.OPEN) {
            open.sendWithTimeout(new ReplicaRequest.ReadClock(target.routing(POLL_PHASE)), now, out);
        }
    }

    /// Handles a reply to the poll, and returns false for any other. Once the poll has a quorum, the required events
    /// stay the same, so that the local replica can catch up with them.
    boolean onReply(NodeId from, ReplicaReply reply) {
        if (poll == null || !target.belongsToPhase(reply.correlation(), POLL_PHASE)) {
            return false;
        } else if (!(reply instanceof ReplicaReply.ClockHeld(_, var clock))) {
            poll.decline(from);
        } else if (!poll.hasQuorum() && poll.agree(from)) {
            events.addAll(clock);
        }
        return true;
    }

    void tick(Now now, Outputs<Outcome> out) {
        if (poll != null && poll.tick(now)) {
            send(poll, now, out);
        }
    }

    boolean isPolling() {
        return poll != null && poll.status() == Poll.Status.OPEN;
    }

    /// Returns the declared keys, followed by the undeclared ones.
    List<Key> withFound(List<Key> declared) {
        return found.isEmpty()
                ? declared
                : Stream.concat(declared.stream(), found.stream()).toList();
    }

    /// Adds the undeclared keys to the request of a program. Also adds the quorum's events, once they are known.
    ReplicaRequest addTo(ReplicaRequest request) {
        boolean knowsEvents = read == null || (poll != null && poll.hasQuorum());
        return request instanceof ReplicaRequest.Execute run && (knowsEvents || trials > 0)
                ? run.with(withFound(run.keys()), knowsEvents ? events : null)
                : request;
    }
}
