package io.murmur.lab.linear;

import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/// The sequential specification: runs operations one at a time with the real [Engine], on a single copy of a group's
/// keys.
///
/// The model's clock does not advance. With a key that expires, replies would depend on when each command ran. So an
/// operation that sets an expiry is never applied, and is recorded in [#expiring]. A search that then fails proves
/// nothing.
final class Model {

    private static final int VALUE_BYTES_MAX = 512 << 20;

    static final Engine ENGINE = new Engine(VALUE_BYTES_MAX);

    private final Map<Key, Integer> indexes = new HashMap<>();
    private @Nullable Operation expiring;
    private long runs;

    /// Adds the keys of an operation that will be run, and returns their indexes. All keys must be added before the
    /// [#initialState] is created.
    int[] addKeysOf(Operation operation) {
        Set<Key> keys = Facts.keysOf(operation);
        int[] added = new int[keys.size()];
        int count = 0;
        for (Key key : keys) {
            added[count++] = indexes.computeIfAbsent(key, _ -> indexes.size());
        }
        return added;
    }

    /// Returns the initial state, in which no key exists.
    State initialState() {
        return State.empty(indexes.size());
    }

    private int indexOf(Key key) {
        return Objects.requireNonNull(indexes.get(key));
    }

    /// Returns the number of times that an operation was run.
    long runs() {
        return runs;
    }

    /// Returns an operation that was not applied because it sets an expiry, or null if there was none.
    @Nullable
    Operation expiring() {
        return expiring;
    }

    /// Returns the state after `operation`, which is `before` itself if nothing changed. Returns null if the reply
    /// differs from the one that the client received, or if the operation sets an expiry.
    @Nullable
    State run(State before, Operation operation) {
        runs++;
        Workspace workspace = new Workspace(key -> before.get(indexOf(key)), 0);
        List<Reply> answers = new ArrayList<>(operation.commands().size());
        boolean setsExpiry = false;
        for (Request command : operation.commands()) {
            answers.add(ENGINE.run(command, workspace, Client.forDatabase(0)));
            for (Item item : workspace.changes().values()) {
                setsExpiry |= item != null && item.expires();
            }
        }
        // Within a transaction, an expiry may already affect the replies of later commands.
        boolean areRepliesComparable = !setsExpiry || !operation.isTransaction();
        if (areRepliesComparable && !matchesObservedReply(operation, answers)) {
            return null;
        } else if (setsExpiry) {
            expiring = operation;
            return null;
        }
        State after = before;
        for (Map.Entry<Key, @Nullable Item> change : workspace.changes().entrySet()) {
            after = after.with(indexOf(change.getKey()), change.getValue());
        }
        return after;
    }

    private static boolean matchesObservedReply(Operation operation, List<Reply> answers) {
        Reply answer = operation.isTransaction() ? new Reply.Array(answers) : answers.getFirst();
        return !(operation.outcome() instanceof Operation.Outcome.Answered(_, var observed))
                || Answers.matches(answer, observed);
    }

    /// Returns the values of the keys of `operation` as readable text.
    String textOf(State state, Operation operation) {
        StringJoiner text = new StringJoiner(", ");
        for (Key key : Facts.keysOf(operation)) {
            Item item = state.get(indexOf(key));
            String content = item == null
                    ? "nothing"
                    : Texts.quote(item.content().value().bytes());
            text.add(Texts.quoteIfNeeded(key.bytes()) + " = " + content);
        }
        return text.toString();
    }
}
