package io.murmur.sim.check.part;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.TypeChange;
import io.murmur.leaderless.value.change.WriteContent;
import io.murmur.leaderless.value.type.collection.CollectionView;
import io.murmur.leaderless.value.type.collection.ElementChange;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.leaderless.value.type.collection.RemoveElements;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Value;
import io.murmur.sim.Fact;
import io.murmur.sim.History;
import io.murmur.sim.World;
import io.murmur.sim.check.Checker;
import java.util.List;
import java.util.Objects;

/// Checks that elements of collections keep the guarantees for quorum reads, superseding writes and conflicts. It
/// uses the times at which operations began and ended, and the contexts that clients sent and received.
///
/// - An element whose put was acknowledged is shown, unless a later or concurrent write may have removed it.
/// - An element that was removed and not put again is not shown.
/// - A field does not show a value that an acknowledged write replaced. A write with a context is concurrent with
///   the values that it does not know, so a wrong clock can make one of them the newest.
/// - No reply says that an existing element is missing, unless the element was put again at the same time. A reply
///   may count a removed element, because the coordinating replica may not have received the removal yet.
///
/// The checker does not see events, so it allows every result that concurrent operations may have.
public final class ElementsMatchWrites implements Checker {

    private final boolean clocksAreRight;

    /// A checker of one run.
    ///
    /// @param clocksAreRight whether timestamps tell which of two additions was first
    public ElementsMatchWrites(boolean clocksAreRight) {
        this.clocksAreRight = clocksAreRight;
    }

    @Override
    public void check(History history) {
        for (History.Operation operation : history.operations()) {
            StoredObject seen = operation.seen();
            if (seen != null) {
                List<History.Change> changes = history.changesOf(operation.key());
                new Judgement(history, changes, operation).read(seen, clocksAreRight);
            }
        }
        for (History.Operation operation : history.operations()) {
            Long number = operation.answeredNumber();
            List<History.Change> changes = history.changesOf(operation.key());
            for (History.Change change : changes) {
                boolean isIts = change.operation() == operation;
                if (isIts && number != null && clocksAreRight) {
                    new Judgement(history, changes, operation).answer(change.mutation(), number);
                } else if (isIts && change.isRefusedForWhatIsShown()) {
                    new Judgement(history, changes, operation).refusal();
                }
            }
        }
    }

    /// Checks one operation against all changes of its key.
    private record Judgement(History history, List<History.Change> changes, History.Operation by) {

        void read(StoredObject seen, boolean clocksAreRight) {
            for (History.Change change : changes) {
                if (change.mutation() instanceof ElementChange elements && !(elements instanceof RemoveElements)) {
                    elements.names().forEach(name -> read(change, name, seen, clocksAreRight));
                }
            }
        }

        private boolean isOfType(StoredObject seen, Mutation mutation) {
            long millis = World.wallMillis(by.endNanos());
            return mutation instanceof ElementChange elements
                    && seen.typeAt(ConflictRule.SIBLINGS, millis) == elements.type();
        }

        private void read(History.Change change, Value name, StoredObject seen, boolean clocksAreRight) {
            KeyType type = ((ElementChange) change.mutation()).type();
            Sibling sibling = CollectionView.find(seen, new Element(type, name), World.wallMillis(by.endNanos()));
            boolean isShown = sibling != null && isOfType(seen, change.mutation());
            boolean mustBeThere = mustBeThere(change, name);
            boolean mustBeGone = mustBeGone(name);
            List<History.Change> laterPuts = laterPuts(change, name);
            boolean hasLaterPut = sibling != null && !laterPuts.isEmpty();
            if (mustBeThere) {
                history.judged("ElementsMatchWrites.present");
            }
            if (mustBeGone) {
                history.judged("ElementsMatchWrites.gone");
            }
            if (hasLaterPut) {
                history.judged("ElementsMatchWrites.replaced");
            }
            if (!isShown && mustBeThere) {
                violate("an element is not there: " + name, change);
            } else if (sibling != null && mustBeGone) {
                violate("an element is still there: " + name, change);
            } else if (sibling != null
                    && sibling.operation().equals(change.operation().write())
                    && hasLaterPut) {
                if (clocksAreRight || laterPuts.stream().anyMatch(later -> mustKnow(later, sibling.dot()))) {
                    violate("a field shows what was replaced: " + name, change);
                } else {
                    history.judged("ElementsMatchWrites.concurrentByContext");
                }
            }
        }

        void answer(Mutation mutation, long number) {
            if (mutation instanceof ElementChange elements
                    && !mutation.isIncrement()
                    && elements.names().size() == 1) {
                Value name = elements.names().getFirst();
                boolean wasThere = (number == 0) == (mutation instanceof PutElements);
                checkPresence(name, wasThere);
            }
        }

        private void checkPresence(Value name, boolean wasThere) {
            for (History.Change change : changes) {
                if (isOlder(change) && mustBeThere(change, name) && !mayBeRenewed(change, name)) {
                    history.judged("ElementsMatchWrites.answers");
                    if (!wasThere) {
                        violate("answered as if there was no " + name, change);
                    }
                }
            }
        }

        /// Timestamps within one millisecond do not tell the order.
        private boolean isOlder(History.Change put) {
            return World.wallMillis(put.operation().endNanos()) < World.wallMillis(by.startNanos());
        }

