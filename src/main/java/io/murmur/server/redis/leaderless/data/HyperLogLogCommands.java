package io.murmur.server.redis.leaderless.data;

import io.murmur.encoding.hyperloglog.HyperLogLog;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.type.hyperloglog.HyperLogLogAdd;
import io.murmur.leaderless.value.type.hyperloglog.HyperLogLogView;
import io.murmur.machine.Key;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.command.FailureReplies;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/// Implements `PFADD` and `PFMERGE` for leaderless (`active` and `passive`) keys.
final class HyperLogLogCommands {

    private final DataDependencies dependencies;

    HyperLogLogCommands(DataDependencies dependencies) {
        this.dependencies = dependencies;
    }

    /// Registers the handlers of these commands in `registry`.
    void registerIn(CommandRegistry registry) {
        registry.serve("PFADD", this::add).serveExclusively("PFMERGE", this::merge);
    }

    private void add(Call call) {
        Request request = call.request();
        List<byte[]> elements = new ArrayList<>(request.size() - 2);
        for (int i = 2; i < request.size(); i++) {
            elements.add(request.bytesAt(i));
        }
        mergeIntoKey(call, HyperLogLog.ofElements(elements), written -> Reply.number(written.number()));
    }

    /// Implements `PFMERGE`: reads all source keys, and adds their registers to the target key. The target key does
    /// not have to be read.
    private void merge(Call call) {
        if (call.request().size() == 2) {
            // Without source keys, PFMERGE only creates the target key if it is missing.
            mergeIntoKey(call, HyperLogLog.EMPTY, _ -> Replies.OK);
        } else {
            readSources(call, sketches -> mergeIntoKey(call, HyperLogLog.union(sketches), _ -> Replies.OK));
        }
    }

    /// Merges the registers of `sketch` into the key at argument 1.
    private void mergeIntoKey(Call call, HyperLogLog sketch, Function<Outcome.Written, Reply> toReply) {
        dependencies.write(call, new HyperLogLogAdd(sketch), toReply);
    }

    /// Reads the source keys. Each is read by a separate operation, so the result is not an atomic snapshot.
    private void readSources(Call call, Consumer<List<HyperLogLog>> onDone) {
        List<HyperLogLog> sketches = new ArrayList<>();
        BiFunction<Key, StoredObject, Reply> addSketch = (key, object) -> {
            HyperLogLog sketch = HyperLogLogView.of(
                    object,
                    dependencies.namespaces().of(key).conflict(),
                    dependencies.expiryOptions().now());
            if (sketch == null) {
                return FailureReplies.of(Failure.WRONG_TYPE);
            }
            sketches.add(sketch);
            return Replies.OK;
        };
        KeyResults.readAll(call, dependencies.keysFrom(call, 2), addSketch, _ -> onDone.accept(sketches));
    }
}
