package io.murmur.actor.background;

import io.murmur.actor.Inbox;
import io.murmur.actor.Outbox;
import io.murmur.leaderless.antientropy.answer.SurveyAnswer;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.audit.AuditPlan;
import io.murmur.leaderless.audit.AuditRefused;
import io.murmur.leaderless.audit.AuditReport;
import io.murmur.leaderless.audit.KeyReport;
import io.murmur.leaderless.replica.event.ReplicaNotice;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractMatchingBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/// The actor that runs the background work of leaderless replicas, such as anti-entropy, purging and scrub. It passes
/// incoming messages and timer ticks to its [Jobs].
///
/// All jobs share one actor, so that they take turns and an idle node wakes up only once for all of them. Their state
/// is not persistent: each job starts from the beginning after a restart.
public final class BackgroundActor extends AbstractMatchingBehavior<BackgroundActor.Command> {

    private static final int BATCH_MAX = 64;
    private static final Duration TICK = Duration.ofMillis(50);
    /// Time between two ticks while there is nothing to do.
    private static final Duration QUIET_TICK = Duration.ofSeconds(1);

    /// How long a write waits before it is offered to linked clusters. Reading and compressing it at once would compete
    /// with the other replicas and with the reply to its client, which then takes a sixth longer on a shared core.
    private static final Duration LINK_DELAY = Duration.ofMillis(3);

    public sealed interface Command {
        /// A message from another node, or from this one.
        record SyncReceived(NodeId from, SyncMessage message) implements Command {}

        /// A replica has replied to a request from one of the jobs.
        record ReplyReceived(NodeId from, ReplicaReply reply) implements Command {}

        /// A replica of this node reports a key that was deleted or will expire, or writes that others should fetch.
        record NoticeReceived(ReplicaNotice notice) implements Command {}

        /// Checks whether replicas hold the same data.
        ///
        /// @param report always completed, possibly with [AuditRefused]
        record Verify(AuditPlan plan, CompletableFuture<AuditReport> report) implements Command {}

        /// Asks the replicas of a key for their state of that key.
        ///
        /// @param report always completed, possibly with [AuditRefused]
        record Explain(Key key, AuditPlan plan, CompletableFuture<KeyReport> report) implements Command {}

        /// The partition map has changed.
        record EpochChanged() implements Command {}

        /// Messages are waiting in the inbox.
        record Drain() implements Command {}
    }

    private record LanesAnswered(NodeId from, SyncRequest request, SurveyAnswer surveyResult)
            implements InternalCommand {}

    private record TickDue() implements InternalCommand {}

    private record ChangesDue() implements InternalCommand {}

    private sealed interface InternalCommand extends Command {}

    /// The background jobs. Only this actor uses them.
    public record Jobs(
            Exchanges exchanges,
            Pulls pulls,
            LinkPulls links,
            Purging purging,
            Handoffs handoffs,
            Filling filling,
            Scrubbing scrubbing,
            Restoring restoring,
            Audits audits,
            Pieces pieces,
            Answers answers) {}

    private final ActorContext<Command> context;
    private final Inbox<Command> inbox;
    private final TimerScheduler<Command> timers;
    private final Jobs jobs;
    private final NodeId self;
    private final BooleanSupplier hasCompleteData;
    private final Outbox outbox;

    /// The partitions with writes that wait for `LINK_DELAY`.
    private final Set<Integer> changed = new TreeSet<>();

    private boolean isIdleSinceTick;
    private boolean ticksSlowly;

