package io.murmur.sim.raft;

import io.murmur.consensus.commit.FlushCoordinator;
import io.murmur.consensus.group.message.FlushStep;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.lab.linear.Operation.Outcome;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Flushes a database while clients copy a value between its keys. If the flush completes, the value must be gone. The
/// other clients use another database, which the flush must not change.
final class CommitFlush implements FlushCoordinator.Host {

    static final String FLUSHES = "complete flushes";
    static final int DATABASE = 1;

    private static final List<String> KEYS = IntStream.range(0, 4)
            .mapToObj(number -> CommitCalls.key("flushed", number))
            .toList();
    private static final int COPIES_MAX = 6;

    private final ShardSimulation simulation;
    private final CommitCalls calls;
    private final SplittableRandom random;
    private final String value;
    private final Runnable then;
    private int copies;
    private boolean hasEnded;

    /// @param calls sends commands to [#DATABASE]
    CommitFlush(ShardSimulation simulation, CommitCalls calls, int number, Runnable then) {
        this.simulation = simulation;
        this.calls = calls;
        this.random = simulation.world.stream();
        this.value = "old" + number;
        this.then = then;
    }

    void begin() {
        List<String> words = KEYS.stream().flatMap(key -> Stream.of(key, value)).toList();
        calls.ask(CommitCalls.command("MSET", words), then, _ -> {
            copy();
            copy();
            new FlushCoordinator(simulation.groups, _ -> true, 1 << DATABASE, this, simulation.safeguards)
                    .begin(value.hashCode());
        });
    }

    private void copy() {
        if (!hasEnded && copies++ < COPIES_MAX) {
            int from = random.nextInt(KEYS.size());
            int to = (from + 1 + random.nextInt(KEYS.size() - 1)) % KEYS.size();
            calls.send(Request.of("COPY", KEYS.get(from), KEYS.get(to), "REPLACE"), _ -> copy());
        }
    }

    @Override
    public void send(GroupId group, FlushStep step, Consumer<Reply> answered) {
        calls.send(
                group,
                step,
                outcome ->
                        answered.accept(outcome instanceof Outcome.Answered(_, var reply) ? reply : Replies.NULL));
    }

    @Override
    public boolean isAwaited() {
        return true;
    }

    @Override
    public void ended(FlushCoordinator.Outcome ending, long deleted, boolean mayHaveDeleted) {
        hasEnded = true;
        if (ending != FlushCoordinator.Outcome.COMPLETE) {
            then.run();
            return;
        }
        calls.ask(CommitCalls.command("MGET", KEYS), then, values -> {
            simulation.verdicts.add(FLUSHES, 1);
            if (((Reply.Array) values).elements().contains(Reply.bulk(value))) {
                simulation.violations.add("after a flush of " + value + ", the keys hold " + values);
            }
            then.run();
        });
    }
}
