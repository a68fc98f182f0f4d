package io.murmur.consensus.audit;

import io.murmur.consensus.audit.ComparedReplicas.DifferingKey;
import io.murmur.consensus.audit.ComparedReplicas.Replica;
import io.murmur.consensus.audit.ComparedReplicas.State;
import io.murmur.consensus.group.GroupId;
import io.murmur.consensus.group.GroupMessage.AskDigests;
import io.murmur.consensus.group.GroupMessage.AskHeld;
import io.murmur.consensus.group.GroupMessage.Digests;
import io.murmur.consensus.group.GroupMessage.Held;
import io.murmur.consensus.group.GroupMessage.RowDigest;
import io.murmur.consensus.group.GroupMessage.ToAuditor;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Correlations;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Compares the rows of the replicas of one group, page by page, while clients keep writing. An instance runs one
/// comparison.
///
/// 1. It asks all replicas for the digests of the next page. Each replica reports its current rows.
/// 2. A digest may differ only because a client has just written the key. So it requests the differing keys again,
///    once all replicas have applied the same log entry. It repeats this once if the result is still unclear.
/// 3. It reports a key as differing if no order of events explains the replies.
///
/// Paxos has no log index that says how current a replica is. There, a key is reported if it still differs after
/// several seconds, unless it has changed at every replica in that time.
///
/// If rows are not to be compared, it only checks that all replicas apply the same log entries.
public final class ReplicaComparison implements Inquiry<ComparedReplicas> {

    /// The maximum number of keys in one request.
    private static final int ASKED_MAX = 100;
    /// The comparison ends after this number of differing keys, because further keys would add no information.
    private static final int DIFFERING_MAX = 32;

    /// The maximum number of times that a Paxos register is checked. The pause doubles with each check, up to two
    /// seconds.
    private static final int LOOKS_MAX = 12;

    /// The kind of the last request.
    private enum Phase {
        PAGE,
        FIRST_LOOK,
        SECOND_LOOK
    }

    private final GroupId group;
    private final boolean hasLog;
    private final boolean reads;
    private final Correlations correlations;
    private final SortedMap<NodeId, Replica> replicas = new TreeMap<>();
    /// The replicas that still take part in the comparison.
    private final SortedSet<NodeId> left = new TreeSet<>();
    private final int leftMin;
    private final Set<NodeId> heard = new TreeSet<>();
    private final SortedMap<Key, DifferingKey> differing = new TreeMap<>();
    private Phase phase = Phase.PAGE;
    private @Nullable Question question;
    private int looks;

    /// The time of the next check of Paxos registers, or null if the comparison is not pausing.
    private @Nullable Long pausedUntilNanos;

    private long rows;
    private boolean isDone;

    /// The key after which the current page begins, or null for the first page.
    private @Nullable Key after;
    /// The last key of the current page, or null if it is the last page.
    private @Nullable Key upTo;
    /// For each key of the current page, the digests from the replicas that have the key.
    private NavigableMap<Key, List<RowDigest>> page = new TreeMap<>();
    /// The keys of the current page whose digests have differed, and that are not yet explained.
    private NavigableMap<Key, Observations> doubtful = new TreeMap<>();

    /// Creates a comparison that has not begun yet.
    ///
    /// @param hasLog true for Raft and false for Paxos
    /// @param reads true to compare the rows, false to compare only the positions in the log
    /// @param away the nodes that are not asked
    public ReplicaComparison(
            GroupId group,
            boolean hasLog,
            Collection<NodeId> members,
            boolean reads,
            Set<NodeId> away,
            Correlations correlations) {
        this.group = group;
        this.hasLog = hasLog;
        this.reads = reads;
        this.correlations = correlations;
        this.leftMin = Math.min(2, members.size());
        for (NodeId member : members) {
            replicas.put(member, new Replica(State.SILENT, 0));
            if (!away.contains(member)) {
                left.add(member);
                heard.add(member);
            }
        }
    }

    @Override
    public void begin(Now now, Outputs<?> out) {
        if (left.size() < leftMin) {
            isDone = true;
        } else if (reads) {
            askForPage(now, out);
        } else {
            look(Phase.FIRST_LOOK, 0, now, out);
        }
    }

    private void askForPage(Now now, Outputs<?> out) {
        long number = correlations.next();
        ask(Phase.PAGE, new Question(number, new AskDigests(number, after), 0, hasLog, left, heard), now, out);
    }

    /// Requests the rows of the keys whose digests have differed.
    private void look(Phase next, long applied, Now now, Outputs<?> out) {
        long number = correlations.next();
        List<Key> keys = List.copyOf(doubtful.keySet());
        ask(next, new Question(number, new AskHeld(number, keys), applied, hasLog, left, heard), now, out);
    }

    private void ask(Phase next, Question asked, Now now, Outputs<?> out) {
        phase = next;
        question = asked;
        asked.ask(now, out);
    }

