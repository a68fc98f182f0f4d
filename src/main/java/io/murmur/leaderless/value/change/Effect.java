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

/// The effect of a [TypeChange], according to the combined state of the replicas that have stored it. The coordinator
/// uses the effect to compute the client's reply, and to decide whether a second round is needed.
///
/// The coordinator's own replica may have executed further writes since this change, and other replicas may already
/// report them. These later writes are neither counted nor replaced. This class is immutable.
public final class Effect {

    private final TypeChange change;
    private final OperationId operation;
    private final StoredObject object;
    private final StoredObject extraState;
    private final StoredObject mergedState;
    private final List<Dot> applied;
    private final long wallMillis;

    /// The state of the key that the replicas have reported.
    ///
    /// @param object the object as the coordinator's replica stored it
    /// @param extraState the additional state that the other replicas hold. With it, every write that was
    ///     acknowledged earlier is known
    /// @param applied the events of the change, and the events that they superseded
    public record Reported(StoredObject object, StoredObject extraState, List<Dot> applied) {
        public Reported {
            applied = List.copyOf(applied);
        }
    }

    /// Creates the effect of `change`.
    ///
    /// @param wallMillis the time that decides whether a value has expired
    public Effect(TypeChange change, OperationId operation, Reported reported, ObjectMerge merge, long wallMillis) {
        this.change = change;
        this.operation = operation;
        this.object = reported.object();
        this.extraState = reported.extraState();
        this.mergedState = merge.merge(object, extraState);
        this.applied = reported.applied();
        this.wallMillis = wallMillis;
    }

    public OperationId operation() {
        return operation;
    }

    /// Returns the object as the coordinator's replica stored it.
    public StoredObject object() {
        return object;
    }

    /// Returns the state that other replicas hold in addition to [#object].
    public StoredObject extraState() {
        return extraState;
    }

    /// Returns the merge of [#object] and [#extraState].
    public StoredObject mergedState() {
        return mergedState;
    }

    public long wallMillis() {
        return wallMillis;
    }

    /// Returns whether the change expired immediately, because of an expiry event that the coordinator's replica had
    /// not received.
    public boolean hasExpiredImmediately() {
        return mergedState.siblings().stream()
                .anyMatch(sibling -> containsChange(sibling) && mergedState.expiryTimeOf(sibling) <= wallMillis);
    }

    /// Returns whether a second round must execute the change again on the merged state.
    public boolean isIncomplete() {
        return change.isIncomplete(this);
    }

    /// Returns whether a removal has left an empty key with an expiry event, which would apply to its next elements.
    public boolean leavesExpiryBehind() {
        return change.isRemoval() && !mergedState.isAliveAt(wallMillis) && mergedState.hasPendingExpiry(wallMillis);
    }

    /// Returns whether the key has another type, according to events that the coordinator's replica had not received.
    public boolean isOfWrongType(ConflictRule rule) {
        return extraState.isKnown()
                && change.hasWrongType(
                        mergedStateWithout(sibling -> containsChange(sibling) || isLater(sibling)), rule, wallMillis);
    }

    /// Returns the number for the client's reply after the first round.
    ///
    /// @param existingElements the elements named by the change that the coordinator's replica already held
    public long replyNumber(ConflictRule rule, Collection<Value> existingElements) {
        return change.replyNumber(this, rule, existingElements);
    }

    /// Returns the number for the client's reply after the second round.
    ///
    /// @param firstRoundNumber the number that the first round computed
    public long replyNumberAfterSecondRound(
            long firstRoundNumber, ConflictRule rule, Collection<Value> existingElements) {
        return change.replyNumberAfterSecondRound(firstRoundNumber, this, rule, existingElements);
    }

    /// Returns the causal history that the client receives with the reply.
    public CausalPast pastForClient() {
        return change.pastForClient(object);
    }

    /// Returns whether the change created this sibling or is counted in it.
    public boolean containsChange(Sibling sibling) {
        return change.isContainedIn(sibling, this);
    }

    /// Returns whether the sibling is a running total that includes the first event of the change.
    public boolean isCountedIn(Sibling sibling) {
        return !applied.isEmpty() && sibling.includes(applied.getFirst());
    }

    /// Returns whether this change is an increment to which the second round has added nothing. The reply then keeps
    /// the number of the first round, because other increments may have been added between the rounds.
    public boolean isStillCountedIn(Effect secondRound) {
        return change.isIncrement()
                && !hasExpiredImmediately()
                && secondRound.object.siblings().stream().anyMatch(this::containsChange);
    }

    /// Returns whether the coordinator's replica wrote this sibling after the change.
    public boolean isLater(Sibling sibling) {
        return !applied.isEmpty()
                && sibling.isWrittenBy(applied.getFirst().actor())
                && !object.context().covers(sibling.dot());
    }

    /// Selects the events that precede this change in the order of concurrent writers ([Sibling#compareByWriteOrder]).
    public Predicate<Sibling> earlierEvents() {
        Sibling last = object.siblings().stream()
                .filter(this::containsChange)
                .max(Sibling::compareByWriteOrder)
                .orElse(null);
        return other -> last != null && Sibling.compareByWriteOrder(other, last) < 0;
    }

    /// Returns whether one of the siblings that `selector` selects has expired according to the merged state.
    public boolean hasExpired(Predicate<Sibling> selector) {
        return object.siblings().stream()
                .anyMatch(sibling -> selector.test(sibling) && mergedState.expiryTimeOf(sibling) <= wallMillis);
    }

    /// Returns the state before the change. Concurrent changes that see each other are ordered by timestamp, so the
    /// state includes only those with an earlier timestamp.
    public StoredObject stateBeforeChange() {
        Predicate<Sibling> isEarlier = earlierEvents();
        return mergedStateWithout(sibling ->
                containsChange(sibling) || (!object.context().covers(sibling.dot()) && !isEarlier.test(sibling)));
    }

    private StoredObject mergedStateWithout(Predicate<Sibling> isExcluded) {
        return mergedState.withSiblings(
                mergedState.siblings().stream().filter(isExcluded.negate()).toList());
    }

    /// Returns the merged state without the later increments of the coordinator's replica, so that each increment on
    /// that replica returns a different number. If another event has already superseded this increment, returns the
    /// state of the coordinator's replica instead.
    public StoredObject withoutLaterIncrements() {
        Sibling ownSibling = applied.isEmpty() ? null : object.find(applied.getFirst());
        if (ownSibling == null) {
            return mergedState;
        }
        List<Sibling> siblings = new ArrayList<>(mergedState.siblings());
        // A later running total of the same writer includes this increment. Put this increment's own total in its
        // place.
        siblings.replaceAll(sibling -> containsChange(sibling) ? ownSibling : sibling);
        return siblings.contains(ownSibling) ? mergedState.withSiblings(siblings) : object;
    }
}
