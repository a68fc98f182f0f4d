package io.murmur.server.redis.leaderless.copy;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.machine.Key;
import io.murmur.resp.CommandError;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.cluster.ServerMode;
import io.murmur.server.redis.cluster.ShownClusterCache;
import io.murmur.server.redis.command.Arguments;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.command.FailureReplies;
import io.murmur.server.redis.leaderless.data.DataDependencies;
import java.util.function.Consumer;

/// Implements `COPY`, `RENAME` and `MOVE` for leaderless (`active` and `passive`) keys, and registers all commands of
/// this package.
///
/// These commands are not atomic, because each key is changed by a separate operation. The new key is written before
/// the old key is deleted, so that an interrupted command never loses data.
public final class CopyCommands {

    private static final Reply ONE = Reply.number(1);
    private static final Reply NO_SUCH_KEY = Reply.error("no such key");
    private static final Reply OLD_KEY_MAY_REMAIN = new Reply.Failure(
            "UNKNOWN", "the new key was written, but the old key may still exist; delete the old key, or retry");

    private final DataDependencies dependencies;
    private final Arguments arguments;
    private final ShownClusterCache cluster;
    private final int valueBytesMax;

    /// @param valueBytesMax the maximum size of a value that `RESTORE` accepts
    public CopyCommands(DataDependencies dependencies, ShownClusterCache cluster, int valueBytesMax) {
        this.cluster = cluster;
        this.dependencies = dependencies;
        this.arguments = dependencies.arguments();
        this.valueBytesMax = valueBytesMax;
    }

    /// Registers the handlers of these commands in `registry`.
    public void registerIn(CommandRegistry registry) {
        var dumps = new DumpCommands(dependencies, valueBytesMax);
        registry.serveAfterEarlier("COPY", this::copy)
                .serveAfterEarlier("RENAME", this::rename)
                .serveAfterEarlier("MOVE", this::move)
                .serve("DUMP", dumps::dump)
                .serveAfterEarlier("RESTORE", dumps::restore)
                .serveAfterEarlier("RESTORE-ASKING", dumps::restore);
    }

    private void copy(Call call) {
        Key from = arguments.key(call, 1);
        CopyOptions options = options(call);
        Key to = arguments.key(call, 2, options.database());
        if (from.equals(to)) {
            throw new CommandError("source and destination objects are the same");
        }
        read(call, from, source -> {
            KeyContent content = KeyContent.of(from, source, dependencies);
            if (content == null) {
                call.answer(Replies.ZERO);
            } else if (options.replaces()) {
                ContentWriter.write(
                        call, dependencies, new ContentWriter.Target(to, content, null), () -> call.answer(ONE));
            } else {
                copyIfAbsent(call, to, content, () -> call.answer(ONE));
            }
        });
    }

    /// Writes the content to the key `to` and runs `then`. Replies with 0 instead if that key exists.
    private void copyIfAbsent(Call call, Key to, KeyContent content, Runnable then) {
        read(call, to, existing -> {
            if (dependencies.typeOf(to, existing) != null) {
                call.answer(Replies.ZERO);
            } else {
                // The write supersedes only what this read saw, so a value that is written concurrently survives.
                ContentWriter.write(call, dependencies, new ContentWriter.Target(to, content, existing.past()), then);
            }
        });
    }

    private record CopyOptions(int database, boolean replaces) {}

    /// Parses `[DB number] [REPLACE]`.
    private CopyOptions options(Call call) {
        Request request = call.request();
        int database = call.session().database();
        boolean replaces = false;
        for (int at = 3; at < request.size(); at++) {
            if (request.is(at, "REPLACE")) {
                replaces = true;
            } else if (request.is(at, "DB") && at + 1 < request.size()) {
                at++;
                database = databaseAt(request, at);
            } else {
                throw Arguments.syntaxError();
            }
        }
        return new CopyOptions(database, replaces);
    }

    private int databaseAt(Request request, int at) {
        long database = request.number(at);
        if (database < 0 || database >= cluster.databases()) {
            throw new CommandError("DB index is out of range");
        }
        return (int) database;
    }

    /// Copies the key to another database, like [#copy] without `REPLACE`. Then deletes the values that were read
    /// from the old key. A concurrent write to the old key survives.
    private void move(Call call) {
        if (cluster.mode() == ServerMode.CLUSTER) {
            throw new CommandError("MOVE is not allowed in cluster mode");
        }
        int database = databaseAt(call.request(), 2);
        if (database == call.session().database()) {
            throw new CommandError("source and destination objects are the same");
        }
        Key from = arguments.key(call, 1);
        Key to = arguments.key(call, 1, database);
        read(call, from, source -> {
            KeyContent content = KeyContent.of(from, source, dependencies);
            if (content == null) {
                call.answer(Replies.ZERO);
            } else {
                copyIfAbsent(call, to, content, () -> delete(call, from, source, ONE));
            }
        });
    }

    /// Overwrites the new key, and then deletes the values that were read from the old key. A concurrent write to the
    /// old key survives.
    private void rename(Call call) {
        Key from = arguments.key(call, 1);
        Key to = arguments.key(call, 2);
        read(call, from, source -> {
            KeyContent content = KeyContent.of(from, source, dependencies);
            if (content == null) {
                call.answer(NO_SUCH_KEY);
            } else if (from.equals(to)) {
                call.answer(Replies.OK);
            } else {
                ContentWriter.write(
                        call,
                        dependencies,
                        new ContentWriter.Target(to, content, null),
                        () -> delete(call, from, source, Replies.OK));
            }
        });
    }

    private void delete(Call call, Key key, StoredObject asRead, Reply done) {
        call.submit(
                dependencies.newWrite(key, new Mutation.Delete(), asRead.past()),
                outcome -> call.answer(outcome instanceof Outcome.Written ? done : OLD_KEY_MAY_REMAIN));
    }

    private static void read(Call call, Key key, Consumer<StoredObject> then) {
        call.submit(new ClientOperation.Get(key, 0), outcome -> {
            if (outcome instanceof Outcome.Read(var object)) {
                then.accept(object);
            } else {
                call.answer(FailureReplies.of(outcome));
            }
        });
    }
}
