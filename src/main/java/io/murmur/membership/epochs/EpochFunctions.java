package io.murmur.membership.epochs;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.gossip.message.NodeCondition;
import io.murmur.cluster.plan.PlanRefused;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.script.Catalog;
import io.murmur.script.CatalogChange;
import io.murmur.script.CatalogQueries;
import io.murmur.server.redis.group.FunctionStore;
import java.util.OptionalLong;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Stores the function libraries in the epoch. The stewards therefore put all changes into one order, and every node
/// learns them as it learns any other epoch. See "Functions" in `src/docs/internals/membership.md`. Thread-safe.
public final class EpochFunctions implements FunctionStore {

    private static final int QUEUED_CHANGES_MAX = 1_024;

    /// The free disk space that each member must have reported for a change. A node that cannot store an epoch must
    /// stop. A report may be too high by one step, because members do not report smaller changes.
    static final long FREE_BYTES_MIN = NodeCondition.DISK_STEP_BYTES + (1 << 20);

    // The space in a frame that the rest of an epoch may need while a plan runs.
    private static final int RESERVED_BYTES = 32 << 10;
    private static final int RESERVED_BYTES_PER_MEMBER = 256;
    private static final int RESERVED_BYTES_PER_PARTITION = 6;
    private static final int RESERVED_BYTES_PER_REPLICA = 2;
    /// The size of a lost node's entry without its texts.
    private static final int RESERVED_BYTES_PER_LOST_NODE = 18;

    private final EpochHost epochs;
    private final KnownFunctions known;
    private final int frameBytesMax;
    private final Function<NodeId, OptionalLong> freeDiskBytes;

