package io.murmur.linear;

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
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/// One copy of the keys of a group, on which the engine runs one operation after the other.
///
/// Time stands still. A key that expires would make an answer depend on the moment at which each command ran, so an
/// operation that gives a key an end is never run: it is remembered in [#expiring], and no order without it proves
/// anything.
final class Model {

    private static final int VALUE_BYTES_MAX = 512 << 20;

    static final Engine ENGINE = new Engine(VALUE_BYTES_MAX);

    private final Map<Key, Integer> places = new HashMap<>();
    private @Nullable Operation expiring;
    private long runs;

    /// @param operations all that will run
    Model(List<Operation> operations) {
        for (Operation operation : operations) {
            Facts.keysOf(operation).forEach(key -> places.putIfAbsent(key, places.size()));
        }
    }

    /// No key exists.
    State start() {
        return State.empty(places.size());
    }

    int placeOf(Key key) {
        return Objects.requireNonNull(places.get(key));
    }

    /// How many operations have been run.
    long runs() {
        return runs;
    }

    /// An operation that was not run, since it gives a key an end.
    @Nullable
    Operation expiring() {
        return expiring;
    }

    /// The state after `operation`, `before` itself if nothing changed; null if its client would have got another
    /// answer.
    @Nullable
    State run(State before, Operation operation) {
        runs++;
        Workspace workspace = new Workspace(key -> before.at(placeOf(key)), 0);
        List<Reply> answers = new ArrayList<>(operation.commands().size());
        boolean ends = false;
        for (Request command : operation.commands()) {
            answers.add(ENGINE.run(command, workspace, Client.in(0)));
            ends |= workspace.changes().values().stream().anyMatch(item -> item != null && item.expires());
        }
        // Within a transaction the moment may already matter to the commands behind.
        boolean isTimeless = !ends || !operation.isTransaction();
        if (isTimeless && !fits(operation, answers)) {
            return null;
        } else if (ends) {
            expiring = operation;
            return null;
        }
        State after = before;
        for (Map.Entry<Key, @Nullable Item> change : workspace.changes().entrySet()) {
            after = after.with(placeOf(change.getKey()), change.getValue());
        }
        return after;
    }

    private static boolean fits(Operation operation, List<Reply> answers) {
        Reply answer = operation.isTransaction() ? new Reply.Listing(answers) : answers.getFirst();
        return !(operation.outcome() instanceof Operation.Outcome.Answered(_, var told))
                || Answers.fit(answer, told);
    }

    /// What the keys of `operation` hold, for people.
    String textOf(State state, Operation operation) {
        StringJoiner text = new StringJoiner(", ");
        for (Key key : Facts.keysOf(operation)) {
            Item item = state.at(placeOf(key));
            String content = item == null
                    ? "nothing"
                    : Texts.quoted(item.content().value().bytes());
            text.add(Texts.word(key.bytes()) + " = " + content);
        }
        return text.toString();
    }
}
