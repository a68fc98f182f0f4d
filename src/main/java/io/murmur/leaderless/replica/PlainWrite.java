package io.murmur.leaderless.replica;

import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.rows.RowEdit;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.ConvertHead;
import io.murmur.leaderless.value.change.FirstRound;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.change.Terms;
import io.murmur.leaderless.value.change.WriteResult;
import io.murmur.leaderless.value.type.collection.AddToElement;
import io.murmur.leaderless.value.type.collection.ElementChange;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Executes a plain write, such as `INCR` or `HSET`, on the general route. The replica has already merged the state
/// of a quorum. If the fast route has already created an event for the write, see [FirstRound].
final class PlainWrite {

    private final WriteDraft draft;
    private final Key key;
    private final Mutation mutation;
    private final ReplicaRequest.ExecuteWrite request;
    private final Terms terms;
    private WriteResult result = new WriteResult(false, 0);

    PlainWrite(WriteDraft draft, ReplicaRequest.ExecuteWrite request) {
        FirstRound first = request.firstRound();
        this.draft = draft;
        this.request = request;
        this.key = request.key();
        this.mutation = request.mutation();
        this.terms = first == null
                ? draft.termsOf(Attempt.GENERAL, CausalPast.EMPTY)
                : draft.termsOf(Attempt.GENERAL, first.past()).at(first.wallMillis());
    }

    /// Changes the draft, or returns why it must be dropped.
    @Nullable
    Refusal apply() {
        FirstRound first = request.firstRound();
        if (first != null) {
            return draft.missesCopies(key, terms.past()) ? Refusal.BEHIND : complete(first);
        } else if (mutation instanceof ConvertHead step) {
            result = draft.convert(key, step);
            return null;
        }
        StoredObject current = draft.current(key);
        result = WriteResult.of(mutation, current, terms);
        return mutation instanceof ElementChange change && current.hasRows()
                ? applyToRows(change)
                : draft.apply(key, mutation, request.past());
    }

    private @Nullable Refusal complete(FirstRound first) {
        result = first.resultOf(mutation, draft.current(key), terms);
        return first.needsSecondEvent(request.operation(), draft.current(key))
                ? draft.apply(key, mutation, first.past())
                : null;
    }

    private @Nullable Refusal applyToRows(ElementChange change) {
        RowEdit rows = draft.editOf(key);
        Set<Value> existing = change.existingIn(draft.current(key), terms.wallMillis());
        if (!change.isIncrement()) {
            draft.budget().admitReads(change);
            existing.addAll(rows.existingOf(change));
        }
        Refusal refusal = draft.apply(key, change, null);
        long number = change instanceof AddToElement increment
                ? rows.numberAfter(increment)
                : change instanceof PutElements put ? put.replyNumber(existing) : existing.size();
        result = new WriteResult(result.existed(), number);
        return refusal;
    }

    Value result() {
        return result.encode();
    }
}
