package io.murmur.messaging.monitor;

import io.murmur.resp.Request;
import java.util.function.Consumer;

/// What this node knows about the [Feed] from one other node. It creates the notices that tell readers about missing
/// lines. Not thread-safe.
final class Source {

    /// The number of ticks without a message after which the node counts as silent.
    static final int SILENCE_TICKS = 15;

    private enum State {
        /// No message has arrived yet, and new readers wait for one.
        AWAITED,
        /// The node has joined while readers were attached, and no message has arrived yet.
        JOINED,
        CONNECTED,
        /// The readers were told that the node does not reply.
        SILENT
    }

    private final String name;
    private State state;
    private boolean hasFeed;
    private long feed;
    private long nextLine;
    private int silentTicks;

    /// @param hasJoined whether readers were attached before the node became a member
    Source(String name, boolean hasJoined) {
        this.name = name;
        this.state = hasJoined ? State.JOINED : State.AWAITED;
    }

    /// Records a message, and reports what is missing before it. Returns false if the message is outdated.
    boolean accept(MonitorMessage.Lines lines, Consumer<Request> notices) {
        boolean isSameFeed = hasFeed && feed == lines.feed();
        if (isSameFeed && lines.first() < nextLine) {
            return false;
        }
        if (state != State.AWAITED && (state != State.CONNECTED || !isSameFeed)) {
            notices.accept(notice("connected"));
        }
        if (isSameFeed && lines.first() > nextLine) {
            notices.accept(Request.of(Monitors.NOTICE, name, "lost", Long.toString(lines.first() - nextLine)));
        }
        state = State.CONNECTED;
        hasFeed = true;
        feed = lines.feed();
        nextLine = lines.first() + lines.count();
        silentTicks = 0;
        return true;
    }

    void tick(Consumer<Request> notices) {
        if (state != State.SILENT && ++silentTicks >= SILENCE_TICKS) {
            state = State.SILENT;
            reportIfSilent(notices);
        }
    }

    void reportIfSilent(Consumer<Request> notices) {
        if (state == State.SILENT) {
            notices.accept(notice("silent"));
        }
    }

    boolean isAwaited() {
        return state == State.AWAITED;
    }

    Request notice(String event) {
        return Request.of(Monitors.NOTICE, name, event);
    }
}
