package io.murmur.sim;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.cluster.namespace.ReadRepair;
import io.murmur.leaderless.operation.ReplicationLimits;
import io.murmur.leaderless.replica.ReplicaLimits;
import io.murmur.sim.epochs.SimEpochs;
import java.util.SplittableRandom;

/// What one seed draws: first which faults are on and how strong (swarm testing), then the shape of cluster and
/// load.
///
/// @param replicas N
/// @param lossPercent of messages lost while the network is bad; likewise the other percentages
/// @param crashes crashes and restarts during the run
/// @param synced whether "durable" means on the disk; if not, a crash may lose what was acknowledged
/// @param cleanStops whether processes may also be stopped in order
/// @param losesDataDirectory whether one node's database is replaced once by an older copy
/// @param losesIdentity whether its identity file is replaced too, so that only other nodes can notice
/// @param unaskedBytesMax every replica that a read asks sends objects up to this size whole, larger ones as
///     digests
/// @param listsKeys whether clients also list and count keys
/// @param refusalPeriods how often a node refuses for a while: its disk is full, its clock is ahead, or its
///     rows are unreadable
/// @param asksAllSometimes whether clients sometimes ask for all replicas instead of a quorum
/// @param lastWriterWins the rule of the namespace: one value or all siblings
/// @param expires whether values may get an expiry, see [#setsExpiries]
/// @param exchanges whether nodes compare their replicas (anti-entropy); if not, only reads repair
/// @param incrementsNumbers whether clients increment numbers; all values are then numbers
/// @param changesCollections whether keys are sets and hashes, unless clients increment numbers
/// @param passive whether a write is durable on one replica and the others fetch it; W is then 1
/// @param addsToHyperLogLogs whether clients add to HyperLogLogs; then they use neither counters nor
///     collections
/// @param sessions whether each client has a session, in which it also reads at one replica
/// @param sloppy whether other nodes take writes for replicas that cannot be reached (sloppy quorum)
/// @param repair what reads do for replicas that are behind
/// @param sendsChanges whether replicas are sent only the change of an object, however little that saves
/// @param addsToElements whether clients increment fields of hashes, if they change elements; values are then
///     numbers
/// @param inFlightMax how many operations a coordinator carries out at once
/// @param hidesSkippedCounters whether a node crashes before it loses its data directory and the others do not
///     learn which counters it skipped: they then know events behind a gap that is never filled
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

    /// A mode is on if its draw gives this value. The values keep runs of the seeds that tests name unchanged.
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

    /// Additional network partitions of sloppy runs: substitutes are used only where too few replicas can be
    /// reached.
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
                random.nextInt(3) == 0 ? random.nextInt(200) : ReplicationLimits.DEFAULT.unaskedBytesMax(),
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

    /// Whether other nodes also hold everything acknowledged, where rows of one node become corrupt.
    private boolean keepsEnoughCopies() {
        return exchanges && synced && !losesDataDirectory && !asksAllSometimes && !passive;
    }

    /// What an operator may do without giving up a guarantee.
    SimEpochs.Liberties liberties() {
        return new SimEpochs.Liberties(!passive, keepsEnoughCopies());
    }

    /// Only replicas restore corrupt rows, so one on a node that joins or leaves holds up its plan.
    boolean allowsMoves() {
        return exchanges && nodes > replicas && corruptRows == 0;
    }

    /// The same options for a passive namespace.
    ///
    /// @param readsAll whether reads ask all replicas, so that they miss nothing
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

    /// Whether there are nodes that can act as substitutes for replicas, and exchanges that hand their writes
    /// back.
    private boolean hasSubstitutes() {
        return replicas < NODES_MAX && exchanges;
    }

    /// Whether pulls alone bring the replicas together: no node forgets which events it announced, and no node
    /// was sent events that it could not store.
    boolean pullsAlone() {
        return passive && !exchanges && crashes == 0 && !losesDataDirectory && refusalPeriods == 0;
    }

    /// Whether each read at a majority must show at least what the read before it showed.
    boolean readsGoForward() {
        return 2 * readQuorum > replicas && repair == ReadRepair.BLOCKING;
    }

    /// Whether a read quorum always overlaps a write quorum.
    boolean readsMeetWrites() {
        return readQuorum + writeQuorum > replicas && !sloppy;
    }

    /// Whether clients give values an expiry. They do so only where clocks are right and purges are reliable.
    boolean setsExpiries() {
        return expires && !clocksWrong && !losesDataDirectory && exchanges;
    }

    /// The rule of the namespace.
    ConflictRule conflict() {
        return lastWriterWins ? ConflictRule.LAST_WRITER : ConflictRule.SIBLINGS;
    }

    /// Whether clients change elements.
    boolean changesElements() {
        return changesCollections && !incrementsNumbers;
    }

    /// Whether clients increment fields of hashes. The sums of passive namespaces are not checked.
    boolean incrementsElements() {
        return addsToElements && changesElements() && !passive;
    }

    /// Whether clients change elements or add to HyperLogLogs. The history then records the mutation of each
    /// write.
    boolean changesParts() {
        return changesElements() || addsToHyperLogLogs;
    }

    /// Whether messages arrive in time unless there is a network partition, no node is overloaded, and a
    /// restarted node serves without waiting for all others ([SimNode]).
    boolean isTimely() {
        return inFlightMax >= clients && lossPercent == 0 && latePercent == 0 && !(losesDataDirectory && losesIdentity);
    }

    ReplicaLimits limits() {
        return new ReplicaLimits(leaseSize, 64, 100, 500, 100);
    }

    ReplicationLimits replicationLimits() {
        ReplicationLimits usual = ReplicationLimits.DEFAULT;
        return new ReplicationLimits(
                inFlightMax,
                usual.tickMillis(),
                usual.resendMillis(),
                usual.hedgeMillis(),
                unaskedBytesMax,
                usual.voidAttemptsMax(),
                sendsChanges ? 0 : Integer.MAX_VALUE,
                usual.readBytesMax());
    }
}
