package io.murmur.sim;

import io.murmur.engine.keyspace.Client;
import io.murmur.leaderless.execution.ContentPage;
import io.murmur.leaderless.execution.KeyContent;
import io.murmur.leaderless.execution.Program;
import io.murmur.leaderless.execution.QueryResult;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.MoveMark;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A few keys between which one client moves values, one command after the other and in one region. Each value, called
/// a *token*, is unique and is never deleted or overwritten. The client stops after a write with an unknown outcome.
/// It also stops when its region is rebuilt. A rebuild can undo acknowledged moves, so a key that the client takes for
/// empty may hold tokens again.
final class KeyFamily {
    enum Kind {
        /// `RENAME` of strings.
        STRINGS,
        /// `RENAME` of sets, which may have rows.
        SETS,
        SMOVE,
        LMOVE,
        /// A transaction that renames a string within its slot.
        TRANSACTION
    }

    private static final int CYCLE_KEYS = 3;
    private static final int KEYS_MAX = 24;

    private final int number;
    private final Kind kind;
    private final boolean hasCycles;
    private final SimRegion region;
    private final int rebuildsAtStart;
    private final SplittableRandom random;
    private final Supplier<OperationId> ids;
    private final Verdicts verdicts;

    /// The tokens of each key, as the client knows them.
    private final List<List<String>> contents = new ArrayList<>();

    private int tokens;
    private boolean isBusy;
    private boolean hasStopped;

    KeyFamily(int number, SimRegion region, SplittableRandom random, Supplier<OperationId> ids, Verdicts verdicts) {
        this.number = number;
        this.kind = Kind.values()[random.nextInt(Kind.values().length)];
        this.hasCycles = random.nextInt(3) == 0;
        this.region = region;
        this.rebuildsAtStart = region.rebuilds();
        this.random = random;
        this.ids = ids;
        this.verdicts = verdicts;
        IntStream.range(0, hasCycles ? CYCLE_KEYS : KEYS_MAX).forEach(_ -> contents.add(new ArrayList<>()));
    }

    /// Returns whether values also move back to earlier keys.
    boolean hasCycles() {
        return hasCycles;
    }

    SimRegion region() {
        return region;
    }

    boolean isActive() {
        return !hasStopped && !region.isLost() && !wasRebuilt();
    }

    private boolean wasRebuilt() {
        return region.rebuilds() != rebuildsAtStart;
    }

    List<Key> keys() {
        return IntStream.range(0, contents.size()).mapToObj(this::keyAt).toList();
    }

    private Key keyAt(int index) {
        String tag = kind == Kind.STRINGS || kind == Kind.SETS ? "m" + number : "{m" + number + "}";
        return Key.of(SimLimit.KEPT + ":" + tag + "." + index);
    }

    private boolean movesElements() {
        return kind == Kind.SMOVE || kind == Kind.LMOVE;
    }

    /// Starts the next command, unless one is running.
    void act() {
        if (isBusy) {
            return;
        }
        List<Integer> filled = indexes(index -> !contents.get(index).isEmpty());
        // A name that was renamed is used again, so that a later write follows the removal.
        if (filled.isEmpty() || (!hasCycles && contents.getFirst().isEmpty() && random.nextInt(3) == 0)) {
            fill(0);
        } else if (hasCycles && tokens < 2 && contents.get(1).isEmpty()) {
            fill(1);
        } else {
            int from = filled.get(random.nextInt(filled.size()));
            List<Integer> free = indexes(to -> (hasCycles ? to != from : to > from)
                    && (movesElements() || contents.get(to).isEmpty()));
            if (!free.isEmpty()) {
                move(from, free.get(random.nextInt(Math.min(free.size(), random.nextBoolean() ? 2 : KEYS_MAX))));
            }
        }
    }

    private List<Integer> indexes(IntPredicate selector) {
        return IntStream.range(0, contents.size()).filter(selector).boxed().toList();
    }

    private void fill(int index) {
        boolean isString = kind == Kind.STRINGS || kind == Kind.TRANSACTION;
        List<String> added = IntStream.range(0, isString ? 1 : 1 + random.nextInt(6))
                .mapToObj(_ -> "token-" + number + "-" + tokens++)
                .toList();
        List<String> words = new ArrayList<>(List.of(
                isString ? "SET" : kind == Kind.LMOVE ? "RPUSH" : "SADD",
                keyAt(index).toString()));
        words.addAll(added);
        execute(
                List.of(keyAt(index)),
                List.of(Request.of(words.toArray(String[]::new))),
                _ -> contents.get(index).addAll(added));
    }

