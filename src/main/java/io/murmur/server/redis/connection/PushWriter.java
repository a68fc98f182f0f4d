package io.murmur.server.redis.connection;

import io.murmur.pubsub.Mailbox;
import io.murmur.pubsub.Subscriber;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.RespVersion;
import io.murmur.server.redis.session.Session;
import io.murmur.tracking.Invalidations;
import java.util.ArrayDeque;

/// Writes the pushes of a subscriber between the replies of its connection. Runs on the event loop only.
///
/// A reply follows the pushes that were there when it was ready. The exception is a command that may cause pushes
/// itself: as in Redis, its reply comes before all pushes that arrive after the command began.
///
/// Pushes are copied only while the socket takes them: in the mailbox all subscribers share one copy.
///
/// Invalidations wait for no reply, since a slow command must not keep a cache stale.
final class PushWriter {

    private static final Reply INVALIDATE = Reply.bulk("invalidate");
    private static final Reply REDIRECT_BROKEN = Reply.bulk("tracking-redir-broken");
    private static final Reply MESSAGE = Reply.bulk("message");
    private static final Reply CHANNEL = Reply.bulk("__redis__:invalidate");

    /// Written at a time, so that other connections have their turn.
    private static final int PORTION_BYTES = 32 << 10;
    private static final byte[] PUSH_OF_TWO = {'>', '2', '\r', '\n'};

    private static final long NO_REPLY = -1;

    private final Session session;
    private final ReplyWriter writer;
    /// That of the last reply. The session may have another one already, by a `HELLO` or `RESET` whose reply waits.
    private RespVersion protocol = RespVersion.RESP2;
    /// The position in the mailbox at which the next reply is due.
    private long replyAt = NO_REPLY;

    /// The unanswered commands that later pushes wait for, in order.
    private final ArrayDeque<Hold> holds = new ArrayDeque<>(1);

    /// @param position in the mailbox when the command began
    private record Hold(PendingCommand command, long position) {}

    PushWriter(Session session, ReplyWriter writer) {
        this.session = session;
        this.writer = writer;
    }

    /// A command is about to run.
    void begin(PendingCommand command) {
        Subscriber subscriber = session.subscriber();
        if (subscriber != null && command.mayCausePushes()) {
            holds.add(new Hold(command, subscriber.mailbox().end()));
        }
    }

    /// Writes a portion of the pushes that come before the next reply.
    void write() {
        Subscriber subscriber = session.subscriber();
        if (subscriber != null && isDue(subscriber.mailbox())) {
            Mailbox mailbox = subscriber.mailbox();
            Invalidations waiting = session.invalidations();
            long until = waiting == null || waiting.isEmpty() ? limitOf(mailbox) : mailbox.written() + 1;
            mailbox.writeTo(writer.sink(), protocol, until, PORTION_BYTES);
        }
        writeInvalidations();
    }

    /// Writes the waiting invalidations, as far as the client reads them.
    void writeInvalidations() {
        Invalidations waiting = session.invalidations();
        if (waiting == null) {
            return;
        }
        Subscriber subscriber = session.subscriber();
        while (!waiting.isEmpty()
                && writer.hasRoom()
                && (subscriber == null || !subscriber.mailbox().isInPush())) {
            switch (waiting.take()) {
                case Invalidations.Message.Keys(var names) ->
                    invalidate(new Reply.Listing(
                            names.stream().map(name -> Reply.bulk(name.bytes())).toList()));
                case Invalidations.Message.Everything() -> invalidate(Replies.NULL);
                case Invalidations.Message.RedirectBroken(var id) -> push(REDIRECT_BROKEN, Reply.number(id));
            }
        }
    }

    /// As in Redis, a RESP2 connection gets invalidations only while it is a subscriber.
    private void invalidate(Reply keys) {
        if (protocol == RespVersion.RESP2 && session.isSubscribed()) {
            writer.write(Reply.listing(MESSAGE, CHANNEL, keys), protocol);
        } else {
            push(INVALIDATE, keys);
        }
    }

    private void push(Reply kind, Reply content) {
        if (protocol == RespVersion.RESP3) {
            writer.sink().put(PUSH_OF_TWO, 0, PUSH_OF_TWO.length);
            writer.write(kind, protocol);
            writer.write(content, protocol);
        }
    }

    private boolean isDue(Mailbox mailbox) {
        return mailbox.written() < limitOf(mailbox) && writer.unsentBytes() == 0;
    }

    private long limitOf(Mailbox mailbox) {
        if (replyAt != NO_REPLY) {
            return replyAt;
        }
        return holds.isEmpty() ? mailbox.end() : holds.getFirst().position();
    }

    /// Whether the next reply, which is ready, may be written now.
    boolean admitsReply() {
        Subscriber subscriber = session.subscriber();
        if (subscriber == null) {
            return true;
        }
        replyAt = limitOf(subscriber.mailbox());
        return subscriber.mailbox().written() >= replyAt;
    }

    void replied(PendingCommand command) {
        if (!holds.isEmpty() && holds.getFirst().command() == command) {
            holds.removeFirst();
        }
        protocol = command.protocol();
        replyAt = NO_REPLY;
    }

    /// Asks for another turn if pushes wait: at once if the socket has room, or else when it has.
    void proceed() {
        Subscriber subscriber = session.subscriber();
        if (subscriber == null) {
            return;
        }
        if (isDue(subscriber.mailbox())) {
            subscriber.wake();
        } else {
            writer.watch();
        }
    }

    /// The socket has taken what it had no room for.
    void sent() {
        Subscriber subscriber = session.subscriber();
        if (subscriber != null) {
            subscriber.wake();
        }
    }

    /// The number of pushes that wait.
    long waiting() {
        Subscriber subscriber = session.subscriber();
        return subscriber == null
                ? 0
                : subscriber.mailbox().end() - subscriber.mailbox().written();
    }

    long waitingBytes() {
        Subscriber subscriber = session.subscriber();
        return subscriber == null ? 0 : subscriber.mailbox().bytes();
    }

    void close() {
        holds.clear();
        Subscriber subscriber = session.subscriber();
        if (subscriber != null) {
            subscriber.close();
        }
    }
}
