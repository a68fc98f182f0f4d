package io.murmur.consensus.paxos;

import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.machine.Invariant;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import java.util.List;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/// One pass over the registers of a group, page by page, that brings this replica up to date. Each page is read from
/// all replicas with a [Survey]. A sweep is cancelled when the epoch changes. Not thread-safe.
///
/// A sweep copies a value only if a majority holds it. Every other register is decided again with a prepare and an
/// accept. Copying a value that is not chosen would accept it in spite of any promises that the replica has
/// forgotten.
///
/// Every sweep except a repair first begins a new *era*, the most significant part of a ballot. No earlier ballot can
/// then be chosen for a key that the sweep has already passed:
///
/// 1. It reads the last era from a majority.
/// 2. It reserves the next era at a majority.
/// 3. It makes each replica refuse the ballots of earlier eras before that replica reads a page.
final class Sweep {

    /// If this replica is behind in more registers of a page than this, or in most of them, the sweep requests the
    /// values. Copying them then costs less than deciding each register again.
    private static final int COPY_THRESHOLD = 8;

    private static final int ALL_RANGES = (1 << Ledger.RANGE_COUNT) - 1;
    private static final WantedRows NO_ROWS = new WantedRows(null, 0);

    enum Purpose {
        /// A replica that does not vote yet gets the chosen values from a majority.
        FILL,
        /// After the loss of a majority, a replica gets the latest values of all surviving replicas.
        RECOVER,
        /// In the joint stage of a move, a majority of the new replicas gets each chosen value.
        MOVE,
        /// A voter gets the writes that it has missed.
        REPAIR
    }

    private enum Phase {
        READ_ERA,
        RESERVE_ERA,
        PAGES,
        DONE
    }

    /// The parts of a replica that a sweep uses.
    record Dependencies(ReplicaContext context, Acceptor acceptor, Proposer proposer, PaxosNode node) {}

    final Purpose purpose;

    private final ReplicaContext context;
    private final Acceptor acceptor;
    private final Proposer proposer;
    private final PaxosNode node;
    private final List<NodeId> survivors;
    private final int ranges;

    private Phase phase;
    private long era;
    private PurgeHistory purgeHistory = PurgeHistory.NONE;
    private Key pageStart;
    private @Nullable Survey survey;
    private @Nullable NodeId valueSource;
    private boolean withValues;
    private long purgeCountAtPageStart;
    private int pendingDecisions;
    private boolean hasChanged;

    /// The key after which to continue when the registers of this page are decided, or null after the last page.
    private @Nullable Key nextPageStart;

    /// Creates a sweep.
    ///
    /// @param survivors the replicas that a recovery reads from
    /// @param ranges a bit set of the key ranges to visit, which must not be empty
    private Sweep(Dependencies dependencies, Purpose purpose, List<NodeId> survivors, int ranges) {
        this.context = dependencies.context();
        this.acceptor = dependencies.acceptor();
        this.proposer = dependencies.proposer();
        this.node = dependencies.node();
        this.purpose = purpose;
        this.survivors = survivors;
        this.ranges = ranges;
        this.phase = purpose == Purpose.REPAIR ? Phase.PAGES : Phase.READ_ERA;
        this.pageStart = Ledger.startOf(Integer.numberOfTrailingZeros(ranges));
        this.nextPageStart = pageStart;
        this.withValues = purpose == Purpose.FILL;
    }

    static Sweep fill(Dependencies dependencies) {
        return new Sweep(dependencies, Purpose.FILL, List.of(), ALL_RANGES);
    }

    static Sweep recover(Dependencies dependencies, List<NodeId> survivors) {
        return new Sweep(dependencies, Purpose.RECOVER, survivors, ALL_RANGES);
    }

    static Sweep move(Dependencies dependencies) {
        return new Sweep(dependencies, Purpose.MOVE, List.of(), ALL_RANGES);
    }

    /// Returns a sweep that repairs some key ranges.
    ///
    /// @param ranges a bit set of the ranges, see [Ledger#digests]
    static Sweep repair(Dependencies dependencies, int ranges) {
        return new Sweep(dependencies, Purpose.REPAIR, List.of(), ranges);
    }

    boolean isDone() {
        return phase == Phase.DONE;
    }

    /// Returns whether the sweep has found a register to copy or to decide again.
    boolean hasChanged() {
        return hasChanged;
    }

    /// Returns whether the sweep is waiting for replicas that do not reply or do not vote.
    boolean isStuck() {
        return survey != null && survey.wasResent();
    }

