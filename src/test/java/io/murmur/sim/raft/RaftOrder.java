package io.murmur.sim.raft;

import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.message.GroupMessage.Answered;
import io.murmur.consensus.group.message.GroupMessage.AttemptId;
import io.murmur.consensus.group.message.GroupMessage.EarlyReply;
import io.murmur.consensus.group.message.GroupMessage.Submit;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.machine.Message;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.sim.World;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Two connections to one node that check the order of their own commands. The linearizability checker cannot check
/// that order. It treats pipelined commands as concurrent, and it allows a command that timed out to take effect at
/// any later time.
///
/// - The reader pipelines reads of a number that other clients increase. The number must never decrease.
/// - The writer increases its own number and reads it after a timeout. From then on, it must know the number.
final class RaftOrder {

    private static final int READ_MILLIS = 2_000;
    private static final int WRITE_MILLIS = 100;

    private final RaftWorkload workload;
    private final SplittableRandom random;
    private final Consumer<String> violations;
    private final int node;
    private final long process;
    private final long reader;
    private final long writer;
    private final String rising;
    private @Nullable AttemptId unlucky;
    private int openReads;
    private long lastRead;
    private long written;

    /// Starts both connections. They run until the node's current process ends.
    RaftOrder(RaftWorkload workload, int node, long seed, Consumer<String> violations) {
        this.workload = workload;
        this.random = new SplittableRandom(seed + node);
        this.violations = violations;
        this.node = node;
        this.process = workload.processOf(node);
        this.reader = workload.nextNumber();
        this.writer = workload.nextNumber();
        this.rising = "rising" + reader;
        readAgain();
        later(this::write);
    }

    private void later(Runnable action) {
        workload.world().after(random.nextLong(200 * World.MILLI), () -> {
            if (!workload.isOver()) {
                action.run();
            }
        });
    }

    private void readAgain() {
        if (openReads == 0) {
            read();
        }
        later(this::readAgain);
    }

    /// Injects faults for the reader, because random faults rarely produce this sequence. Some first replies are
    /// lost. The resent read is slow, and the next read and a write overtake it.
    ///
    /// @param send puts the message on the network
    /// @return whether this class has taken over the message
    boolean intercepts(Message message, Runnable send) {
        if (message instanceof Submit submit
                && submit.operation().commands().getFirst().is(1, rising)
                && openReads == 1) {
            if (submit.mayHaveRun() && submit.operation().commands().getFirst().is(0, "GET")) {
                workload.world().after(0, this::read);
                workload.world().after(3 * World.MILLI, this::raise);
                workload.world().after(10 * World.MILLI, send);
                return true;
            }
            unlucky = random.nextInt(8) == 0 ? submit.attemptId() : null;
        }
        Message reply = message instanceof EarlyReply early ? early.answered() : message;
        return reply instanceof Answered answered && answered.attemptId().equals(unlucky);
    }

    private void raise() {
        send(workload.nextNumber(), READ_MILLIS, Request.of("INCR", rising), _ -> {}, () -> {});
    }

    private void read() {
        openReads++;
        Consumer<Long> check = number -> {
            workload.judged(RaftWorkload.ORDERED_REPLIES, 1);
            openReads--;
            if (number < lastRead) {
                violations.accept("one connection read " + lastRead + " and then " + number);
            }
            lastRead = number;
        };
        send(reader, READ_MILLIS, Request.of("GET", rising), check, () -> openReads--);
    }

    private void write() {
        Consumer<Long> check = number -> {
            workload.judged(RaftWorkload.ORDERED_REPLIES, 1);
            if (number != written + 1) {
                violations.accept("an INCR that timed out ran after a later read: " + number + " follows " + written);
            }
            written = number;
            later(this::write);
        };
        send(writer, WRITE_MILLIS, Request.of("INCR", "written" + writer), check, this::lookUp);
    }

    private void lookUp() {
        Consumer<Long> learn = number -> {
            written = number;
            later(this::write);
        };
        later(() -> send(writer, READ_MILLIS, Request.of("GET", "written" + writer), learn, this::lookUp));
    }

    private void send(long connection, int timeoutMillis, Request command, Consumer<Long> then, Runnable otherwise) {
        if (process != workload.processOf(node) || workload.isOver()) {
            return;
        }
        long id = workload.nextNumber();
        workload.waits(id, new RaftWaiter() {
            @Override
            public void answered(long answered, Reply reply) {
                then.accept(numberIn(reply));
            }

            @Override
            public void gaveUp(long abandoned, boolean mayHaveRun) {
                otherwise.run();
            }
        });
        workload.call(node, new GroupRequest(id, connection, 0, new GroupOperation.Command(command)), timeoutMillis);
    }

    private static long numberIn(Reply reply) {
        if (reply instanceof Reply.Int(var number)) {
            return number;
        }
        return reply.equals(Replies.NULL) ? 0 : Long.parseLong(reply.toString());
    }
}
