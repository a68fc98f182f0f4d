package io.murmur.shard;

import io.murmur.consensus.group.GroupOperation;
import io.murmur.engine.Sequenced;
import io.murmur.log.Log;
import io.murmur.machine.NodeId;
import io.murmur.resp.Request;
import io.murmur.storage.Room;
import io.murmur.storage.failure.LastingTrouble;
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

/// Watches the disk of a shard for lack of room and for corrupt rows. For the thread of the shard.
///
/// - Without room the replicas pause, and go on when there is some.
/// - Damage that another thread has found stops nothing: the other rows are good, and a majority may need them.
/// - Damage that interrupts a replica stops all of them, since nobody knows what they hold in memory then.
/// - In both cases [DamageRepair] has the files replaced as soon as that is safe.
final class DiskWatch {

    static final int TICK_MILLIS = 100;

    private static final Logger LOG = LoggerFactory.getLogger(DiskWatch.class);

    private final ShardLoop loop;
    private final Peers peers;
    private final DiskStates states;
    private final ShardFiles files;
    private final Supplier<DamageRepair> repairs;
    private final LastingTrouble shortage = new LastingTrouble();
    private Predicate<Request> isWrite = _ -> true;
    private @Nullable RowScrub scrub;
    /// Set while the rows are known to be damaged.
    private @Nullable DamageRepair repair;

    /// Until the replicas could write for the first time since the start.
    private volatile @Nullable String startObstacle = "prepares its log";

    DiskWatch(ShardLoop loop, Peers peers, ShardFiles files, Supplier<DamageRepair> repairs) {
        this.loop = loop;
        this.peers = peers;
        this.states = peers.disks;
        this.files = files;
        this.repairs = repairs;
    }

    void begin(RowScrub reading, Predicate<Request> writes) {
        isWrite = writes;
        scrub = reading;
        scrubPage(files.stored());
    }

    private void scrubPage(StoredRows stored) {
        RowScrub reading = scrub;
        if (reading != null && repair == null && files.uses(stored)) {
            files.readAside(() -> {
                Long pause = stored.whileOpen(() -> reading.readPage(stored));
                if (pause != null) {
                    loop.schedule(() -> scrubPage(stored), pause);
                }
            });
        }
    }

    /// Whether an operation would write, though too few of the replicas have room. Removals may use the reserve.
    boolean refuses(GroupOperation operation, List<NodeId> members) {
        if (!states.lacksRoom(members, false)) {
            return false;
        }
        // The reply to a sequenced operation is stored, so even its reads write.
        boolean isSequenced = operation.commands().stream().anyMatch(command -> command.is(0, Sequenced.RUN));
        return operation.commands().stream()
                .filter(command -> !Sequenced.opens(command))
                .map(Sequenced::unwrap)
                .filter(command -> isSequenced || isWrite.test(command))
                .anyMatch(write -> !Removals.include(write) || states.lacksRoom(members, true));
    }

    void tick() {
        states.announce(files.isInUse() ? stateWith(files.log()) : DiskStates.State.DAMAGED, peers.now());
        if (startObstacle != null && scrub != null) {
            if (states.of(peers.self()) == DiskStates.State.FULL) {
                startObstacle = "waits for free disk space";
            } else if (!files.isInUse() || files.log().hasRoom()) {
                startObstacle = null;
            }
        }
        if (repair != null) {
            repair.tick();
        }
    }

    /// On any thread.
    @Nullable
    String startObstacle() {
        return startObstacle;
    }

    private DiskStates.State stateWith(Log log) {
        Room left = files.room();
        IOException ofLog = log.shortage();
        if (ofLog != null) {
            log.makeRoom();
        }
        boolean isFull = left == Room.NONE || ofLog != null;
        switch (shortage.note(isFull, peers.now().nanos())) {
            case NONE -> {}
            case BEGAN, LASTS ->
                LOG.warn(
                        "The replicas of {} namespaces pause until the disk has room: {}",
                        files.protocolWords(),
                        ofLog == null ? "less than a quarter of murmur.storage.reserve is left" : ofLog.getMessage());
            case ENDED -> LOG.info("The replicas of {} namespaces have room again", files.protocolWords());
        }
        return isFull
                ? DiskStates.State.FULL
                : left == Room.RESERVE ? DiskStates.State.NEARLY_FULL : DiskStates.State.FINE;
    }

    /// Notes damage, and returns what repairs it.
    DamageRepair found(String damage) {
        if (repair == null) {
            LOG.error("Rows of {} namespaces are corrupt: {}", files.protocolWords(), damage);
            repair = repairs.get();
            if (scrub != null) {
                scrub.noteFlaw();
            }
        }
        return repair;
    }

    /// Null unless the rows are known to be damaged.
    @Nullable
    DamageRepair repair() {
        return repair;
    }

    boolean isDamaged() {
        return repair != null;
    }

    /// The corrupt files were set aside, and the shard has empty ones.
    void replaced() {
        Path aside = RowFiles.asideOf(files.disk().path());
        LOG.warn("The corrupt files were moved to {}; this node fetches their rows from the other replicas", aside);
        repair = null;
        endScrub();
        scrubPage(files.stored());
    }

    /// Call it when the rows are closed.
    void endScrub() {
        if (scrub != null) {
            scrub.reset();
        }
    }
}
