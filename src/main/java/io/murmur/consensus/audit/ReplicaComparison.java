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

/// Compares the replicas of one group, page by page. Lives for one comparison.
///
/// - It asks all replicas for the digests of the next page, each as it is at the moment.
/// - Where they differ clients may just have written. So it asks what those keys hold, as of an entry that all of
///   them have applied, and once more where that leaves it open.
/// - What no order of events explains is a difference.
///
/// Paxos has no log to tell what is current. There a key differs if it still does after some seconds, although not all
/// replicas have changed it.
///
/// Without rows it only looks whether all replicas apply the same log entries.
public final class ReplicaComparison implements Inquiry<ComparedReplicas> {

    /// How many keys are asked for at a time.
    private static final int ASKED_MAX = 100;
    /// With so many differing keys the comparison ends: more of them tell no more.
    private static final int DIFFERING_MAX = 32;

    /// Registers are looked at so often. The pause before a look doubles, from a millisecond to two seconds.
    private static final int LOOKS_MAX = 12;

    /// What was asked last.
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
    /// The replicas that are still compared.
    private final SortedSet<NodeId> left = new TreeSet<>();
    private final int leftMin;
    private final Set<NodeId> heard = new TreeSet<>();
    private final SortedMap<Key, DifferingKey> differing = new TreeMap<>();
    private Phase phase = Phase.PAGE;
    private @Nullable Question question;
    private int looks;

    /// When the next look at registers is due; null unless the comparison pauses.
    private @Nullable Long pausedUntilNanos;

    private long rows;
    private boolean isDone;

    // The page.
    /// The key behind which it begins; null for the first one.
    private @Nullable Key after;
    /// Its last key; null if there are no more.
    private @Nullable Key upTo;
    /// Its rows, as each replica that has one has shown it.
    private NavigableMap<Key, List<RowDigest>> page = new TreeMap<>();
    /// The keys of it that have differed.
    private NavigableMap<Key, Observations> doubtful = new TreeMap<>();

    /// @param hasLog false for Paxos
    /// @param reads whether to compare rows
    /// @param away nodes that are not asked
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

    /// Asks what the doubtful keys hold.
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

    /// Finds the keys that differ, up to where all replicas have looked.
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

    /// Leaves the rest to the next page.
    private void cutBehind(Key last) {
        if (upTo == null || last.compareTo(upTo) < 0) {
            upTo = last;
            page = page.headMap(last, true);
            doubtful = new TreeMap<>(doubtful.headMap(last, true));
        }
    }

    /// Decides about the doubtful keys. Those stay that another look may decide.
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
