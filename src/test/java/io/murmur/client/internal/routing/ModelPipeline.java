package io.murmur.client.internal.routing;

import io.murmur.client.reply.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// A simulated user of pipelines. It sends bursts of reads, writes and scripts on a few keys without waiting, and often
/// continues a write whose outcome is unknown. The [Ledger] checks the order on each key.
final class ModelPipeline {

    private static final int OPEN_CALLS_MAX = 60;
    private static final List<String> PREFIXES = List.of("", "", "spread:", "paxos:", "active:");

    private final Timeline time;
    private final Ledger ledger;
    private final ModelCluster cluster;
    private final ModelClient client;
    private final Sabotage sabotage;
    private Sequencer sequencer;
    private int pipelines;
    private int bursts;
    private int operations;
    private int openCalls;

    /// Whether the current pipeline began with enough time and a reachable majority.
    private boolean expectsSuccess;

    ModelPipeline(Timeline time, Ledger ledger, ModelCluster cluster, ModelClient client, Sabotage sabotage) {
        this.time = time;
        this.ledger = ledger;
        this.cluster = cluster;
        this.client = client;
        this.sabotage = sabotage;
        this.sequencer = newSequencer();
        time.within(300, this::burst);
    }

    private Sequencer newSequencer() {
        expectsSuccess = client.expectsSuccess;
        return new Sequencer(TimeUnit.MILLISECONDS.toNanos(client.timeoutMillis()));
    }

    private void burst() {
        if (client.isStopped) {
            return;
        }
        // Unknown outcomes block more and more keys of a pipeline, so it is replaced from time to time.
        if (++bursts % 8 == 0 || expectsSuccess != client.expectsSuccess) {
            pipelines++;
            sequencer = newSequencer();
        } else if (sabotage == Sabotage.FORGET_UNKNOWN && openCalls == 0) {
            sequencer = newSequencer();
        }
        String prefix = time.oneOf(PREFIXES);
        boolean isRaft = prefix.isEmpty() || prefix.equals("spread:");
        boolean onlyReads = time.chance(15);
        int count = 1 + time.random.nextInt(isRaft && cluster.hasSequences ? 40 : 4);
        for (int i = 0; i < count && openCalls < OPEN_CALLS_MAX; i++) {
            send(nextCommand(prefix, onlyReads ? 0 : time.random.nextInt(isRaft ? 8 : 6)));
        }
        client.transport.dispatcher.advancePipelines(time.nanos());
        time.within(time.oneOf(List.of(20, 2_500)), this::burst);
    }

    private Command nextCommand(String prefix, int kind) {
        String slot = prefix + "{" + time.random.nextInt(2) + "}";
        String key = slot + time.random.nextInt(2);
        String tag = "#p" + operations++;
        return switch (kind) {
            case 0 -> Command.of("LLEN", key, tag);
            case 6 -> Command.of("EVAL", "", 1, key, tag);
            case 7 -> Command.of("LMOVE", key, slot + time.random.nextInt(2), tag);
            default -> Command.of("RPUSH", key, tag);
        };
    }

    private void send(Command command) {
        Request request = Request.of(command);
        String tag = ModelTransport.textOf(command.words()).getLast();
        List<String> keys = ModelTransport.textOf(command.keys());
        keys.stream().distinct().forEach(key -> ledger.submitted(key + " in pipeline " + pipelines, tag));
        boolean mustSucceed = expectsSuccess && !keys.getFirst().startsWith("active:");
        List<Outcome> outcomes = new ArrayList<>();
        openCalls++;
        Call call = new Call(request, time.nanos() + TimeUnit.SECONDS.toNanos(10), outcome -> {
            openCalls--;
            outcomes.add(outcome);
            ledger.require(outcomes.size() == 1, () -> tag + " has ended twice");
            ledger.require(
                    // Without sequence numbers, an error after a lost attempt leaves the outcome unknown.
                    !mustSucceed || ModelClient.isServed(outcome) || (!cluster.hasSequences && isBlocked(outcome)),
                    () -> tag + " failed although a majority was reachable: " + outcome);
            ended(request, tag, outcome);
        });
        client.transport.dispatcher.submit(
                sabotage == Sabotage.SKIP_SEQUENCER ? call : call.inPipeline(sequencer), time.nanos());
    }

    private static boolean isBlocked(Outcome outcome) {
        return outcome.reason().contains("could still overtake");
    }

    private void ended(Request request, String tag, Outcome outcome) {
        if (isBlocked(outcome)) {
            ledger.reached("refused behind an unknown outcome");
        }
        if (request.isRead()) {
            boolean isAnswered = outcome.kind() == Outcome.Kind.ANSWERED;
            ledger.require(
                    isAnswered
                            ? outcome.reply().type() == Reply.Type.INTEGER
                            : outcome.kind() == Outcome.Kind.NOT_EXECUTED,
                    () -> "the read " + tag + " has ended with " + outcome);
            if (isAnswered) {
                ledger.sawEffects(tag, outcome.reply().asLong());
            }
            return;
        }
        ledger.ended(tag, outcome);
        Identity retry = outcome.retry();
        if (retry != null && !client.isStopped && time.chance(20)) {
            time.within(
                    500,
                    () -> client.call(request, retry, continued -> {
                        ledger.reached((retry.batch() == null ? "continued " : "continued batch ") + continued.kind());
                        ended(request, tag, continued);
                    }));
        }
    }

    /// Checks that no call is left. Must be called some time after the client has stopped.
    void checkEnded() {
        ledger.require(openCalls == 0, () -> openCalls + " calls of a pipeline have not ended");
    }
}
