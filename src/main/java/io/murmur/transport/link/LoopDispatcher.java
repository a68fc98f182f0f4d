package io.murmur.transport.link;

import io.netty.util.concurrent.EventExecutor;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ConcurrentLinkedQueue;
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

/// Runs actors on the [LinkThread], so that their messages need not pass between threads. Such an actor must not block.
///
/// The actors move to Pekko's default dispatcher while a long command occupies the thread, so that other nodes still
/// get replies. They also move there after the thread has ended, so that they can stop. Thread-safe.
public final class LoopDispatcher extends AbstractExecutorService {

    private static final String ID = "murmur.dispatchers.links";

    private final ActorSystem<?> system;
    private final EventExecutor loop;

    /// The tasks that have not started. Whichever thread removes a task runs it.
    private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();

    private @Nullable Runnable runningOnLoop;
    private volatile boolean isOccupied;

    public LoopDispatcher(ActorSystem<?> system, LinkThread thread) {
        this.system = system;
        this.loop = thread.eventLoopGroup().next();
    }

    /// Adds the dispatcher to the actor system, and returns the properties that select it.
    public Props register() {
        Dispatchers dispatchers = system.classicSystem().dispatchers();
        dispatchers.registerConfigurator(
                ID,
                new MessageDispatcherConfigurator(dispatchers.defaultDispatcherConfig(), dispatchers.prerequisites()) {
                    private final Dispatcher instance = new Dispatcher(
                            this,
                            ID,
                            1,
                            Duration.Zero(),
                            (_, _) -> () -> LoopDispatcher.this,
                            Duration.create(1, TimeUnit.SECONDS));

                    @Override
                    public MessageDispatcher dispatcher() {
                        return instance;
                    }
                });
        return DispatcherSelector.fromConfig(ID);
    }

    /// Wakes an actor of another dispatcher. The links' thread first handles all input that has arrived, so that the
    /// actor gets whole pipelines and frames in one batch.
    public void wake(Runnable wakeUp) {
        if (loop.inEventLoop()) {
            execute(wakeUp);
        } else {
            wakeUp.run();
        }
    }

    public void setOccupied(boolean isNowOccupied) {
        isOccupied = isNowOccupied;
        if (isNowOccupied) {
            waiting.forEach(this::runElsewhere);
        }
    }

    @Override
    public void execute(Runnable task) {
        waiting.add(task);
        try {
            if (isOccupied) {
                runElsewhere(task);
            } else if (loop.inEventLoop() && task.equals(runningOnLoop)) {
                // The actor has more work. Netty serves its sockets before a scheduled task, but not before a queued
                // one.
                var _ = loop.schedule(() -> runOnLoop(task), 0, TimeUnit.NANOSECONDS)
                        .addListener(scheduled -> {
                            if (scheduled.isCancelled()) {
                                runElsewhere(task);
                            }
                        });
            } else {
                loop.execute(() -> runOnLoop(task));
            }
        } catch (RejectedExecutionException _) {
            runElsewhere(task);
        }
    }

    private void runElsewhere(Runnable task) {
        if (waiting.remove(task)) {
            system.executionContext().execute(task);
        }
    }

    private void runOnLoop(Runnable task) {
        runningOnLoop = task;
        try {
            if (waiting.remove(task)) {
                task.run();
            }
        } catch (VirtualMachineError | LinkageError fatal) {
            // Netty would go on with a half-changed actor. The handler stops the node.
            Thread.currentThread().getUncaughtExceptionHandler().uncaughtException(Thread.currentThread(), fatal);
        } finally {
            runningOnLoop = null;
        }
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