    /// Returns the combined purge history of the replicas that have replied.
    PurgeHistory purgeHistory() {
        return purgeHistory;
    }

    /// Ends the sweep, because it is complete or no longer needed. Rounds that are still running have no effect on
    /// it.
    void end() {
        phase = Phase.DONE;
        node.releasePermit(this);
    }

    void receive(NodeId from, PaxosMessage.Page page) {
        if (survey != null) {
            survey.receive(from, page);
        }
    }

    void tick() {
        if (survey != null) {
            survey.tick();
        }
    }

    /// Processes the pages that have arrived, and requests the next pages.
    void proceed() {
        Survey currentSurvey = survey;
        if (currentSurvey != null && isComplete(currentSurvey) && context.step.hasBatchCapacity()) {
            survey = null;
            processSurvey(currentSurvey);
        }
        if (survey != null || pendingDecisions > 0 || isDone()) {
            return;
        }
        node.releasePermit(this);
        if (phase != Phase.PAGES) {
            survey = new Survey(context, new PaxosMessage.Terms(era, 0, purgeHistory), NO_ROWS, List.of());
        } else if (nextPageStart == null) {
            end();
        } else if ((!isLimited() || context.step.mayCopy()) && node.tryAcquirePermit(this, context.step.now())) {
            pageStart = nextPageStart;
            purgeCountAtPageStart = acceptor.purgeCount();
            var rows = new WantedRows(pageStart, context.settings.pageRows());
            long activeEra = context.safeguards.has(Safeguard.NEW_ERA_BEFORE_FILL) ? era : 0;
            survey = new Survey(context, new PaxosMessage.Terms(era, activeEra, purgeHistory), rows, sourcesOfValues());
        }
    }

    private boolean isLimited() {
        return context.isBeingCopied() || context.step.limitsRepairs();
    }

    private List<NodeId> sourcesOfValues() {
        if (purpose == Purpose.RECOVER) {
            return survivors;
        }
        return withValues && valueSource != null ? List.of(valueSource) : List.of();
    }

    /// Returns whether enough replicas have replied. A majority is sufficient, but the sweep briefly waits for the
    /// other reachable replicas, because their pages can prove that more values are chosen.
    private boolean isComplete(Survey currentSurvey) {
        if (!currentSurvey.hasReplied(context.self)) {
            return false;
        } else if (purpose == Purpose.RECOVER) {
            return survivors.stream().allMatch(currentSurvey::hasReplied);
        }
        return currentSurvey.hasMajority()
                && (phase != Phase.PAGES
                        || currentSurvey.wasResent()
                        || context.allNodes().stream()
                                .allMatch(item -> currentSurvey.hasReplied(item) || !context.isReachable(item)));
    }

    private void processSurvey(Survey currentSurvey) {
        valueSource = context.replicas().voters().stream()
                .filter(item -> !item.equals(context.self) && currentSurvey.isVoter(item))
                .findFirst()
                .orElse(null);
        currentSurvey.pages().forEach(page -> purgeHistory = purgeHistory.merge(page.purgeHistory()));
        switch (phase) {
            case READ_ERA -> {
                era = 1
                        + currentSurvey.pages().stream()
                                .mapToLong(PaxosMessage.Page::era)
                                .max()
                                .orElse(0);
                // The lost disks may have known later eras, and their backups may be used in the next recovery. The
                // wall time is later than those eras.
                era = purpose == Purpose.RECOVER
                        ? Math.max(era, context.step.now().wallMillis())
                        : era;
                phase = Phase.RESERVE_ERA;
            }
            case RESERVE_ERA -> phase = Phase.PAGES;
            case PAGES -> processPage(currentSurvey);
            case DONE -> {}
        }
    }

    private void processPage(Survey currentSurvey) {
        if (isLimited()) {
            currentSurvey
                    .pages()
                    .forEach(page -> page.registers()
                            .forEach(item -> context.step.recordCopiedBytes(
                                    (long) item.key().length()
                                            + item.proposal().state().length())));
        }
        Invariant.check(purpose == Purpose.REPAIR || era > 0, "only a repair may read pages without a new era");
        NavigableMap<Key, Survey.Copies> registers = currentSurvey.registers();
        long behind = registers.values().stream()
                .filter(copies -> copies.latestAt(currentSurvey::isVoter)
                        .ballot()
                        .isAfter(copies.proposalAt(context.self).ballot()))
                .count();
        boolean hadValues = withValues || purpose == Purpose.RECOVER;
        withValues = behind > COPY_THRESHOLD || 2 * behind > registers.size();
        // If values are needed but were not requested, `nextPageStart` stays, and the same page is read again with
        // values.
        if (hadValues || !withValues) {
            nextPageStart = behind(currentSurvey.lastCoveredKey());
            registers.forEach((key, copies) -> updateRegister(key, copies, currentSurvey));
        }
    }

