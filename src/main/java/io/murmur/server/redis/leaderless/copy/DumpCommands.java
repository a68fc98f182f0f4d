package io.murmur.server.redis.leaderless.copy;

import io.murmur.bytes.MalformedBytes;
import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.DumpLimits;
import io.murmur.encoding.rdb.DumpReader;
import io.murmur.encoding.rdb.DumpWriter;
import io.murmur.encoding.rdb.StreamContent;
import io.murmur.engine.keys.RestoreOptions;
import io.murmur.leaderless.execution.ContentPage;
import io.murmur.leaderless.execution.KeyContent;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.ListNames;
import io.murmur.leaderless.value.change.CommandRunner;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.WriteContent;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Arguments;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.FailureReplies;
import io.murmur.server.redis.leaderless.data.ContentReader;
import io.murmur.server.redis.leaderless.data.ContextToken;
import io.murmur.server.redis.leaderless.data.DataDependencies;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;

/// Implements `DUMP` and `RESTORE` for leaderless (`active` and `passive`) keys. Both use the serialization format of
/// Redis.
///
/// The `RESTORE` commands of a pipeline overlap, so that their reads and writes form runs. Each keeps its key from its
/// first step to its last.
final class DumpCommands {

    private static final int OPTION_INDEX = 4;
    private static final int OVERLAPPING_BYTES_MAX = 64 << 10;

    /// The memory of a decoded element without its bytes.
    private static final int ELEMENT_BYTES = 128;

    private static final RestoreOptions MERGE_OPTIONS = new RestoreOptions(true, true, false);

    private static final Reply KEY_EXISTS = new Reply.Failure("BUSYKEY", "Target key name already exists.");

    private final DataDependencies dependencies;
    private final DumpLimits limits;

    DumpCommands(DataDependencies dependencies, int valueBytesMax) {
        this.dependencies = dependencies;
        this.limits = new DumpLimits(valueBytesMax, CommandRunner.ELEMENTS_MAX);
    }

    void dump(Call call) {
        Key key = dependencies.arguments().key(call, 1);
        ContentReader.ofWholeKeys(call, dependencies)
                .read(key, 0, (page, _) -> call.answer(payloadOf(page)), call::answer);
    }

    private static Reply payloadOf(ContentPage page) {
        KeyContent whole = page.content();
        return page.next() != 0
                ? ContentReader.TOO_LARGE
                : whole == null ? Replies.NULL : Reply.bulk(DumpWriter.write(whole.content()));
    }

    /// Returns whether a `RESTORE` must run alone, because its decoded value may take much memory.
    static boolean isLarge(Request request) {
        return request.weight() > OVERLAPPING_BYTES_MAX;
    }

    void restore(Call call) {
        Key key = dependencies.arguments().key(call, 1);
        if (isMergeOfItems(call.request())) {
            mergeItems(call, key);
            return;
        } else if (isMerge(call.request(), "MERGE-VALUE", 1)) {
            mergeValue(call, key);
            return;
        }
        RestoreOptions options =
                isMerge(call.request(), "MERGE", 0) ? MERGE_OPTIONS : RestoreOptions.parse(call.request());
        var writer = new ContentWriter(call, dependencies, key, KEY_EXISTS);
        KeyContent restored;
        try {
            restored = decode(call.request(), options);
        } catch (CommandError | MalformedBytes invalid) {
            // As in Redis, an existing key is reported before a wrong time or payload.
            writer.checkTarget(options.replaces(), () -> {
                throw invalid;
            });
            return;
        }
        if (!isLarge(call.request())) {
            // A value can be far larger than its payload. The connection must count it before it reads more commands.
            call.setRetainedBytes(memoryBytesOf(restored.content()));
        }
        writer.checkTarget(options.replaces(), () -> restore(call, key, restored, options.replaces(), writer));
    }

    private KeyContent decode(Request request, RestoreOptions options) {
        long expiry = options.expiryOf(request, dependencies.expiryOptions().relativeBaseMillis(), Lifetime.PLAIN);
        Content content = DumpReader.read(request.bytesAt(3), limits);
        return new KeyContent(
                content instanceof Content.ExpiringHash hash
                        ? hash.withoutExpired(dependencies.expiryOptions().now())
                        : content,
                expiry);
    }

    private static long memoryBytesOf(Content content) {
        return switch (content) {
            case Content.Text(var value) -> value.length();
            case Content.Items(var items) -> memoryBytesOf(items);
            case Content.Elements(_, var entries) ->
                memoryBytesOf(entries.keySet()) + memoryBytesOf(entries.values());
            case Content.ExpiringHash(var entries, _) ->
                2 * memoryBytesOf(entries.keySet()) + memoryBytesOf(entries.values());
            case StreamContent _, Content.Unsupported _ -> 0;
        };
    }