    /// Runs the code of new libraries, one command at a time. Its thread exists only while there is work.
    private final Executor loader = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(QUEUED_CHANGES_MAX),
            Thread.ofPlatform().name("murmur-functions").daemon(true).factory(),
            (_, _) -> {
                throw new CommandError("OVERLOADED", "too many changes of functions are waiting; not executed");
            });

    /// @param freeDiskBytes returns the free disk space that a member has last reported
    public EpochFunctions(
            EpochHost epochs, KnownFunctions known, int frameBytesMax, Function<NodeId, OptionalLong> freeDiskBytes) {
        this.epochs = epochs;
        this.known = known;
        this.frameBytesMax = frameBytesMax;
        this.freeDiskBytes = freeDiskBytes;
    }

    @Override
    public boolean isAvailable() {
        return epochs.features().has(Feature.FUNCTIONS);
    }

    @Override
    public long version() {
        return epochs.formed().functionsVersion();
    }

    @Override
    public Reply query(Request request) {
        return CatalogQueries.answer(request, known.get().catalog());
    }

    @Override
    public CompletionStage<Outcome> change(Request request, boolean mayBeRepeated) {
        boolean hasServerObject = epochs.features().has(Feature.LUA_SERVER_OBJECT);
        return CompletableFuture.supplyAsync(
                        () -> new Attempt(CatalogChange.parse(request, hasServerObject), mayBeRepeated), loader)
                .thenCompose(Attempt::start);
    }

    /// Returns the space that an epoch has for the libraries.
    static int storedBytesMax(FormedCluster epoch, int frameBytesMax) {
        int partitionBytes = RESERVED_BYTES_PER_PARTITION
                + RESERVED_BYTES_PER_REPLICA * epoch.rules().replicas();
        long reservedBytes = RESERVED_BYTES
                + (long) RESERVED_BYTES_PER_MEMBER * epoch.members().size()
                + (long) partitionBytes * epoch.terms().partitions()
                + epoch.lost().stream().mapToLong(EpochFunctions::bytesOf).sum();
        return Math.clamp(frameBytesMax - reservedBytes, 0, Catalog.STORED_BYTES_MAX);
    }

    private static int bytesOf(FormedCluster.Lost lost) {
        FormedCluster.Member member = lost.member();
        return RESERVED_BYTES_PER_LOST_NODE
                + member.name().length()
                + member.address().length()
                + member.zone().length()
                + lost.replacement().length();
    }

    /// The decision of one change. Its steps run one after the other, on the loader's and the epoch actor's threads.
    private final class Attempt {
        private final CatalogChange change;
        private final boolean mayBeRepeated;

        /// The outcome if the last evaluation has found that no epoch is needed.
        private volatile @Nullable Outcome unchanged;

        /// Whether a proposal has been made whose fate is not known.
        private volatile boolean isProposed;

        private Attempt(CatalogChange change, boolean mayBeRepeated) {
            this.change = change;
            this.mayBeRepeated = mayBeRepeated;
        }

        private CompletionStage<Outcome> start() {
            // Many applications load the same library at each start, which needs no epoch.
            var _ = evaluate(epochs.formed());
            Outcome outcome = unchanged;
            return outcome != null
                    ? CompletableFuture.completedFuture(outcome)
                    : epochs.propose((_, _) -> nextEpoch())
                            .thenApply(decided -> new Outcome(change.reply(), decided.functionsVersion(), true))
                            .exceptionally(this::outcomeAfter);
        }

        /// Returns the encoded libraries after the change. If they stay the same, sets [#unchanged] and returns null.
        private @Nullable Value evaluate(FormedCluster epoch) {
            Catalog catalog = known.catalogOf(epoch);
            Reply reply = change.reply();
            try {
                Catalog next = mayBeRepeated && change.isAppliedIn(catalog) ? catalog : change.applyTo(catalog);
                if (!next.equals(catalog)) {
                    // A removal must succeed even if the limit has become lower.
                    boolean isRemoval = catalog.libraries().containsAll(next.libraries());
                    return next.encode(isRemoval ? Integer.MAX_VALUE : storedBytesMax(epoch, frameBytesMax));
                }
            } catch (CommandError error) {
                reply = error.reply();
            }
            unchanged = new Outcome(reply, epoch.functionsVersion(), false);
            return null;
        }

        /// Returns the epoch to propose. The epoch actor calls this again if another proposal has won.
        private FormedCluster nextEpoch() {
            FormedCluster epoch = epochs.formed();
            // The first epoch after a recovery must choose new stewards, which this one would not do.
            if (epochs.recovery().number() > epoch.stewards().recovery()) {
                throw new PlanRefused("the cluster is recovering");
            }
            // An earlier proposal has lost. That is not known above: a recovery withdraws it, but may still choose it.
            isProposed = false;
            for (FormedCluster.Member member : epoch.members()) {
                if (epochs.isReachable(member.node())
                        && freeDiskBytes.apply(member.node()).orElse(Long.MAX_VALUE) < FREE_BYTES_MIN) {
                    throw new PlanRefused("the disk of " + member.name() + " is full");
                }
            }
            Value content = evaluate(epoch);
            if (content == null) {
                throw new PlanRefused("the libraries stay the same");
            }
            isProposed = true;
            return epoch.nextWithFunctions(content);
        }

        private Outcome outcomeAfter(Throwable failure) {
            Outcome outcome = unchanged;
            if (outcome != null) {
                return outcome;
            } else if (!isProposed) {
                Throwable refusal = failure.getCause() == null ? failure : failure.getCause();
                throw new CommandError(
                        "TRYAGAIN", "the functions cannot be changed now; not executed: " + refusal.getMessage());
            }
            // This node may have skipped the epoch that it has proposed.
            FormedCluster epoch = epochs.formed();
            if (change.isAppliedIn(known.catalogOf(epoch))) {
                return new Outcome(change.reply(), epoch.functionsVersion(), true);
            }
            throw new CommandError(
                    "UNKNOWN",
                    "the stewards have not confirmed the change of the functions, so it may or may not take effect."
                            + " Send the command again");
        }
    }
}