    /// Returns the key after which the next page begins, skipping ranges that are not swept, or null if the sweep is
    /// complete.
    private @Nullable Key behind(@Nullable Key lastKey) {
        // Shift the bit set so that bit 0 is the range of the last key.
        int remainingRanges = lastKey == null ? 0 : ranges >> Ledger.rangeOf(lastKey);
        if (lastKey == null || remainingRanges == 0) {
            return null;
        }
        return (remainingRanges & 1) != 0
                ? lastKey
                : Ledger.startOf(Ledger.rangeOf(lastKey) + Integer.numberOfTrailingZeros(remainingRanges));
    }

    private void updateRegister(Key key, Survey.Copies copies, Survey currentSurvey) {
        Proposal latest = copies.latestAt(currentSurvey::isVoter);
        Proposal chosen = context.safeguards.has(Safeguard.COPY_ONLY_CHOSEN)
                ? copies.agreedBy(Replicas.first(context.replicas().voters()))
                : latest;
        Ballot ownBallot = copies.proposalAt(context.self).ballot();
        boolean isSettled = switch (purpose) {
            case RECOVER -> replace(key, ownBallot, copies.latestAt(survivors::contains));
            case FILL -> chosen != null && replace(key, ownBallot, chosen);
            // Nothing to do if this replica is current, or if copying the chosen value makes it current.
            case REPAIR ->
                !latest.ballot().isAfter(ownBallot) || !latest.ballot().isAfter(learn(key, chosen));
            case MOVE -> chosen != null && isAtBothMajorities(key, chosen, copies, currentSurvey);
        };
        if (!isSettled) {
            decideAgain(key, latest.ballot());
        }
    }

    /// Replaces a register on a replica that does not vote. Returns false if no replica has sent the value.
    private boolean replace(Key key, Ballot ownBallot, Proposal wanted) {
        if (!ownBallot.equals(wanted.ballot()) && wanted.isComplete()) {
            copy(key, wanted);
        }
        return ownBallot.equals(wanted.ballot()) || wanted.isComplete();
    }

    /// Copies a later chosen value to a voter, unless the key may have been deleted and purged since the page was
    /// read.
    ///
    /// @return the ballot that this replica holds afterwards
    private Ballot learn(Key key, @Nullable Proposal chosen) {
        Ballot ownBallot = acceptor.held(key).ballot();
        boolean mayBePurged =
                acceptor.purgeCount() != purgeCountAtPageStart && context.safeguards.has(Safeguard.REFUSE_SEEN_BEFORE);
        if (chosen == null || !chosen.ballot().isAfter(ownBallot) || !chosen.isComplete() || mayBePurged) {
            return ownBallot;
        }
        copy(key, chosen);
        return chosen.ballot();
    }

    /// Returns whether majorities of both the old and the new replicas hold the chosen value or a later one.
    private boolean isAtBothMajorities(Key key, Proposal chosen, Survey.Copies copies, Survey currentSurvey) {
        Ballot reportedBallot = copies.proposalAt(context.self).ballot();
        Ballot ownBallot = chosen.ballot().isAfter(reportedBallot) ? learn(key, chosen) : reportedBallot;
        return context.replicas()
                .isMajority(item -> currentSurvey.isVoter(item)
                        && !chosen.ballot()
                                .isAfter(
                                        item.equals(context.self)
                                                ? ownBallot
                                                : copies.proposalAt(item).ballot()));
    }

    private void copy(Key key, Proposal proposal) {
        hasChanged = true;
        context.step.count(PaxosMeter.Event.REPAIR);
        acceptor.copy(key, proposal);
    }

    private void decideAgain(Key key, Ballot seenBallot) {
        hasChanged = true;
        context.step.count(PaxosMeter.Event.REPAIR);
        pendingDecisions++;
        proposer.rewrite(key, seenBallot, chosen -> {
            pendingDecisions--;
            if (chosen == null) {
                // The round has timed out, so read this page again.
                nextPageStart = pageStart;
            } else if (!isDone() && !acceptor.isVoter()) {
                acceptor.copy(key, chosen);
            }
        });
    }
}
