package io.murmur.shard.health;

import io.murmur.consensus.group.message.CrossGroup;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.engine.Sequenced;
import io.murmur.engine.WriteKind;
import io.murmur.machine.NodeId;
import io.murmur.resp.Request;
import io.murmur.shard.context.ShardContext;
import io.murmur.shard.context.ShardLoop;
import io.murmur.shard.hosting.Peers;
import io.murmur.shard.hosting.ShardFiles;
import io.murmur.shard.peers.DiskStates;
import io.murmur.storage.FreeSpace;
import io.murmur.storage.failure.ProblemLogLimiter;
import io.murmur.storage.log.Log;
import io.murmur.storage.rows.RowFiles;
import io.murmur.storage.rows.RowScrub;
import io.murmur.storage.rows.StoredRows;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Watches the shard's disk for low space and for corrupt rows. Used only on the shard's thread.
///
/// - When the disk is full, the replicas pause. They resume when there is free space.
/// - When a background thread finds a corrupt row, the replicas keep running. The other rows are intact, and a
///   majority may depend on them.
/// - When a corrupt row interrupts a replica, all replicas stop, because their state in memory is then unknown.
///
/// After either kind of corruption, [DamageRepair] has the files replaced as soon as that is safe.
public final class DiskWatch {

    public static final int TICK_MILLIS = 100;

    private static final Logger LOG = LoggerFactory.getLogger(DiskWatch.class);

    private final ShardLoop loop;
    private final Peers peers;
    private final DiskStates states;
    private final ShardFiles files;
    private final ShardContext context;
    private final Supplier<DamageRepair> repairFactory;
    private final ProblemLogLimiter shortageLogLimiter = new ProblemLogLimiter();
    private Predicate<Request> isWrite = _ -> true;
    private @Nullable RowScrub scrub;
    /// The pending repair. It is not null while the rows are known to be corrupt.
    private volatile @Nullable DamageRepair repair;

    /// The reason why the replicas have not been able to write since the node started, or null once they have been
    /// able to.
    private volatile @Nullable String startObstacle = "prepares its log";

    public DiskWatch(
            ShardLoop loop, Peers peers, ShardFiles files, ShardContext context, Supplier<DamageRepair> repairFactory) {
        this.loop = loop;
        this.peers = peers;
        this.states = peers.disks;
        this.files = files;
        this.context = context;
        this.repairFactory = repairFactory;
    }

    /// Starts the scrub, which reads all rows in the background to find corruption.
    ///
    /// @param isWriteCommand tests whether a command is a write, which is rejected while the disks are full
    public void startScrub(RowScrub rowScrub, Predicate<Request> isWriteCommand) {
        isWrite = isWriteCommand;
        scrub = rowScrub;
        scrubPage(files.stored());
    }

    private void scrubPage(StoredRows stored) {
        RowScrub rowScrub = scrub;
        if (rowScrub != null && repair == null && files.uses(stored)) {
            files.readInBackground(() -> {
                Long pauseMillis = stored.whileOpen(() -> rowScrub.readPage(stored));
                if (pauseMillis != null) {
                    loop.schedule(() -> scrubPage(stored), pauseMillis);
                }
            });
        }
    }

    /// Returns whether an operation must be rejected because it writes and too few replicas have disk space. Commands
    /// that remove data may use the reserve. An operation that may drain a queue is passed on to the leader, which
    /// judges its effects (`RoomCheck`).
    public boolean refuses(GroupOperation operation, List<NodeId> members) {
        // The flag says whether the disks' reserve may be used.
        if (!states.lacksDiskSpace(members, false)) {
            return false;
        }
        // The reply of an operation with a sequence number is stored, so even a read in such an operation writes to
        // disk.
        boolean isSequenced = operation.commands().stream().anyMatch(command -> command.is(0, Sequenced.RUN));
        return operation.commands().stream()
                .filter(command -> !Sequenced.isOpeningCommand(command))
                .map(Sequenced::unwrap)
                .filter(command -> isSequenced || isWrite.test(command))
                .anyMatch(write -> !mayUseReserve(write, operation) || states.lacksDiskSpace(members, true));
    }

    private boolean mayUseReserve(Request write, GroupOperation operation) {
        WriteKind kind = WriteKind.of(write);
        // No single leader sees all effects of an operation across groups.
        boolean isJudgedByLeader = context.leadersCheckDiskRoom()
                && !(operation instanceof CrossGroup)
                && (kind != WriteKind.ADDITION || operation instanceof GroupOperation.Transaction);
        return kind == WriteKind.REMOVAL || isJudgedByLeader;
    }

    public void tick() {
        states.announce(files.isInUse() ? currentDiskState(files.log()) : DiskStates.State.DAMAGED, peers.now());
        if (startObstacle != null && scrub != null) {
            if (states.stateOf(peers.self()) == DiskStates.State.FULL) {
                startObstacle = "waits for free disk space";
            } else if (!files.isInUse() || files.log().hasSpace()) {
                startObstacle = null;
            }
        }
        if (repair != null) {
            repair.tick();
        }
    }

    /// Returns the reason why the replicas have not been able to write since the node started, or null once they have
    /// been able to. May be called from any thread.
    public @Nullable String startObstacle() {
        return startObstacle;
    }

    private DiskStates.State currentDiskState(Log log) {
        FreeSpace freeSpace = files.currentFreeSpace();
        IOException logShortage = log.spaceError();
        if (logShortage != null) {
            log.prepareSegments();
        }
        boolean isFull = freeSpace == FreeSpace.NONE || logShortage != null;
        switch (shortageLogLimiter.update(isFull, peers.now().nanos())) {
            case NONE -> {}
            case BEGAN, LASTS ->
                LOG.warn(
                        "The replicas of {} namespaces are paused until the disk has free space: {}",
                        files.protocolNames(),
                        logShortage == null
                                ? "less than a quarter of murmur.storage.reserve is left"
                                : logShortage.getMessage());
            case ENDED -> LOG.info("The replicas of {} namespaces have disk space again", files.protocolNames());
        }
        if (isFull) {
            return DiskStates.State.FULL;
        } else if (freeSpace == FreeSpace.RESERVE_LOW && context.leadersCheckDiskRoom()) {
            return DiskStates.State.RESERVE_LOW;
        }
        return freeSpace == FreeSpace.ENOUGH ? DiskStates.State.FINE : DiskStates.State.NEARLY_FULL;
    }

    /// Records that corrupt rows were found, and returns the pending repair.
    public DamageRepair reportDamage(String damage) {
        if (repair == null) {
            LOG.error("Rows of {} namespaces are corrupt: {}", files.protocolNames(), damage);
            repair = repairFactory.get();
            if (scrub != null) {
                scrub.recordDamage();
            }
        }
        return repair;
    }

    /// Returns the pending repair, or null if no rows are known to be corrupt.
    @Nullable
    DamageRepair repair() {
        return repair;
    }

    public boolean isDamaged() {
        return repair != null;
    }

    /// Ends the repair after the corrupt files have been moved aside and the shard has opened empty ones.
    public void onFilesReplaced() {
        Path aside = RowFiles.setAsidePath(files.disk().path());
        LOG.warn("The corrupt files were moved to {}; this node fetches their rows from the other replicas", aside);
        repair = null;
        endScrub();
        scrubPage(files.stored());
    }

    /// Resets the scrub. Must be called when the row store has been closed.
    public void endScrub() {
        if (scrub != null) {
            scrub.reset();
        }
    }
}