    public static Behavior<Command> create(Jobs jobs, JobContext jobContext, Inbox<Command> inbox) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startSingleTimer(new TickDue(), TICK);
            inbox.attach(() -> context.getSelf().tell(new Command.Drain()));
            return new BackgroundActor(context, jobs, jobContext, inbox, timers);
        }));
    }

    private BackgroundActor(
            ActorContext<Command> context,
            Jobs jobs,
            JobContext jobContext,
            Inbox<Command> inbox,
            TimerScheduler<Command> timers) {
        super(context);
        this.context = context;
        this.jobs = jobs;
        this.inbox = inbox;
        this.timers = timers;
        this.self = jobContext.self();
        this.hasCompleteData = jobContext.hasCompleteData();
        this.outbox = jobContext.outbox();
    }

    @Override
    public Behavior<Command> onMessage(Command command) {
        switch (command) {
            case Command.Drain _ -> {
                resumeFastTicks();
                inbox.drain(BATCH_MAX, this::handle);
            }
            case Command.SyncReceived _,
                    Command.EpochChanged _,
                    Command.ReplyReceived _,
                    Command.NoticeReceived _,
                    Command.Verify _,
                    Command.Explain _,
                    InternalCommand _ -> handle(command);
        }
        jobs.pulls().measureLag();
        outbox.flush();
        return this;
    }

    private void resumeFastTicks() {
        isIdleSinceTick = false;
        if (ticksSlowly) {
            ticksSlowly = false;
            timers.startSingleTimer(new TickDue(), TICK);
        }
    }

    private void handle(Command command) {
        switch (command) {
            case Command.SyncReceived(var from, var message) -> dispatch(from, message);
            case Command.ReplyReceived(var from, var reply) -> {
                // Every job gets the reply, and ignores it unless its correlation number is one of the job's own.
                jobs.exchanges().onReplicaReply(reply);
                jobs.pulls().onReplicaReply(reply);
                jobs.links().onReplicaReply(reply);
                jobs.filling().onReplicaReply(reply);
                jobs.purging().onReplicaReply(from, reply);
                jobs.restoring().onReplicaReply(from, reply);
                jobs.handoffs().onReplicaReply(from, reply);
            }
            case Command.NoticeReceived(var notice) -> dispatch(notice);
            case LanesAnswered(var from, var request, var surveyResult) ->
                jobs.links().onServed(from, request, jobs.answers().answer(from, request, surveyResult));
            case Command.Verify(var plan, var report) -> jobs.audits().verify(plan, report);
            case Command.Explain(var key, var plan, var report) -> jobs.audits().explain(key, plan, report);
            case TickDue _ -> {
                // Slow down if no message has arrived since the previous tick.
                ticksSlowly = isIdleSinceTick && !jobs.filling().isBusy();
                isIdleSinceTick = true;
                timers.startSingleTimer(new TickDue(), ticksSlowly ? QUIET_TICK : TICK);
                tick();
            }
            case ChangesDue _ -> {
                jobs.links().onChanged(List.copyOf(changed));
                changed.clear();
            }
            case Command.EpochChanged _ -> tick();
            case Command.Drain _ -> {}
        }
    }

    private void dispatch(NodeId from, SyncMessage message) {
        switch (message) {
            case SyncMessage.Announced announced -> jobs.exchanges().onAnnouncement(from, announced);
            case SyncMessage.Unpushed unpushed -> {
                jobs.pulls().onUnpushed(from, unpushed);
                jobs.links().onUnpushed(from, unpushed);
            }
            case SyncMessage.Offered offered -> jobs.links().onOffered(from, offered);
            case SyncMessage.PullEnded ended -> jobs.links().onPullEnded(from, ended);
            case SyncMessage.OfMoves moves -> jobs.links().onMoves(from, moves);
            case SyncMessage.Pulled pulled -> jobs.pulls().onPulled(from, pulled);
            case SyncReply reply -> {
                dispatchReply(from, reply);
                jobs.pieces().onSyncReply(from, reply).forEach(whole -> dispatchReply(whole.peer(), whole.reply()));
            }
            case SyncRequest request ->
                jobs.answers()
                        .onRequest(
                                from,
                                request,
                                surveyResult -> context.getSelf().tell(new LanesAnswered(from, request, surveyResult)));
        }
    }

    private void dispatchReply(NodeId from, SyncReply reply) {
        jobs.exchanges().onSyncReply(from, reply);
        jobs.pulls().onSyncReply(from, reply);
        jobs.links().onSyncReply(from, reply);
        jobs.filling().onSyncReply(from, reply);
        jobs.audits().onSyncReply(from, reply);
        jobs.handoffs().onSyncReply(from, reply);
        jobs.restoring().onSyncReply(reply);
        if (from.equals(self)) {
            jobs.scrubbing().onSyncReply(reply);
            jobs.purging().onKeysListed(reply);
        }
    }

    private void dispatch(ReplicaNotice notice) {
        switch (notice) {
            case ReplicaNotice.KeyDeleted deleted -> jobs.purging().onKeyDeleted(deleted);
            case ReplicaNotice.EventsMissed missed -> jobs.purging().onEventsMissed(missed);
            case ReplicaNotice.KeyWillExpire expiring -> jobs.purging().onKeyWillExpire(expiring);
            case ReplicaNotice.Unpushed(var partitions) -> jobs.pulls().onWritten(partitions);
            case ReplicaNotice.Changed(var partitions) -> {
                if (changed.isEmpty()) {
                    timers.startSingleTimer(new ChangesDue(), LINK_DELAY);
                }
                changed.addAll(partitions);
            }
            case ReplicaNotice.RowDamaged(var partition, var key) ->
                jobs.restoring().onRowDamaged(partition, key);
            case ReplicaNotice.TooLarge(var partition, var key) -> jobs.pieces().onTooLarge(partition, key);
            case ReplicaNotice.EventsLost lost -> jobs.restoring().onEventsLost(lost);
            case ReplicaNotice.VoidFound _,
                    ReplicaNotice.KeyExpired _,
                    ReplicaNotice.KeyEvicted _,
                    ReplicaNotice.KeyArrived _,
                    ReplicaNotice.RolledBack _,
                    ReplicaNotice.ManySiblings _ -> {}
        }
    }

    private void tick() {
        jobs.pieces().tick().forEach(whole -> dispatchReply(whole.peer(), whole.reply()));
        jobs.answers().tick();
        jobs.exchanges().tick();
        jobs.pulls().tick();
        jobs.links().tick();
        jobs.audits().tick();
        jobs.scrubbing().tick();
        // A node that lacks data must not restore, purge or hand off keys.
        boolean mayAct = hasCompleteData.getAsBoolean();
        jobs.restoring().tick(mayAct);
        if (inbox.takeOverflow()) {
            jobs.purging().onNoticesLost();
            jobs.links().onNoticesLost();
        }
        jobs.purging().tick(mayAct);
        jobs.handoffs().tick(mayAct);
        jobs.filling().tick();
    }
}