    private static long memoryBytesOf(Collection<Value> values) {
        return values.stream()
                .mapToLong(value -> ELEMENT_BYTES + value.length())
                .sum();
    }

    private boolean isMergeOfItems(Request request) {
        return request.size() > OPTION_INDEX + 2
                && request.is(OPTION_INDEX, "MERGE-ITEMS")
                && dependencies.expiryOptions().cluster().hasLeaderlessCommands();
    }

    /// Handles `RESTORE key 0 "" MERGE-ITEMS index value...`, with which `bin/murmur restore` continues a restored list
    /// at an index. Unlike `RPUSH`, it can be retried, and does not need a replica that has the earlier elements.
    private void mergeItems(Call call, Key key) {
        Request request = call.request();
        int firstIndex = request.number(OPTION_INDEX + 1, 0, Integer.MAX_VALUE);
        if (request.size() > CommandRunner.ELEMENTS_MAX) {
            throw Arguments.wrongArgumentCount(request);
        }
        List<Value> items = IntStream.range(OPTION_INDEX + 2, request.size())
                .mapToObj(index -> Arguments.value(request, index))
                .toList();
        merge(call, key, ListNames.ofCopy(items, firstIndex), Lifetime.PLAIN);
    }

    /// Handles `RESTORE key time value MERGE-VALUE context`, which is `KV.SET` with an absolute time and without
    /// the limit on siblings. The value is not a payload, and the time 0 means never.
    private void mergeValue(Call call, Key key) {
        Request request = call.request();
        var value = new Content.Text(Arguments.value(request, 3));
        CausalPast past = ContextToken.decode(key, request.bytesAt(OPTION_INDEX + 1));
        if (past == null) {
            call.answer(FailureReplies.of(Failure.FOREIGN_CONTEXT));
        } else {
            submit(call, key, new WriteContent(value, MERGE_OPTIONS.expiryOf(request, 0, Lifetime.PLAIN)), past);
        }
    }

    private boolean isMerge(Request request, String option, int arguments) {
        return request.size() == OPTION_INDEX + 1 + arguments
                && request.is(OPTION_INDEX, option)
                && dependencies.expiryOptions().cluster().hasContentWrites();
    }

    private void restore(Call call, Key key, KeyContent restored, boolean replaces, ContentWriter writer) {
        Content content = restored.content();
        // The payload is valid, but has a type that leaderless keys cannot hold.
        if (content instanceof Content.Unsupported(var description)) {
            call.answer(new Reply.Failure(
                    "NOTSUPPORTED",
                    "the payload contains " + description + ", which the namespace "
                            + dependencies.namespaces().of(key).name()
                            + " cannot store; see src/docs/reference/commands.md for the reason."
                            + " Nothing was written."));
        } else if (isMerge(call.request(), "MERGE", 0)) {
            merge(call, key, content, restored.expiry());
        } else {
            write(call, key, restored, replaces, writer);
        }
    }

    /// Handles `RESTORE key time payload MERGE`, with which `bin/murmur restore` adds elements or a sibling beyond the
    /// limits of a key. The time is absolute, and 0 keeps the key's expiry time.
    private void merge(Call call, Key key, Content content, long expiry) {
        if (hasNoFieldLeft(content)) {
            call.answer(Replies.OK);
            return;
        }
        submit(
                call,
                key,
                new WriteContent(content, expiry == Lifetime.PLAIN ? Lifetime.KEPT : expiry),
                CausalPast.EMPTY);
    }

    private void submit(Call call, Key key, WriteContent write, CausalPast past) {
        call.submit(
                dependencies.newWrite(key, write, past),
                outcome -> call.answer(outcome instanceof Outcome.Written ? Replies.OK : FailureReplies.of(outcome)));
    }

    /// Writes the restored content. If it has already expired, the key is deleted or stays absent, as in Redis.
    private void write(Call call, Key key, KeyContent keyContent, boolean replaces, ContentWriter writer) {
        boolean hasExpired = hasNoFieldLeft(keyContent.content())
                || (keyContent.expiry() != Lifetime.PLAIN
                        && keyContent.expiry() <= dependencies.expiryOptions().now());
        if (!hasExpired) {
            writer.write(keyContent, () -> call.answer(Replies.OK));
        } else if (!replaces) {
            // The key is already absent, so there is nothing to delete.
            call.answer(Replies.OK);
        } else {
            call.submit(
                    dependencies.newWrite(key, new Mutation.Delete()),
                    outcome ->
                            call.answer(outcome instanceof Outcome.Written ? Replies.OK : FailureReplies.of(outcome)));
        }
    }

    private static boolean hasNoFieldLeft(Content content) {
        return content instanceof Content.Elements(_, var entries) && entries.isEmpty();
    }
}