    private void move(int from, int to) {
        String source = keyAt(from).toString();
        String target = keyAt(to).toString();
        String first = contents.get(from).getFirst();
        List<Request> commands = switch (kind) {
            case STRINGS, SETS -> List.of();
            case SMOVE -> List.of(Request.of("SMOVE", source, target, first));
            case LMOVE -> List.of(Request.of("LMOVE", source, target, "LEFT", "RIGHT"));
            case TRANSACTION -> List.of(Request.of("COPY", source, target), Request.of("DEL", source));
        };
        if (commands.isEmpty()) {
            rename(from, to);
            return;
        }
        execute(List.of(keyAt(from), keyAt(to)), commands, _ -> onMoved(from, to));
    }

    private void onMoved(int from, int to) {
        List<String> moved = contents.get(from)
                .subList(0, movesElements() ? 1 : contents.get(from).size());
        contents.get(to).addAll(moved);
        moved.clear();
        verdicts.add("links.moves." + kind, 1);
    }

    private void execute(List<Key> keys, List<Request> commands, Consumer<Outcome> whenWritten) {
        var program =
                new Program(commands, commands.size() > 1, Client.forDatabase(0), List.of(), Program.Origin.PLAIN);
        write(new ClientOperation.Execute(keys.stream().sorted().toList(), program.encode(), ids.get()), whenWritten);
    }

    /// Takes the steps of `KeyCopy`: reads the source, writes the target, and deletes what it has read.
    private void rename(int from, int to) {
        submit(SimContent.queryOf(keyAt(from), 0), outcome -> {
            ContentPage page = pageOf(outcome);
            KeyContent content = page == null ? null : page.content();
            if (page == null || content == null) {
                return;
            }
            write(put(to, content.toWrites().getFirst(), null), written -> {
                Key target = keyAt(to);
                CausalPast past = MoveMark.afterCopy(
                        page.past(),
                        region.cluster().partitionOf(target),
                        target,
                        Objects.requireNonNull(written.writtenContext()));
                write(put(from, new Mutation.Delete(), past), _ -> onMoved(from, to));
            });
        });
    }

    /// A small key is read as a whole object.
    private @Nullable ContentPage pageOf(Outcome outcome) {
        if (outcome instanceof Outcome.Read(var object)) {
            ScriptedCluster cluster = region.cluster();
            KeyContent content = KeyContent.of(
                    object, cluster.shape().conflict(), cluster.world().wallMillis());
            return new ContentPage(content, object.past(), 0, 0, false);
        }
        return outcome instanceof Outcome.Executed executed
                        && QueryResult.decode(executed.result()).reply() instanceof Reply.Bulk bulk
                ? ContentPage.of(bulk)
                : null;
    }

    private ClientOperation put(int index, Mutation mutation, @Nullable CausalPast past) {
        return new ClientOperation.Put(keyAt(index), mutation, past, ids.get(), AttemptCount.ONLY, 0);
    }

    private void write(ClientOperation operation, Consumer<Outcome> whenWritten) {
        submit(operation, outcome -> {
            hasStopped |= outcome.writtenContext() == null;
            if (!hasStopped) {
                whenWritten.accept(outcome);
            }
        });
    }

    /// A `passive` client waits until all replicas have its write. On old values, its next command could overwrite a
    /// token.
    private void submit(ClientOperation operation, Consumer<Outcome> whenDone) {
        if (wasRebuilt()) {
            // A real `RENAME` ends here too, because the node that executes it restarts.
            return;
        }
        ScriptedCluster cluster = region.cluster();
        isBusy = true;
        if (cluster.shape().isPassive() && !region.isLost() && isAnyReplicaOutdated()) {
            cluster.world().after(20 * World.MILLI, () -> submit(operation, whenDone));
            return;
        }
        region.submit(random.nextInt(cluster.size()), operation, outcome -> {
            isBusy = false;
            whenDone.accept(outcome);
        });
    }

    private boolean isAnyReplicaOutdated() {
        ScriptedCluster cluster = region.cluster();
        return keys().stream()
                .anyMatch(key -> cluster.replicasOf(key).stream().anyMatch(node -> cluster.isOutdated(node, key)));
    }

    @Override
    public String toString() {
        return kind + (hasCycles ? " with cycles" : "") + " from " + region.name();
    }
}
