package io.murmur.consensus.paxos;

import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.WantedRows;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import java.util.List;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/// Goes through the registers of a group page by page, and brings this replica up to date. It lives within one epoch.
/// Not thread-safe.
///
/// It copies a value only if a majority holds it. Any other register is decided again, since copying an unchosen value
/// would accept it regardless of the promises that the replica may have forgotten.
///
/// Except for a repair, it first begins a new era: it reads the last one from a majority, reserves the next one there,
/// and has each replica enter that before it reads a page. So no earlier ballot can be chosen behind its back.
final class Sweep {

    /// With more differences in a page than this, or in most of its registers, copying costs less than deciding.
    private static final int FEW = 8;

    private static final int ALL_RANGES = (1 << Ledger.RANGES) - 1;
    private static final WantedRows NO_ROWS = new WantedRows(null, 0);

    enum Purpose {
        /// A replica that does not vote gets the chosen values from a majority.
        FILL,
        /// Without a majority, it gets the latest values of all replicas that are left.
        RECOVER,
        /// In the joint stage of a move, a majority of the new list gets each chosen value.
        MOVE,
        /// A voter gets what it has missed.
        REPAIR
    }

    private enum Phase {
        READ_ERA,
        RESERVE_ERA,
        PAGES,
        DONE
    }

    /// The parts of a replica that a sweep uses.
    record Parts(Site site, Acceptor acceptor, Proposer proposer, PaxosNode node) {}

    final Purpose purpose;

    private final Site site;
    private final Acceptor acceptor;
    private final Proposer proposer;
    private final PaxosNode node;
    private final List<NodeId> left;
    private final int ranges;

    private Phase phase;
    private long era;
    private Forgotten forgotten = Forgotten.NONE;
    private Key after;
    private @Nullable Survey survey;
    private @Nullable NodeId source;
    private boolean withValues;
    private long purgesBefore;
    private int deciding;
    private boolean hasChanged;

    /// Where to continue when the decisions of this page are made; null at the end.
    private @Nullable Key next;

    /// @param left the replicas that a recovery reads
    /// @param ranges as bits, at least one
    private Sweep(Parts parts, Purpose purpose, List<NodeId> left, int ranges) {
        this.site = parts.site();
        this.acceptor = parts.acceptor();
        this.proposer = parts.proposer();
        this.node = parts.node();
        this.purpose = purpose;
        this.left = left;
        this.ranges = ranges;
        this.phase = purpose == Purpose.REPAIR ? Phase.PAGES : Phase.READ_ERA;
        this.after = Ledger.startOf(Integer.numberOfTrailingZeros(ranges));
        this.next = after;
        this.withValues = purpose == Purpose.FILL;
    }

    static Sweep fill(Parts parts) {
        return new Sweep(parts, Purpose.FILL, List.of(), ALL_RANGES);
    }

    static Sweep recover(Parts parts, List<NodeId> left) {
        return new Sweep(parts, Purpose.RECOVER, left, ALL_RANGES);
    }

    static Sweep move(Parts parts) {
        return new Sweep(parts, Purpose.MOVE, List.of(), ALL_RANGES);
    }

    /// @param ranges see [Ledger#digests], as bits
    static Sweep repair(Parts parts, int ranges) {
        return new Sweep(parts, Purpose.REPAIR, List.of(), ranges);
    }

    boolean isDone() {
        return phase == Phase.DONE;
    }

    /// Whether it has found a register to copy or to decide.
    boolean hasChanged() {
        return hasChanged;
    }

    /// Whether it waits for replicas that do not answer, or do not vote.
    boolean isStuck() {
        return survey != null && survey.isLate();
    }

    /// What the replicas that have answered keep of purged registers.
    Forgotten forgotten() {
        return forgotten;
    }

    /// It is over or not needed any more. Decisions that are under way change nothing.
    void end() {
        phase = Phase.DONE;
        node.endTurn(this);
    }

    void take(NodeId from, PaxosMessage.Page page) {
        if (survey != null) {
            survey.take(from, page);
        }
    }

    void tick() {
        if (survey != null) {
            survey.tick();
        }
    }

    /// Uses the pages that have arrived, and asks for the next ones.
    void proceed() {
        Survey current = survey;
        if (current != null && isComplete(current) && site.step.hasRoom()) {
            survey = null;
            use(current);
        }
        if (survey != null || deciding > 0 || isDone()) {
            return;
        }
        node.endTurn(this);
        if (phase != Phase.PAGES) {
            survey = new Survey(site, new PaxosMessage.Terms(era, 0, forgotten), NO_ROWS, List.of());
        } else if (next == null) {
            end();
        } else if ((!site.isCopied() || site.step.mayCopy()) && node.takeTurn(this, site.step.now())) {
            after = next;
            purgesBefore = acceptor.purges();
            var rows = new WantedRows(after, site.settings.pageRows());
            long active = site.safeguards.has(Safeguard.NEW_ERA_BEFORE_FILL) ? era : 0;
            survey = new Survey(site, new PaxosMessage.Terms(era, active, forgotten), rows, sourcesOfValues());
        }
    }

    private List<NodeId> sourcesOfValues() {
        if (purpose == Purpose.RECOVER) {
            return left;
        }
        return withValues && source != null ? List.of(source) : List.of();
    }

