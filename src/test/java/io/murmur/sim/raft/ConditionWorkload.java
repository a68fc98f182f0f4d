package io.murmur.sim.raft;

import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.lab.linear.LinearizabilityChecker;
import io.murmur.lab.linear.Operation;
import io.murmur.lab.linear.Operation.Outcome;
import io.murmur.lab.linear.Verdict;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.sim.World;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/// Runs clients that read a value or its digest, and then replace or delete the key if it is unchanged. A client that
/// finds no key creates it, together with a key of another group. All replies must be linearizable.
final class ConditionWorkload {

    static final String APPLIED = "conditional writes that were applied";
    static final String NOT_APPLIED = "conditional writes whose condition failed";

    private static final int CLIENTS = 4;
    private static final int KEYS = 3;

    /// The number of turns after which clients switch to new keys, so that each search for an order stays short.
    private static final int GENERATION = 40;

    private static final long PAUSE_NANOS_MAX = 30 * World.MILLI;
    private static final long RUNS_MAX = 300_000;

    private final ShardSimulation simulation;
    private final CommitProtocol protocol;
    private final World world;
    private final SplittableRandom random;
    private final CommitCalls calls;
    private final List<Operation> history = new ArrayList<>();
    private int turns;

    /// @param protocol `OFF` for commands on one key only
    ConditionWorkload(ShardSimulation simulation, CommitProtocol protocol) {
        this.simulation = simulation;
        this.protocol = protocol;
        this.world = simulation.world;
        this.random = world.stream();
        this.calls = new CommitCalls(simulation, protocol);
    }

    void begin() {
        for (int client = 0; client < CLIENTS; client++) {
            pause();
        }
    }

    private void pause() {
        if (world.nanos() < ShardSimulation.FAULTS_NANOS) {
            world.after(random.nextLong(PAUSE_NANOS_MAX), this::readAndWrite);
        }
    }

    private void readAndWrite() {
        String family = "compared" + turns / GENERATION;
        String value = "v" + turns++;
        int number = random.nextInt(KEYS);
        String key = CommitCalls.key(family, number);
        String other = protocol == CommitProtocol.OFF ? key : CommitCalls.key(family, (number + 1) % KEYS);
        boolean usesDigest = random.nextBoolean();
        String condition = usesDigest ? "IFDEQ" : "IFEQ";
        send(Request.of(usesDigest ? "DIGEST" : "GET", key), seen -> {
            Request write;
            if (seen.equals(Replies.NULL)) {
                write = Request.of("MSETEX", "2", key, value, other, value, "NX");
            } else if (random.nextInt(3) == 0) {
                write = Request.of("DELEX", key, condition, seen.toString());
            } else {
                write = Request.of("SET", key, value, condition, seen.toString());
            }
            send(write, reply -> {
                boolean hasFailed = reply.equals(Replies.NULL) || reply.equals(Replies.ZERO);
                simulation.verdicts.add(hasFailed ? NOT_APPLIED : APPLIED, 1);
                pause();
            });
        });
    }

    /// Sends a command and records it. Without a reply, the client begins its next turn.
    private void send(Request command, Consumer<Reply> then) {
        long sent = world.nanos();
        calls.send(command, outcome -> {
            history.add(new Operation("client " + history.size(), List.of(command), false, sent, outcome));
            if (outcome instanceof Outcome.Answered(_, var reply)) {
                then.accept(reply);
            } else {
                pause();
            }
        });
    }

    void judge() {
        calls.judge();
        Verdict verdict = new LinearizabilityChecker(RUNS_MAX).check(history);
        if (verdict instanceof Verdict.Undecided) {
            simulation.verdicts.add(RaftWorkload.UNDECIDED, 1);
        } else if (verdict instanceof Verdict.NotLinearizable) {
            simulation.violations.add(verdict.toString());
        }
    }
}
