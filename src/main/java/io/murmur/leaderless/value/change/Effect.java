package io.murmur.leaderless.value.change;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/// The effect of a [TypeChange], judged by what the replicas that store it know.
///
/// Later writes of the coordinator's own replica come after this change. Other replicas may report them already, but
/// they are neither counted nor replaced. Immutable.
public final class Effect {

    private final TypeChange change;
    private final OperationId operation;
    private final StoredObject object;
    private final StoredObject beyond;
    private final StoredObject known;
    private final List<Dot> applied;
    private final long wallMillis;

    /// What the replicas know.
    ///
    /// @param object the key as the coordinator's replica stored it
    /// @param beyond what the other replicas know in addition, which includes everything that was acknowledged
    ///     before
    /// @param applied the events that carry out the change, and the events they superseded
    public record Seen(StoredObject object, StoredObject beyond, List<Dot> applied) {
        public Seen {
            applied = List.copyOf(applied);
        }
    }

    /// The effect of `change`.
    ///
    /// @param wallMillis the time at which expiry is judged
    public Effect(TypeChange change, OperationId operation, Seen seen, ObjectMerge merge, long wallMillis) {
        this.change = change;
        this.operation = operation;
        this.object = seen.object();
        this.beyond = seen.beyond();
        this.known = merge.merge(object, beyond);
        this.applied = seen.applied();
        this.wallMillis = wallMillis;
    }

    public OperationId operation() {
        return operation;
    }

    /// The key as the coordinator's replica stored it.
    public StoredObject object() {
        return object;
    }

    /// What other replicas know in addition to [#object].
    public StoredObject beyond() {
        return beyond;
    }

    /// The merge of [#object] and [#beyond].
    public StoredObject known() {
        return known;
    }

    public long wallMillis() {
        return wallMillis;
    }

    /// Whether the change expired at once, because of an expiry event that the coordinator's replica had not received.
    public boolean isOver() {
        return known.siblings().stream().anyMatch(sibling -> isOfThis(sibling) && known.endOf(sibling) <= wallMillis);
    }

    /// Whether a second round must repeat the change on the merged state.
    public boolean isIncomplete() {
        return change.isIncomplete(this);
    }

    /// Whether the key is of another type according to events that the coordinator's replica had not received.
    public boolean isOfWrongType(ConflictRule rule) {
        return beyond.isKnown()
                && change.isMisplaced(knownBut(sibling -> isOfThis(sibling) || isLater(sibling)), rule, wallMillis);
    }

    /// The reply to the client after the first round.
    ///
    /// @param found the elements named by the change that the coordinator's replica held
    public long number(ConflictRule rule, Collection<Value> found) {
        return change.number(this, rule, found);
    }

    /// The reply to the client after the second round.
    ///
    /// @param first the reply that the first round would have given
    public long numberAgain(long first, ConflictRule rule, Collection<Value> found) {
        return change.numberAgain(first, this, rule, found);
    }

    /// The causal history that the client receives with the reply.
    public CausalPast told() {
        return change.told(object);
    }

    /// Whether the change created this sibling or is counted in it.
    public boolean isOfThis(Sibling sibling) {
        return change.hasMade(sibling, this);
    }

    /// Whether this is a running total that includes the first event of the change.
    public boolean isCountedIn(Sibling sibling) {
        return !applied.isEmpty() && sibling.includes(applied.getFirst());
    }

    /// Whether this is an increment to which its second round has added nothing. It then keeps its number: others may
    /// have been added between the rounds.
    public boolean isStillCountedIn(Effect second) {
        return change.isIncrement()
                && !isOver()
                && second.object.siblings().stream().anyMatch(this::isOfThis);
    }

    /// Whether the coordinator's replica wrote this sibling after the change.
    public boolean isLater(Sibling sibling) {
        return !applied.isEmpty()
                && sibling.isOf(applied.getFirst().actor())
                && !object.context().covers(sibling.dot());
    }

    /// Whether `other` precedes this change in the order of concurrent writers ([Sibling#compareAsWriters]).
    public boolean isEarlier(Sibling other) {
        return object.siblings().stream().anyMatch(own -> isOfThis(own) && Sibling.compareAsWriters(other, own) < 0);
    }

    /// Whether a selected sibling has expired according to the merged state.
    public boolean hasExpired(Predicate<Sibling> of) {
        return object.siblings().stream().anyMatch(sibling -> of.test(sibling) && known.endOf(sibling) <= wallMillis);
    }

    /// The state before the change. Concurrent changes that see each other are ordered by time, so only those with an
    /// earlier time are included.
    public StoredObject before() {
        return knownBut(
                sibling -> isOfThis(sibling) || (!object.context().covers(sibling.dot()) && !isEarlier(sibling)));
    }

    private StoredObject knownBut(Predicate<Sibling> without) {
        return known.only(known.siblings().stream().filter(without.negate()).toList());
    }

    /// The merged state without later increments of the coordinator's replica, so that each of its increments returns
    /// a different number. If another event has already superseded this increment, the state of the coordinator's
    /// replica.
    public StoredObject inTurn() {
        Sibling own = applied.isEmpty() ? null : object.find(applied.getFirst());
        if (own == null) {
            return known;
        }
        List<Sibling> siblings = new ArrayList<>(known.siblings());
        siblings.replaceAll(sibling -> isOfThis(sibling) ? own : sibling);
        return siblings.contains(own) ? known.only(siblings) : object;
    }
}
