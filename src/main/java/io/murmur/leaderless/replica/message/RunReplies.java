package io.murmur.leaderless.replica.message;

import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;

/// Collects a replica's replies to the [RunRequest]s of one batch, so that each run gets them in one message. Mutable.
///
/// A coordinator on the same node gets all replies in that message. A coordinator on another node gets only the
/// plain acknowledgements in it, up to the size of its run. Its other replies are rare, and are sent separately.
public final class RunReplies {

    private record OpenRun(NodeId from, RunRequest request, long arrivedNanos, List<ReplicaReply> replies) {}

    /// Receives the replies to one run.
    @FunctionalInterface
    public interface Sender {
        void send(NodeId to, ReplicaReply.OfRun replies, long arrivedNanos);
    }

    private final NodeId self;
    private final List<OpenRun> runs = new ArrayList<>();

    // The request of the previous reply. Replies mostly have the order of their requests, so a search starts here.
    private int lastRun;
    private int lastIndex;

    public RunReplies(NodeId self) {
        this.self = self;
    }

    /// Starts a batch.
    public void clear() {
        runs.clear();
        lastRun = 0;
        lastIndex = 0;
    }

    /// Adds a run whose requests are part of the batch.
    public void expect(NodeId from, RunRequest request, long arrivedNanos) {
        runs.add(new OpenRun(from, request, arrivedNanos, new ArrayList<>(request.size())));
    }

    /// Keeps a reply for [#flush], or returns false if it must be sent by itself.
    public boolean add(NodeId to, ReplicaReply reply) {
        if (!to.equals(self) && !reply.isPlainAcknowledgement()) {
            return false;
        }
        long correlation = reply.correlation();
        for (int tried = 0; tried <= runs.size() && !runs.isEmpty(); tried++) {
            int number = (lastRun + tried) % runs.size();
            OpenRun run = runs.get(number);
            int size = run.from().equals(to) && hasRoom(run) ? run.request().size() : 0;
            for (int index = tried == 0 ? lastIndex : 0; index < size; index++) {
                if (run.request().routingAt(index).correlation() == correlation) {
                    lastRun = number;
                    lastIndex = index;
                    return run.replies().add(reply);
                }
            }
        }
        return false;
    }

    /// A late request is sent again by itself, with the same correlation id, so one batch can answer it twice.
    private boolean hasRoom(OpenRun run) {
        return run.from().equals(self) || run.replies().size() < run.request().size();
    }

    /// Sends the replies that were added since the last call.
    public void flush(Sender sender) {
        for (OpenRun run : runs) {
            if (!run.replies().isEmpty()) {
                sender.send(run.from(), new ReplicaReply.OfRun(run.replies()), run.arrivedNanos());
                run.replies().clear();
            }
        }
    }
}
