package io.murmur.link;

import io.netty.util.concurrent.EventExecutor;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.dispatch.Dispatcher;
import org.apache.pekko.dispatch.Dispatchers;
import org.apache.pekko.dispatch.MessageDispatcher;
import org.apache.pekko.dispatch.MessageDispatcherConfigurator;
import org.jspecify.annotations.Nullable;
import scala.concurrent.duration.Duration;

/// Runs actors on an event loop that also serves sockets, so that their messages need not pass between threads. Such
/// an actor must not block.
public final class LoopDispatcher extends AbstractExecutorService {

    private static final String ID = "murmur.dispatchers.links";

    private final EventExecutor loop;
    private final Executor fallback;
    private volatile @Nullable Runnable running;

    /// @param fallback runs the actors after the loop has ended, so that they can still stop
    private LoopDispatcher(EventExecutor loop, Executor fallback) {
        this.loop = loop;
        this.fallback = fallback;
    }

    /// Adds the dispatcher to an actor system, and returns the properties that select it.
    public static Props register(ActorSystem<?> system, LinkThread thread) {
        Dispatchers dispatchers = system.classicSystem().dispatchers();
        var executor = new LoopDispatcher(thread.eventLoopGroup().next(), system.executionContext());
        dispatchers.registerConfigurator(
                ID,
                new MessageDispatcherConfigurator(dispatchers.defaultDispatcherConfig(), dispatchers.prerequisites()) {
                    private final Dispatcher instance = new Dispatcher(
                            this,
                            ID,
                            1,
                            Duration.Zero(),
                            (_, _) -> () -> executor,
                            Duration.create(1, TimeUnit.SECONDS));

                    @Override
                    public MessageDispatcher dispatcher() {
                        return instance;
                    }
                });
        return DispatcherSelector.fromConfig(ID);
    }

    @Override
    public void execute(Runnable mailbox) {
        try {
            if (mailbox.equals(running)) {
                // The actor has more work. Netty serves its sockets before a scheduled task, but not before a queued
                // one.
                loop.schedule(() -> run(mailbox), 0, TimeUnit.NANOSECONDS).addListener(task -> {
                    if (task.isCancelled()) {
                        fallback.execute(mailbox);
                    }
                });
            } else {
                loop.execute(() -> run(mailbox));
            }
        } catch (RejectedExecutionException _) {
            fallback.execute(mailbox);
        }
    }

    private void run(Runnable mailbox) {
        running = mailbox;
        mailbox.run();
        running = null;
    }

    /// Does nothing, because the loop belongs to the links.
    @Override
    public void shutdown() {}

    @Override
    public List<Runnable> shutdownNow() {
        return List.of();
    }

    @Override
    public boolean isShutdown() {
        return false;
    }

    @Override
    public boolean isTerminated() {
        return false;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        return false;
    }
}