    @Override
    public void answered(NodeId from, ToAuditor answer, Now now, Outputs<?> out) {
        Question asked = question;
        if (asked != null) {
            asked.answered(from, answer, out);
            goOn(asked, now, out);
        }
    }

    @Override
    public void tick(Now now, Outputs<?> out) {
        Question asked = question;
        if (asked != null) {
            asked.tick(now, out);
            goOn(asked, now, out);
        } else if (pausedUntilNanos != null && now.hasReached(pausedUntilNanos)) {
            pausedUntilNanos = null;
            look(Phase.SECOND_LOOK, 0, now, out);
        }
    }

    private void goOn(Question asked, Now now, Outputs<?> out) {
        if (!asked.isOver()) {
            return;
        }
        question = null;
        left.forEach(node -> replicas.put(node, asked.stateOf(node)));
        heard.removeIf(node -> stateOf(node) == State.SILENT);
        left.retainAll(asked.answers().keySet());
        if (left.size() < leftMin) {
            isDone = true;
            return;
        }
        List<Digests> pages = new ArrayList<>();
        SortedMap<NodeId, Held> held = new TreeMap<>();
        long applied = 0;
        for (var one : asked.answers().entrySet()) {
            applied = Math.max(applied, one.getValue().standing().applied());
            switch (one.getValue()) {
                case Digests digests -> pages.add(digests);
                case Held shown -> held.put(one.getKey(), shown);
            }
        }
        boolean isSettled;
        if (phase == Phase.PAGE) {
            compare(pages);
            looks = 0;
            isSettled = doubtful.isEmpty();
        } else {
            looks++;
            judge(held);
            isSettled = hasLog ? phase == Phase.SECOND_LOOK || (reads && doubtful.isEmpty()) : doubtful.isEmpty();
        }
        if (isSettled) {
            endPage(now, out);
        } else if (!hasLog && phase != Phase.PAGE) {
            pausedUntilNanos = now.nanosAfterMillis(1L << looks);
        } else {
            look(phase == Phase.PAGE ? Phase.FIRST_LOOK : Phase.SECOND_LOOK, applied, now, out);
        }
    }

    private State stateOf(NodeId node) {
        return Objects.requireNonNull(replicas.get(node)).state();
    }

    /// Finds the keys whose digests differ, up to the last key that the pages of all replicas cover.
    private void compare(List<Digests> pages) {
        page = new TreeMap<>();
        doubtful = new TreeMap<>();
        upTo = null;
        for (Digests one : pages) {
            one.rows()
                    .forEach(row -> page.computeIfAbsent(row.key(), _ -> new ArrayList<>())
                            .add(row));
        }
        for (Digests one : pages) {
            Key last = one.upTo();
            if (last != null) {
                cutBehind(last);
            }
        }
        page.forEach((key, shown) -> {
            if (shown.size() < pages.size() || !shown.stream().allMatch(shown.getFirst()::equals)) {
                doubtful.put(key, new Observations());
            }
        });
        if (doubtful.size() > ASKED_MAX) {
            cutBehind(doubtful.keySet().stream().skip(ASKED_MAX - 1).findFirst().orElseThrow());
        }
    }

    /// Ends the current page at `last`, and leaves the later keys to the next page.
    private void cutBehind(Key last) {
        if (upTo == null || last.compareTo(upTo) < 0) {
            upTo = last;
            page = page.headMap(last, true);
            doubtful = new TreeMap<>(doubtful.headMap(last, true));
        }
    }

    /// Classifies each suspect key as equal or differing. Keys that are still unclear remain for the next check.
    private void judge(SortedMap<NodeId, Held> held) {
        int shown = doubtful.size();
        for (Held one : held.values()) {
            shown = Math.min(shown, one.rows().size());
        }
        if (shown < doubtful.size()) {
            cutBehind(List.copyOf(doubtful.keySet()).get(Math.max(0, shown - 1)));
        }
        int place = 0;
        for (Iterator<Map.Entry<Key, Observations>> keys = doubtful.entrySet().iterator(); keys.hasNext(); place++) {
            Map.Entry<Key, Observations> one = keys.next();
            Observations seen = one.getValue();
            for (var answer : held.entrySet()) {
                Held said = answer.getValue();
                seen.add(answer.getKey(), said.standing().applied(), said.rows().get(place));
            }
            if (hasLog ? seen.isContradictory() : looks >= LOOKS_MAX && !seen.isFollowing()) {
                differing.put(one.getKey(), new DifferingKey(one.getKey(), seen.last()));
                keys.remove();
            } else if (hasLog ? seen.isSame() : seen.isFollowing()) {
                keys.remove();
            }
        }
    }

    private void endPage(Now now, Outputs<?> out) {
        rows += page.size();
        after = upTo;
        isDone = !reads || after == null || differing.size() >= DIFFERING_MAX;
        if (!isDone) {
            askForPage(now, out);
        }
    }

    @Override
    public boolean isDone() {
        return isDone;
    }

    @Override
    public ComparedReplicas report() {
        return new ComparedReplicas(group, replicas, rows, List.copyOf(differing.values()), isDone);
    }
}
