package io.murmur.sim;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.cluster.namespace.ReadRepair;
import io.murmur.leaderless.operation.ReplicationLimits;
import io.murmur.leaderless.replica.ReplicaLimits;
import io.murmur.leaderless.rows.RowLimits;
import io.murmur.sim.epochs.SimEpochs;
import java.util.SplittableRandom;

/// The options that one seed draws. It first draws which faults are on and how strong they are (swarm testing), and
/// then the shape of the cluster and the load.
///
/// @param replicas the number of replicas, N
/// @param lossPercent the percentage of messages that are lost during faults. The other percentages work alike.
/// @param crashes the number of crashes and restarts during the run
/// @param synced whether "durable" means on disk. If not, a crash may lose acknowledged writes.
/// @param cleanStops whether processes may also be shut down cleanly
/// @param losesDataDirectory whether one node's database is replaced once by an older copy
/// @param losesIdentity whether that node's identity file is replaced too, so that only other nodes can detect the
///     loss
/// @param unaskedBytesMax the largest object that every replica sends whole in reply to a read. Larger objects are
///     sent as digests.
/// @param listsKeys whether clients also list and count keys
/// @param refusalPeriods how often a node refuses requests for a while, because its disk is full, its clock is ahead,
///     or its rows are unreadable
/// @param asksAllSometimes whether clients sometimes require all replicas instead of a quorum
/// @param lastWriterWins whether the namespace shows only the last value instead of all siblings
/// @param expires whether values may get an expiry, see [#setsExpiries]
/// @param exchanges whether nodes compare their replicas (anti-entropy). If not, only reads repair replicas.
/// @param incrementsNumbers whether clients increment numbers. All values are then numbers.
/// @param changesCollections whether keys are sets and hashes. It has no effect if clients increment numbers.
/// @param passive whether a write is durable on one replica and the other replicas fetch it. W is then 1.
/// @param addsToHyperLogLogs whether clients add to HyperLogLogs. They then use neither counters nor collections.
/// @param sessions whether each client has a session, in which it also reads from a single replica
/// @param sloppy whether fallback nodes accept writes for unreachable replicas (sloppy quorum)
/// @param repair how reads repair replicas that are behind
/// @param sendsChanges whether replicas receive only the delta of an object, even if that saves little
/// @param addsToElements whether clients that change elements increment fields of hashes. Values are then numbers.
/// @param inFlightMax the number of operations that a coordinator executes at the same time
/// @param hidesSkippedCounters whether a node crashes before it loses its data directory, and the other nodes do not
///     learn which counters it skipped. They then know events beyond a gap that is never filled.
record Options(
        int nodes,
        int replicas,
        int writeQuorum,
        int readQuorum,
        int partitions,
        int keys,
        int clients,
        int operationsPerClient,
        int lanes,
        long leaseSize,
        long syncMillisMax,
        int lossPercent,
        int duplicatePercent,
        int latePercent,
        int partitionsOfNetwork,
        int crashes,
        int pauses,
        boolean clocksWrong,
        boolean cleanStops,
        boolean losesDataDirectory,
        boolean losesIdentity,
        boolean synced,
        int unaskedBytesMax,
        boolean listsKeys,
        int refusalPeriods,
        boolean asksAllSometimes,
        boolean lastWriterWins,
        int inFlightMax,
        boolean exchanges,
        boolean expires,
        boolean incrementsNumbers,
        boolean changesCollections,
        boolean passive,
        boolean sessions,
        boolean addsToHyperLogLogs,
        int corruptRows,
        boolean sloppy,
        ReadRepair repair,
        boolean sendsChanges,
        boolean addsToElements,
        boolean hidesSkippedCounters) {

    /// A mode is on if its random draw gives the mode's value. The values are chosen so that the seeds which tests
    /// name keep their runs.
    private static final int PASSIVE = 0;

    private static final int IN_SESSIONS = 2;

    private static final int ADDING_TO_HYPER_LOG_LOGS = 7;

    private static final int CORRUPTING_ROWS = 2;

    private static final int SLOPPY = 2;

    private static final int REPAIRING_LATER = 1;

    private static final int SENDING_CHANGES = 4;

    private static final int ADDING_TO_ELEMENTS = 0;

    private static final int HIDING_SKIPPED_COUNTERS = 1;

    private static final int NODES_MAX = 5;

    /// The number of additional network partitions in runs with sloppy quorums. Fallback nodes are used only when
    /// too few replicas are reachable.
    private static final int EXTRA_PARTITIONS = 3;

    static Options draw(SplittableRandom random) {
        int nodes = NODES_MAX - 2 + random.nextInt(3);
        int replicas = random.nextInt(6) == 0 ? Math.min(nodes, 5) : 3;
        int majority = replicas / 2 + 1;
        boolean heavy = random.nextInt(4) != 0;
        Options options = new Options(
                nodes,
                replicas,
                majority,
                replicas - majority + 1 + (random.nextInt(4) == 0 ? 1 : 0) * (replicas > majority ? 1 : 0),
                1 << random.nextInt(3),
                1 + random.nextInt(5),
                2 + random.nextInt(4),
                10 + random.nextInt(25),
                1 + random.nextInt(3),
                random.nextBoolean() ? 4 : 20,
                random.nextInt(3) == 0 ? 60 : 2,
                heavy && random.nextBoolean() ? random.nextInt(25) : 0,
                heavy && random.nextBoolean() ? random.nextInt(20) : 0,
                heavy && random.nextBoolean() ? random.nextInt(10) : 0,
                heavy ? random.nextInt(4) : 0,
                heavy ? random.nextInt(5) : 0,
                random.nextInt(3),
                random.nextInt(3) == 0,
                random.nextBoolean(),
                random.nextInt(4) == 0,
                random.nextBoolean(),
                random.nextInt(8) != 0,
                random.nextInt(3) == 0 ? random.nextInt(200) : ReplicationLimits.DEFAULT.inlineObjectBytesMax(),
                random.nextInt(3) == 0,
                heavy && random.nextBoolean() ? 1 + random.nextInt(4) : 0,
                random.nextInt(3) == 0,
                random.nextInt(3) == 0,
                random.nextInt(5) == 0 ? 1 + random.nextInt(2) : ReplicationLimits.DEFAULT.inFlightMax(),
                random.nextInt(3) != 0,
                random.nextInt(2) == 0,
                random.nextInt(3) == 0,
                random.nextInt(2) == 1,
                false,
                false,
                false,
                0,
                false,
                ReadRepair.BLOCKING,
                false,
                false,
                false);
        Options drawn = random.nextInt(8) == PASSIVE ? options.passively(random.nextBoolean()) : options;
        Modes modes = drawn.modes();
        modes = random.nextInt(8) == IN_SESSIONS ? modes.inSessions() : modes;
        modes = random.nextInt(9) == ADDING_TO_HYPER_LOG_LOGS ? modes.addingToHyperLogLogs() : modes;
        boolean corruptRows = random.nextInt(4) == CORRUPTING_ROWS && drawn.keepsEnoughCopies();
        modes = corruptRows ? modes.withCorruptRows(1 + random.nextInt(6)) : modes;
        boolean sloppy =
                random.nextInt(5) == SLOPPY && drawn.hasSubstitutes() && modes.corruptRows() == 0 && !modes.sessions();
        modes = sloppy ? modes.sloppily() : modes;
        boolean repairsLater = random.nextInt(10) == REPAIRING_LATER && drawn.exchanges;
        modes = repairsLater ? modes.repairing(random.nextBoolean() ? ReadRepair.ASYNC : ReadRepair.OFF) : modes;
        return drawn.with(drawn.writeQuorum, drawn.readQuorum, drawn.drawMore(modes, random));
    }

    private Modes drawMore(Modes drawn, SplittableRandom random) {
        Modes modes = drawn;
        modes = random.nextInt(7) >= SENDING_CHANGES && !modes.passive() ? modes.sendingChanges() : modes;
        modes = random.nextInt(2) == ADDING_TO_ELEMENTS ? modes.addingToElements() : modes;
        return random.nextInt(2) == HIDING_SKIPPED_COUNTERS && losesDataDirectory
                ? modes.hidingSkippedCounters()
                : modes;
    }

    /// The options that are drawn last.
    private record Modes(
            boolean passive,
            boolean sessions,
            boolean addsToHyperLogLogs,
            int corruptRows,
            boolean sloppy,
            ReadRepair repair,
            boolean sendsChanges,
            boolean addsToElements,
            boolean hidesSkippedCounters) {

        Modes inSessions() {
            return new Modes(
                    passive, true, false, 0, false, repair, sendsChanges, addsToElements, hidesSkippedCounters);
        }

        Modes addingToHyperLogLogs() {
            return new Modes(
                    passive, sessions, true, 0, false, repair, sendsChanges, addsToElements, hidesSkippedCounters);
        }

        Modes withCorruptRows(int rows) {
            return new Modes(
                    false,
                    sessions,
                    addsToHyperLogLogs,
                    rows,
                    false,
                    repair,
                    sendsChanges,
                    addsToElements,
                    hidesSkippedCounters);
        }

        Modes sloppily() {
            return new Modes(
                    passive,
                    false,
                    addsToHyperLogLogs,
                    0,
                    true,
                    repair,
                    sendsChanges,
                    addsToElements,
                    hidesSkippedCounters);
        }

        Modes repairing(ReadRepair other) {
            return new Modes(
                    passive,
                    sessions,
                    addsToHyperLogLogs,
                    corruptRows,
                    sloppy,
                    other,
                    sendsChanges,
                    addsToElements,
                    hidesSkippedCounters);
        }

        Modes addingToElements() {
            return new Modes(
                    passive,
                    sessions,
                    addsToHyperLogLogs,
                    corruptRows,
                    sloppy,
                    repair,
                    sendsChanges,
                    true,
                    hidesSkippedCounters);
        }

        Modes sendingChanges() {
            return new Modes(
                    passive,
                    sessions,
                    addsToHyperLogLogs,
                    corruptRows,
                    sloppy,
                    repair,
                    true,
                    addsToElements,
                    hidesSkippedCounters);
        }

        Modes hidingSkippedCounters() {
            return new Modes(
                    passive,
                    sessions,
                    addsToHyperLogLogs,
                    corruptRows,
                    sloppy,
                    repair,
                    sendsChanges,
                    addsToElements,
                    true);
        }
    }

    private Modes modes() {
        return new Modes(
                passive,
                sessions,
                addsToHyperLogLogs,
                corruptRows,
                sloppy,
                repair,
                sendsChanges,
                addsToElements,
                hidesSkippedCounters);
    }

    /// Returns whether other nodes also hold every acknowledged write when the rows of one node become corrupt.
    private boolean keepsEnoughCopies() {
        return exchanges && synced && !losesDataDirectory && !asksAllSometimes && !passive;
    }

    /// Returns the changes that an operator may make without giving up a guarantee.
    SimEpochs.Liberties liberties() {
        return new SimEpochs.Liberties(!passive, keepsEnoughCopies());
    }

    /// Returns whether the run may move replicas. Only replicas restore corrupt rows, so a corrupt row on a joining
    /// or leaving node would block the plan.
    boolean allowsMoves() {
        return exchanges && nodes > replicas && corruptRows == 0;
    }

    /// Returns the same options for a passive namespace.
    ///
    /// @param readsAll whether reads ask all replicas, so that they miss no write
    private Options passively(boolean readsAll) {
        Modes modes = new Modes(
                true,
                sessions,
                addsToHyperLogLogs,
                corruptRows,
                sloppy,
                repair,
                sendsChanges,
                addsToElements,
                hidesSkippedCounters);
        return with(1, readsAll ? replicas : replicas / 2 + 1, modes);
    }

    /// Returns the same options with R = 1.
    Options readingOneReplica() {
        return with(writeQuorum, 1, modes());
    }

    private Options with(int usualWriteQuorum, int usualReadQuorum, Modes modes) {
        return new Options(
                modes.sloppy() ? NODES_MAX : nodes,
                replicas,
                usualWriteQuorum,
                usualReadQuorum,
                partitions,
                keys,
                clients,
                operationsPerClient,
                lanes,
                leaseSize,
                syncMillisMax,
                lossPercent,
                duplicatePercent,
                latePercent,
                modes.sloppy() ? partitionsOfNetwork + EXTRA_PARTITIONS : partitionsOfNetwork,
                crashes,
                pauses,
                clocksWrong,
                cleanStops,
                losesDataDirectory,
                losesIdentity,
                synced,
                unaskedBytesMax,
                listsKeys,
                refusalPeriods,
                asksAllSometimes,
                lastWriterWins,
                inFlightMax,
                exchanges,
                expires,
                incrementsNumbers && !modes.addsToHyperLogLogs(),
                changesCollections && !modes.addsToHyperLogLogs(),
                modes.passive(),
                modes.sessions(),
                modes.addsToHyperLogLogs(),
                modes.corruptRows(),
                modes.sloppy(),
                modes.repair(),
                modes.sendsChanges(),
                modes.addsToElements(),
                modes.hidesSkippedCounters());
    }

    /// Returns whether the run has nodes that can act as fallback nodes, and anti-entropy that hands their writes
    /// back to the replicas.
    private boolean hasSubstitutes() {
        return replicas < NODES_MAX && exchanges;
    }

    /// Returns whether pulls alone make the replicas converge. That requires that no node forgets which events it
    /// announced, and that no node was sent events that it could not store.
    boolean pullsAlone() {
        return passive && !exchanges && crashes == 0 && !losesDataDirectory && refusalPeriods == 0;
    }

    /// Returns whether each read from a majority must be at least as new as the previous read.
    boolean readsGoForward() {
        return 2 * readQuorum > replicas && repair == ReadRepair.BLOCKING;
    }

    /// Returns whether a read quorum always overlaps a write quorum.
    boolean readsMeetWrites() {
        return readQuorum + writeQuorum > replicas && !sloppy;
    }

    /// Returns whether clients give values an expiry. They do so only if clocks are correct and purges are
    /// reliable.
    boolean setsExpiries() {
        return expires && !clocksWrong && !losesDataDirectory && exchanges;
    }

    /// Returns the conflict rule of the namespace.
    ConflictRule conflict() {
        return lastWriterWins ? ConflictRule.LAST_WRITER : ConflictRule.SIBLINGS;
    }

    /// Returns whether clients change elements.
    boolean changesElements() {
        return changesCollections && !incrementsNumbers;
    }

    /// Returns whether clients increment fields of hashes. The sums of passive namespaces are not checked.
    boolean incrementsElements() {
        return addsToElements && changesElements() && !passive;
    }

    /// Returns whether clients change elements or add to HyperLogLogs. The history then records the mutation of
    /// each write.
    boolean changesParts() {
        return changesElements() || addsToHyperLogLogs;
    }

    /// Returns whether all of these hold: messages arrive in time unless the network is partitioned, no node is
    /// overloaded, and a restarted node serves without waiting for all other nodes ([SimNode]).
    boolean isTimely() {
        return inFlightMax >= clients && lossPercent == 0 && latePercent == 0 && !(losesDataDirectory && losesIdentity);
    }

    ReplicaLimits limits() {
        return limits(RowLimits.above(0));
    }

    ReplicaLimits limits(RowLimits rows) {
        return new ReplicaLimits(leaseSize, 64, 100, 500, 100, rows);
    }

    ReplicationLimits replicationLimits() {
        ReplicationLimits usual = ReplicationLimits.DEFAULT;
        return new ReplicationLimits(
                inFlightMax,
                usual.tickMillis(),
                usual.resendMillis(),
                usual.hedgeMillis(),
                unaskedBytesMax,
                usual.gapNoticeAttemptsMax(),
                sendsChanges ? 0 : Integer.MAX_VALUE,
                usual.readBytesMax());
    }
}