    /// More than a majority is not needed, but shows more values to be chosen.
    private boolean isComplete(Survey current) {
        if (!current.has(site.self)) {
            return false;
        } else if (purpose == Purpose.RECOVER) {
            return left.stream().allMatch(current::has);
        }
        return current.hasMajority()
                && (phase != Phase.PAGES
                        || current.isLate()
                        || site.all().stream().allMatch(one -> current.has(one) || !site.isReachable(one)));
    }

    private void use(Survey current) {
        source = site.replicas().voters().stream()
                .filter(one -> !one.equals(site.self) && current.isVoter(one))
                .findFirst()
                .orElse(null);
        current.pages().forEach(page -> forgotten = forgotten.with(page.forgotten()));
        switch (phase) {
            case READ_ERA -> {
                era = 1
                        + current.pages().stream()
                                .mapToLong(PaxosMessage.Page::era)
                                .max()
                                .orElse(0);
                // Lost disks may have known later eras, and their backups may turn up in the next recovery.
                era = purpose == Purpose.RECOVER ? Math.max(era, site.step.now().wallMillis()) : era;
                phase = Phase.RESERVE_ERA;
            }
            case RESERVE_ERA -> phase = Phase.PAGES;
            case PAGES -> usePage(current);
            case DONE -> {}
        }
    }

    private void usePage(Survey current) {
        if (site.isCopied()) {
            current.pages()
                    .forEach(page -> page.registers()
                            .forEach(one -> site.step.copied((long) one.key().length()
                                    + one.proposal().state().length())));
        }
        NavigableMap<Key, Survey.Copies> registers = current.registers();
        long behind = registers.values().stream()
                .filter(copies -> copies.latestAt(current::isVoter)
                        .ballot()
                        .isAfter(copies.at(site.self).ballot()))
                .count();
        boolean hadValues = withValues || purpose == Purpose.RECOVER;
        withValues = behind > FEW || 2 * behind > registers.size();
        if (hadValues || !withValues) {
            next = behind(current.upTo());
            registers.forEach((key, copies) -> update(key, copies, current));
        }
    }

    private @Nullable Key behind(@Nullable Key last) {
        int rest = last == null ? 0 : ranges >> Ledger.rangeOf(last);
        if (last == null || rest == 0) {
            return null;
        }
        return (rest & 1) != 0 ? last : Ledger.startOf(Ledger.rangeOf(last) + Integer.numberOfTrailingZeros(rest));
    }

    private void update(Key key, Survey.Copies copies, Survey current) {
        Proposal latest = copies.latestAt(current::isVoter);
        Proposal chosen = site.safeguards.has(Safeguard.COPY_ONLY_CHOSEN)
                ? copies.agreedBy(Replicas.first(site.replicas().voters()))
                : latest;
        Ballot own = copies.at(site.self).ballot();
        boolean isSettled = switch (purpose) {
            case RECOVER -> replace(key, own, copies.latestAt(left::contains));
            case FILL -> chosen != null && replace(key, own, chosen);
            case REPAIR -> !latest.ballot().isAfter(own) || !latest.ballot().isAfter(learn(key, chosen));
            case MOVE -> chosen != null && isAtBothLists(key, chosen, copies, current);
        };
        if (!isSettled) {
            decide(key, latest.ballot());
        }
    }

    /// For a replica that does not vote. Returns false if the value is missing.
    private boolean replace(Key key, Ballot own, Proposal wanted) {
        if (!own.equals(wanted.ballot()) && wanted.isComplete()) {
            copy(key, wanted);
        }
        return own.equals(wanted.ballot()) || wanted.isComplete();
    }

    /// For a voter. It takes a later chosen value, unless that may have been deleted and purged since the page was
    /// read.
    ///
    /// @return the ballot that it holds afterwards
    private Ballot learn(Key key, @Nullable Proposal chosen) {
        Ballot own = acceptor.held(key).ballot();
        boolean mayBePurged = acceptor.purges() != purgesBefore && site.safeguards.has(Safeguard.REFUSE_SEEN_BEFORE);
        if (chosen == null || !chosen.ballot().isAfter(own) || !chosen.isComplete() || mayBePurged) {
            return own;
        }
        copy(key, chosen);
        return chosen.ballot();
    }

    private boolean isAtBothLists(Key key, Proposal chosen, Survey.Copies copies, Survey current) {
        Ballot shown = copies.at(site.self).ballot();
        Ballot own = chosen.ballot().isAfter(shown) ? learn(key, chosen) : shown;
        return site.replicas()
                .isMajority(one -> current.isVoter(one)
                        && !chosen.ballot()
                                .isAfter(
                                        one.equals(site.self)
                                                ? own
                                                : copies.at(one).ballot()));
    }

    private void copy(Key key, Proposal proposal) {
        hasChanged = true;
        site.step.count(PaxosMeter.Event.REPAIR);
        acceptor.copy(key, proposal);
    }

    private void decide(Key key, Ballot seen) {
        hasChanged = true;
        site.step.count(PaxosMeter.Event.REPAIR);
        deciding++;
        proposer.rewrite(key, seen, chosen -> {
            deciding--;
            if (chosen == null) {
                next = after;
            } else if (!isDone() && !acceptor.isVoter()) {
                acceptor.copy(key, chosen);
            }
        });
    }
}
