package io.murmur.server.redis.connection;

import io.murmur.messaging.monitor.MonitorReader;
import io.murmur.messaging.pubsub.Mailbox;
import io.murmur.messaging.pubsub.Subscriber;
import io.murmur.messaging.tracking.Invalidations;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.RespVersion;
import io.murmur.server.redis.session.Session;
import java.util.ArrayDeque;

/// Writes pushes between the replies of a connection. A push is data that the client did not request: a published
/// message, the invalidation of a cached key, or a line of `MONITOR`. Used only on the connection's event loop.
///
/// The order follows these rules:
///
/// - A reply is written after the messages that were in the subscriber's mailbox when the reply became ready.
/// - A command that may itself cause messages is an exception. As in Redis, its reply is written before all messages
///   that arrive after the command started.
/// - Invalidations never wait for a reply, because a slow command must not keep a cache stale.
///
/// Messages are copied to the socket only as fast as it accepts them. While they stay in the mailbox, all subscribers
/// share one copy.
final class PushWriter {

    private static final Reply INVALIDATE = Reply.bulk("invalidate");
    private static final Reply REDIRECT_BROKEN = Reply.bulk("tracking-redir-broken");
    private static final Reply MESSAGE = Reply.bulk("message");
    private static final Reply CHANNEL = Reply.bulk("__redis__:invalidate");

    /// The number of bytes that are written in one turn, so that other connections get their turn too.
    private static final int BYTES_PER_TURN = 32 << 10;
    private static final byte[] TWO_ELEMENT_PUSH_HEADER = {'>', '2', '\r', '\n'};

    private static final long NO_REPLY = -1;

    private final Session session;
    private final ReplyWriter writer;
    /// The protocol version of the last reply written. The session may already have another version, set by a `HELLO`
    /// or `RESET` whose reply is still unwritten.
    private RespVersion protocol = RespVersion.RESP2;
    /// The mailbox position at which the next reply must be written; [#NO_REPLY] if no reply is ready.
    private long replyPosition = NO_REPLY;

    /// The pending commands whose replies must come before later messages, oldest first.
    private final ArrayDeque<Hold> holds = new ArrayDeque<>(1);

    /// A command that holds back messages until its reply is written.
    ///
    /// @param position the end of the mailbox when the command started
    private record Hold(PendingCommand command, long position) {}

    PushWriter(Session session, ReplyWriter writer) {
        this.session = session;
        this.writer = writer;
    }

    /// Holds back later messages if the command may cause messages itself. Called before the command runs.
    void beforeCommand(PendingCommand command) {
        Subscriber subscriber = session.subscriber();
        if (subscriber != null && command.mayCausePushes()) {
            holds.add(new Hold(command, subscriber.mailbox().writtenAfterReady()));
        }
    }

    /// Writes one portion of the pushes that belong before the next reply.
    void write() {
        Subscriber subscriber = session.subscriber();
        if (subscriber != null && hasWritableMessages(subscriber.mailbox())) {
            Mailbox mailbox = subscriber.mailbox();
            Invalidations waiting = session.invalidations();
            // If invalidations are waiting, finish at most one message, so that they can be written next.
            long writeLimit = waiting == null || waiting.isEmpty() ? limitOf(mailbox) : mailbox.written() + 1;
            mailbox.writeTo(writer.sink(), protocol, writeLimit, BYTES_PER_TURN);
        }
        writeInvalidations();
    }

    /// Writes the pending invalidations, as long as the client keeps up with reading.
    void writeInvalidations() {
        Invalidations waiting = session.invalidations();
        if (waiting == null) {
            return;
        }
        Subscriber subscriber = session.subscriber();
        // `hasPartialPush` means that a message is only partly written. Nothing may be inserted into it.
        while (!waiting.isEmpty()
                && writer.mayWrite()
                && (subscriber == null || !subscriber.mailbox().hasPartialPush())) {
            switch (waiting.take()) {
                case Invalidations.Message.Keys(var names) ->
                    writeInvalidation(new Reply.Array(
                            names.stream().map(name -> Reply.bulk(name.bytes())).toList()));
                case Invalidations.Message.Everything() -> writeInvalidation(Replies.NULL);
                case Invalidations.Message.RedirectBroken(var id) -> writePush(REDIRECT_BROKEN, Reply.number(id));
            }
        }
    }

