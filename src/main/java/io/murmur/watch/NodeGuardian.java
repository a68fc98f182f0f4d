package io.murmur.watch;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.AbstractMatchingBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/// The parent of a node's actors. It starts them, and reports when one of them or the whole actor system has stopped.
/// A node must not continue without one of its actors.
public final class NodeGuardian extends AbstractMatchingBehavior<NodeGuardian.Command> {

    /// A message to this actor.
    public sealed interface Command {}

    /// Starts an actor and completes `started` with its reference.
    private record Start<T>(Behavior<T> behavior, String name, Props props, CompletableFuture<ActorRef<T>> started)
            implements Command {

        void spawnIn(ActorContext<Command> context) {
            ActorRef<T> ref = context.spawn(behavior, name, props);
            context.watch(ref);
            started.complete(ref);
        }
    }

    private final Consumer<String> onFailure;

    /// Creates the root actor of a node.
    ///
    /// @param onFailure called with a message when an actor or the whole actor system has stopped
    public static Behavior<Command> create(Consumer<String> onFailure) {
        return Behaviors.setup(context -> {
            context.spawn(terminationWatcher(onFailure), "sentinel");
            return new NodeGuardian(context, onFailure);
        });
    }

    /// Creates an actor that detects the end of the actor system, whatever the cause. It stops together with the
    /// other actors, and does not wait for those that are slow to stop.
    private static Behavior<Void> terminationWatcher(Consumer<String> onFailure) {
        return Behaviors.receive(Void.class)
                .onSignal(PostStop.class, _ -> {
                    onFailure.accept("its actor system has terminated; the log above may show the cause");
                    return Behaviors.same();
                })
                .build();
    }

    private NodeGuardian(ActorContext<Command> context, Consumer<String> onFailure) {
        super(context);
        this.onFailure = onFailure;
    }

    /// Starts an actor below `guardian` and waits until it exists.
    public static <T> ActorRef<T> start(ActorRef<Command> guardian, Behavior<T> behavior, String name, Props props) {
        CompletableFuture<ActorRef<T>> started = new CompletableFuture<>();
        guardian.tell(new Start<>(behavior, name, props, started));
        try {
            return started.get();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while starting " + name, interrupted);
        } catch (ExecutionException failed) {
            throw new IllegalStateException("cannot start " + name, failed);
        }
    }

    @Override
    public Behavior<Command> onMessage(Command command) {
        switch (command) {
            case Start<?> start -> start.spawnIn(getContext());
        }
        return this;
    }

    @Override
    public Behavior<Command> onSignal(Signal signal) throws Exception {
        return switch (signal) {
            case ChildFailed failed -> reportStopped(failed.getRef(), String.valueOf(failed.cause()));
            case Terminated terminated -> reportStopped(terminated.getRef(), "it terminated without an error");
            default -> super.onSignal(signal);
        };
    }

    private Behavior<Command> reportStopped(ActorRef<Void> ref, String reason) {
        onFailure.accept("the actor " + ref.path().name() + " has stopped: " + reason);
        return this;
    }
}