        /// Returns whether another put of the element was in progress at the same time, even if it began
        /// earlier (seed 3,020,353). The element then has the timestamp of that put, which does not show that
        /// the element existed before.
        private boolean mayBeRenewed(History.Change put, Value name) {
            return changes.stream()
                    .anyMatch(change -> !change.equals(put)
                            && change.operation() != by
                            && puts(change.mutation(), name)
                            && change.mayHaveHappened()
                            && change.operation().endNanos() > by.startNanos()
                            && change.operation().startNanos() < by.endNanos());
        }

        /// Checks a refusal because of the key's type. The refusal is wrong if an acknowledged element must
        /// still exist.
        void refusal() {
            history.judged("ElementsMatchWrites.refusals");
            for (History.Change change : changes) {
                if (change.mutation() instanceof PutElements put
                        && put.names().stream().anyMatch(name -> mustBeThere(change, name))) {
                    violate("refused for what is not shown", change);
                }
            }
        }

        private void violate(String what, History.Change change) {
            history.violate(what + " of " + change + " for " + by + "; of " + changes);
        }

        /// Returns whether the element's put was acknowledged earlier, and no write that may have known the put
        /// removed the element or let it expire.
        private boolean mustBeThere(History.Change put, Value name) {
            return puts(put.mutation(), name)
                    && put.isAcknowledged()
                    && put.operation().endedBefore(by)
                    && changes.stream().noneMatch(change -> mayRemove(change, name, put))
                    && hasNoExpiry();
        }

        /// Returns whether the mutation puts the element. An increment of an element also creates it.
        private static boolean puts(Mutation mutation, Value name) {
            return mutation instanceof ElementChange elements
                    && !(elements instanceof RemoveElements)
                    && elements.names().contains(name);
        }

        private boolean mayRemove(History.Change change, Value name, History.Change put) {
            boolean removes = switch (change.mutation()) {
                case RemoveElements removal -> removal.names().contains(name);
                case Mutation.Set _, Mutation.Delete _ -> true;
                case Mutation.Expire _, TypeChange _, WriteContent _, Mutation.Recorded _ -> false;
            };
            return removes
                    && change.mayHaveHappened()
                    && change.operation() != put.operation()
                    && change.operation() != by
                    && change.operation().startNanos() < by.endNanos()
                    && !(change.isOver() && change.operation().endedBefore(put.operation()));
        }

        /// Returns whether no expiry was set, or one acknowledged command removed every expiry in time.
        private boolean hasNoExpiry() {
            List<History.Change> ends = changes.stream()
                    .filter(change -> change.mutation() instanceof Mutation.Expire)
                    .filter(change ->
                            change.mayHaveHappened() && change.operation().startNanos() < by.endNanos())
                    .toList();
            return ends.isEmpty() || ends.stream().anyMatch(end -> removesExpiries(end, ends));
        }

        private boolean removesExpiries(History.Change last, List<History.Change> ends) {
            return last.mutation().end() == Lifetime.ENDLESS
                    && last.isOver()
                    && last.operation().endedBefore(by)
                    && ends.stream()
                            .filter(end -> !end.equals(last))
                            .allMatch(end -> end.isOver()
                                    && end.operation().endedBefore(last.operation())
                                    && end.mutation().end()
                                            > World.wallMillis(last.operation().endNanos()));
        }

        /// Returns whether the element was removed after it was last put.
        private boolean mustBeGone(Value name) {
            return changes.stream().anyMatch(removal -> isRemoved(removal, name));
        }

        private boolean isRemoved(History.Change removal, Value name) {
            boolean removes = switch (removal.mutation()) {
                case RemoveElements elements -> elements.names().contains(name);
                case Mutation.Set _, Mutation.Delete _ -> removal.operation().isPlain();
                case Mutation.Expire _, TypeChange _, WriteContent _, Mutation.Recorded _ -> false;
            };
            return removes
                    && removal.isAcknowledged()
                    && removal.operation().endedBefore(by)
                    && changes.stream()
                            .filter(put -> puts(put.mutation(), name))
                            .filter(put -> put.mayHaveHappened() && put.operation() != by)
                            .allMatch(put ->
                                    put.isAcknowledged() && put.operation().endedBefore(removal.operation()));
        }

        /// Returns the acknowledged puts of a field that ran after `put` and before the checked operation.
        private List<History.Change> laterPuts(History.Change put, Value name) {
            boolean hasValue =
                    put.mutation() instanceof PutElements(var type, _, _, _) && type != KeyType.SET;
            if (!put.isAcknowledged() || !hasValue) {
                return List.of();
            }
            return changes.stream()
                    .filter(later -> later.mutation() instanceof PutElements elements
                            && elements.names().contains(name)
                            && later.isAcknowledged()
                            && put.operation().endedBefore(later.operation())
                            && later.operation().endedBefore(by))
                    .toList();
        }

        /// Returns whether an acknowledged write must know an event that was acknowledged before it began. A write
        /// with a context does not ask a quorum. It knows only that context, and the events of its own replica,
        /// which its reply shows.
        private boolean mustKnow(History.Change write, Dot event) {
            VersionVector replied = Objects.requireNonNull(write.operation().acknowledged());
            for (Fact.Sent sent : history.all(Fact.Sent.class)) {
                CausalPast past = sent.put().past();
                if (sent.operation() == write.operation() && past != null) {
                    return past.context().covers(event) || replied.covers(event);
                }
            }
            return true;
        }
    }
}
