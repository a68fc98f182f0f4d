package io.murmur.server.redis.leaderless.copy;

import io.murmur.leaderless.execution.ContentPage;
import io.murmur.leaderless.execution.KeyContent;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.CausalPast;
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
import io.murmur.server.redis.leaderless.data.ContentReader;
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
        var dumpCommands = new DumpCommands(dependencies, valueBytesMax);
        registry.serveExclusively("COPY", this::copy)
                .serveExclusively("RENAME", this::rename)
                .serveExclusively("MOVE", this::move)
                .serve("DUMP", dumpCommands::dump)
                .serveExclusively("RESTORE", dumpCommands::restore)
                .serveExclusively("RESTORE-ASKING", dumpCommands::restore);
    }

    private void copy(Call call) {
        Key sourceKey = arguments.key(call, 1);
        CopyOptions options = options(call);
        Key targetKey = arguments.key(call, 2, options.database());
        if (sourceKey.equals(targetKey)) {
            throw new CommandError("source and destination objects are the same");
        }
        readContent(call, sourceKey, source -> {
            KeyContent content = source.content();
            if (content == null) {
                call.answer(Replies.ZERO);
            } else if (options.replaces()) {
                ContentWriter.write(
                        call,
                        dependencies,
                        new ContentWriter.Target(targetKey, content, null),
                        new RemainingPages(call, dependencies, sourceKey, source, targetKey, () -> call.answer(ONE)));
            } else {
                copyIfAbsent(
                        call,
                        targetKey,
                        content,
                        new RemainingPages(call, dependencies, sourceKey, source, targetKey, () -> call.answer(ONE)));
            }
        });
    }

    /// Writes the content to the key `targetKey` and runs `onDone`. Replies with 0 instead if that key exists.
    private void copyIfAbsent(Call call, Key targetKey, KeyContent content, Runnable onDone) {
        read(call, targetKey, existing -> {
            if (dependencies.typeOf(targetKey, existing) != null) {
                call.answer(Replies.ZERO);
            } else {
                // The write supersedes only what this read saw, so a value that is written concurrently survives.
                ContentWriter.write(
                        call, dependencies, new ContentWriter.Target(targetKey, content, existing.past()), onDone);
            }
        });
    }

    private record CopyOptions(int database, boolean replaces) {}

    /// Parses `[DB number] [REPLACE]`.
    private CopyOptions options(Call call) {
        Request request = call.request();
        int database = call.session().database();
        boolean replaces = false;
        for (int index = 3; index < request.size(); index++) {
            if (request.is(index, "REPLACE")) {
                replaces = true;
            } else if (request.is(index, "DB") && index + 1 < request.size()) {
                index++;
                database = parseDatabase(request, index);
            } else {
                throw Arguments.syntaxError();
            }
        }
        return new CopyOptions(database, replaces);
    }

    private int parseDatabase(Request request, int index) {
        int database = request.databaseNumber(index);
        if (database < 0 || database >= cluster.databases()) {
            throw new CommandError("DB index is out of range");
        }
        return database;
    }

    /// Copies the key to another database, like [#copy] without `REPLACE`. Then deletes the values that were read
    /// from the old key. A concurrent write to the old key survives.
    private void move(Call call) {
        if (cluster.mode() == ServerMode.CLUSTER) {
            throw new CommandError("MOVE is not allowed in cluster mode");
        }
        int database = parseDatabase(call.request(), 2);
        if (database == call.session().database()) {
            throw new CommandError("source and destination objects are the same");
        }
        Key sourceKey = arguments.key(call, 1);
        Key targetKey = arguments.key(call, 1, database);
        readContent(call, sourceKey, source -> {
            KeyContent content = source.content();
            if (content == null) {
                call.answer(Replies.ZERO);
            } else {
                copyIfAbsent(
                        call,
                        targetKey,
                        content,
                        new RemainingPages(
                                call,
                                dependencies,
                                sourceKey,
                                source,
                                targetKey,
                                () -> delete(call, sourceKey, source.past(), ONE)));
            }
        });
    }

    /// Overwrites the new key, and then deletes the values that were read from the old key. A concurrent write to the
    /// old key survives.
    private void rename(Call call) {
        Key sourceKey = arguments.key(call, 1);
        Key targetKey = arguments.key(call, 2);
        readContent(call, sourceKey, source -> {
            KeyContent content = source.content();
            if (content == null) {
                call.answer(NO_SUCH_KEY);
            } else if (sourceKey.equals(targetKey)) {
                call.answer(Replies.OK);
            } else {
                ContentWriter.write(
                        call,
                        dependencies,
                        new ContentWriter.Target(targetKey, content, null),
                        new RemainingPages(
                                call,
                                dependencies,
                                sourceKey,
                                source,
                                targetKey,
                                () -> delete(call, sourceKey, source.past(), Replies.OK)));
            }
        });
    }

    private void delete(Call call, Key key, CausalPast pastAsRead, Reply successReply) {
        boolean _ = call.renewTimeout();
        call.submit(
                dependencies.newWrite(key, new Mutation.Delete(), pastAsRead),
                outcome -> call.answer(outcome instanceof Outcome.Written ? successReply : OLD_KEY_MAY_REMAIN));
    }

    private static void read(Call call, Key key, Consumer<StoredObject> onDone) {
        call.submit(new ClientOperation.Get(key, 0), outcome -> {
            if (outcome instanceof Outcome.Read(var object)) {
                onDone.accept(object);
            } else {
                call.answer(FailureReplies.of(outcome));
            }
        });
    }

    private void readContent(Call call, Key key, Consumer<ContentPage> onDone) {
        ContentReader.ofPages(call, dependencies, 0).read(key, 0, (page, _) -> onDone.accept(page), call::answer);
    }
}