    /// Writes one portion of the lines of `MONITOR`, if the client keeps up with reading.
    void writeMonitorLines(MonitorReader monitor) {
        Subscriber subscriber = session.subscriber();
        if (writer.isClientKeepingUp()
                && (subscriber == null || !subscriber.mailbox().hasPartialPush())) {
            monitor.take(BYTES_PER_TURN).forEach(lines -> writer.sink().put(lines, 0, lines.length));
        }
    }

    /// Writes one invalidation. As in Redis, a RESP2 connection gets invalidations only while it is subscribed.
    private void writeInvalidation(Reply keys) {
        if (protocol == RespVersion.RESP2 && session.isSubscribed()) {
            writer.write(Reply.array(MESSAGE, CHANNEL, keys), protocol);
        } else {
            writePush(INVALIDATE, keys);
        }
    }

    private void writePush(Reply kind, Reply content) {
        if (protocol == RespVersion.RESP3) {
            writer.sink().put(TWO_ELEMENT_PUSH_HEADER, 0, TWO_ELEMENT_PUSH_HEADER.length);
            writer.write(kind, protocol);
            writer.write(content, protocol);
        }
    }

    private boolean hasWritableMessages(Mailbox mailbox) {
        return mailbox.written() < limitOf(mailbox) && writer.unsentBytes() == 0;
    }

    /// Returns the mailbox position up to which messages may be written now.
    private long limitOf(Mailbox mailbox) {
        if (replyPosition != NO_REPLY) {
            return replyPosition;
        }
        return holds.isEmpty() ? mailbox.writtenAfterReady() : holds.getFirst().position();
    }

    /// Returns whether the next reply may be written now. Must be called only when that reply is ready.
    boolean mayWriteReply() {
        Subscriber subscriber = session.subscriber();
        if (subscriber == null) {
            return true;
        }
        // Fixing the position keeps later messages from delaying the reply forever.
        replyPosition = limitOf(subscriber.mailbox());
        return subscriber.mailbox().written() >= replyPosition;
    }

    void beforeReply(PendingCommand command) {
        if (!holds.isEmpty() && holds.getFirst().command() == command) {
            holds.removeFirst();
        }
        protocol = command.protocol();
        replyPosition = NO_REPLY;
    }

    /// Schedules another turn if messages are pending: at once if the socket accepts data, or else as soon as it
    /// does.
    void scheduleNextWrite() {
        Subscriber subscriber = session.subscriber();
        if (subscriber == null) {
            return;
        }
        if (hasWritableMessages(subscriber.mailbox())) {
            subscriber.wake();
        } else {
            writer.notifyWhenSent();
        }
    }

    /// Resumes writing messages. Called when the socket has accepted output that had to wait.
    void onOutputSent() {
        Subscriber subscriber = session.subscriber();
        if (subscriber != null) {
            subscriber.wake();
        }
    }

    /// Returns the number of messages that wait in the mailbox.
    long waiting() {
        Subscriber subscriber = session.subscriber();
        return subscriber == null
                ? 0
                : subscriber.mailbox().writtenAfterReady()
                        - subscriber.mailbox().written();
    }

    long waitingBytes() {
        Subscriber subscriber = session.subscriber();
        MonitorReader monitor = session.monitor();
        return (subscriber == null ? 0 : subscriber.mailbox().bytes()) + (monitor == null ? 0 : monitor.unreadBytes());
    }

    void close() {
        holds.clear();
        Subscriber subscriber = session.subscriber();
        if (subscriber != null) {
            subscriber.close();
        }
    }
}
