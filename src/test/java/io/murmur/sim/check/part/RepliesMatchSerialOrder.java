package io.murmur.sim.check.part;

import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.TypeChange;
import io.murmur.leaderless.value.change.WriteContent;
import io.murmur.leaderless.value.type.collection.AddToElement;
import io.murmur.leaderless.value.type.collection.ElementChange;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.leaderless.value.type.collection.RemoveElements;
import io.murmur.leaderless.value.type.counter.CounterAdd;
import io.murmur.leaderless.value.type.hyperloglog.HyperLogLogAdd;
import io.murmur.sim.Fact;
import io.murmur.sim.History;
import io.murmur.sim.check.Checker;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Checks that, while all nodes can reach each other, the replies to the writes of one key match a serial execution
/// of those writes.
///
/// - Of two increments, exactly one includes the other.
/// - Two clients are never both told that they deleted the key, added the same element or removed the same element,
///   unless a write in between may have made that possible again.
///
/// The checker uses only the times at which operations began and ended. It checks element changes only for commands
/// that name a single element.
public final class RepliesMatchSerialOrder implements Checker {

    private final long lagNanos;

    /// @param lagNanos how long after its reply a write may reach the replica that executes these commands; 0
    ///     unless the namespace is passive
    public RepliesMatchSerialOrder(long lagNanos) {
        this.lagNanos = lagNanos;
    }

    @Override
    public void check(History history) {
        List<Fact.Sent> sent = history.all(Fact.Sent.class);
        List<Fact.Told> told = history.all(Fact.Told.class);
        for (int i = 0; i < told.size(); i++) {
            for (Fact.Told other : told.subList(i + 1, told.size())) {
                check(history, sent, told.get(i), other);
            }
        }
    }

    private void check(History history, List<Fact.Sent> sent, Fact.Told one, Fact.Told other) {
        if (!one.put().key().equals(other.put().key())) {
            return;
        }
        Mutation mutation = one.put().mutation();
        if (mutation.isIncrement()
                && elementOf(mutation).equals(elementOf(other.put().mutation()))) {
            checkIncrements(history, sent, one, other);
        } else if (isSame(mutation, other.put().mutation())
                && (reportsChange(one) || reportsChange(other))
                && sent.stream().noneMatch(write -> isBetween(write, one, other) && undoes(write, mutation))) {
            history.judged("RepliesMatchSerialOrder.changes");
            if (reportsChange(one) && reportsChange(other)) {
                history.violate("told to two: " + one + " and " + other);
            }
        }
    }

    private void checkIncrements(History history, List<Fact.Sent> sent, Fact.Told one, Fact.Told other) {
        boolean counts = (one.outcome().number() & amountOf(other)) != 0;
        boolean isCounted = (other.outcome().number() & amountOf(one)) != 0;
        boolean isAlone = sent.stream()
                .noneMatch(write ->
                        isBetween(write, one, other) && !write.put().mutation().isIncrement());
        if (isAlone || counts || isCounted) {
            history.judged("RepliesMatchSerialOrder.increments");
        }
        if ((counts && isCounted) || (!counts && !isCounted && isAlone)) {
            history.violate("increments told the same: " + one + " and " + other);
        }
    }

    private static long amountOf(Fact.Told told) {
        return switch (told.put().mutation()) {
            case CounterAdd add -> add.amount();
            case AddToElement add -> add.amount();
            case Mutation.OfWholeKey _, TypeChange _, WriteContent _, Mutation.Recorded _ -> 0;
        };
    }

    /// Returns the target of an increment: an element, or the key itself.
    private static Object elementOf(Mutation mutation) {
        return switch (mutation) {
            case AddToElement add -> add.element();
            case CounterAdd _ -> "the key";
            case Mutation.OfWholeKey _, TypeChange _, WriteContent _, Mutation.Recorded _ -> "nothing";
        };
    }

    /// Returns the single element that a mutation changes, or null if it changes none or several.
    private static @Nullable Element only(Mutation mutation) {
        return mutation instanceof ElementChange some && some.names().size() == 1
                ? new Element(some.type(), some.names().getFirst())
                : null;
    }

    private static boolean isSame(Mutation one, Mutation other) {
        return switch (one) {
            case Mutation.Delete _ -> other instanceof Mutation.Delete;
            case PutElements _ -> other instanceof PutElements && isSameElement(one, other);
            case RemoveElements _ -> other instanceof RemoveElements && isSameElement(one, other);
            case HyperLogLogAdd _ -> one.equals(other);
            case Mutation.Set _, Mutation.Expire _, TypeChange _, WriteContent _, Mutation.Recorded _ -> false;
        };
    }

    private static boolean isSameElement(Mutation one, Mutation other) {
        Element element = only(one);
        return element != null && element.equals(only(other));
    }

    /// Returns whether the reply says that the write changed something.
    private static boolean reportsChange(Fact.Told told) {
        return told.put().mutation() instanceof Mutation.Delete
                ? told.outcome().existed()
                : told.outcome().number() > 0;
    }

    /// Returns whether `write` may have taken effect between the other two writes.
    private boolean isBetween(Fact.Sent write, Fact.Told one, Fact.Told other) {
        History.Operation operation = write.operation();
        return operation != one.operation()
                && operation != other.operation()
                && operation.key().equals(one.operation().key())
                && operation.startNanos()
                        <= Math.max(
                                one.operation().endNanos(), other.operation().endNanos())
                && (mayEndAfter(
                                operation,
                                Math.min(
                                        one.operation().startNanos(),
                                        other.operation().startNanos()))
                        || setsExpiry(write.put().mutation()));
    }

    /// Returns whether the operation may take effect after `nanos`. A write that has an unknown outcome or was
    /// retried may take effect at any later time.
    private boolean mayEndAfter(History.Operation operation, long nanos) {
        return operation.acknowledged() == null || operation.isRepeated() || operation.endNanos() + lagNanos >= nanos;
    }

    /// Returns whether the mutation sets an expiry, which may then pass at any later time.
    private static boolean setsExpiry(Mutation mutation) {
        return mutation.end() != Lifetime.PLAIN && mutation.end() != Lifetime.KEPT;
    }

    /// Returns whether the same reply is possible again after this write.
    private static boolean undoes(Fact.Sent write, Mutation said) {
        Predicate<Mutation> undoes = switch (said) {
            case Mutation.Delete _ -> by -> !(by instanceof Mutation.Delete);
            case PutElements _ -> by -> !(by instanceof PutElements);
            case RemoveElements _ -> by -> !(by instanceof RemoveElements);
            case HyperLogLogAdd _ -> by -> !(by instanceof HyperLogLogAdd);
            case Mutation.Set _, Mutation.Expire _, TypeChange _, WriteContent _, Mutation.Recorded _ -> _ -> true;
        };
        return undoes.test(write.put().mutation());
    }
}
