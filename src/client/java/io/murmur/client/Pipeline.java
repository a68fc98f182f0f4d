package io.murmur.client;

import io.murmur.client.internal.routing.Command;
import io.murmur.client.internal.routing.Outcome;
import io.murmur.client.internal.routing.Request;
import io.murmur.client.internal.routing.Sequencer;
import io.murmur.client.reply.Reply;
import java.util.concurrent.CompletableFuture;

/// Commands that take effect in order on each key. The [Sequencer] keeps that order on the network thread. Thread-safe.
final class Pipeline implements AsyncCommands {
    private final Caller caller;
    private final Sequencer sequencer;

    Pipeline(Caller caller) {
        this.caller = caller;
        this.sequencer = new Sequencer(caller.timeoutNanos());
    }

    @Override
    public CompletableFuture<Reply> call(Object... words) {
        Command command = Command.of(words).requireStateless();
        if (command.mayBlock()) {
            throw new IllegalArgumentException(
                    command.name() + " may block, so it cannot be part of a pipeline. Use async()");
        }
        // A stale read could miss an earlier write of this pipeline.
        Request request = caller.requestAvoidingStaleness(command);
        CompletableFuture<Reply> result = new CompletableFuture<>();
        if (!caller.limits().acquirePermit(caller.deadline())) {
            caller.deliver(request, Outcome.refused(caller.limits().rejectionReason()), result);
            return result;
        }
        caller.sendInOrder(request, sequencer, outcome -> {
            caller.limits().releasePermit();
            caller.deliver(request, outcome, result);
        });
        return result;
    }
}
