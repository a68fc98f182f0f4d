package io.murmur.server.redis.scripts;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.Request;
import io.murmur.script.ScriptSource;
import io.murmur.server.redis.scripts.ScriptPeers.Kind;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The scripts that this node knows, for `EVALSHA` on leaderless keys. Thread-safe.
///
/// A client may load a script through one node and run it through another. So new scripts and `SCRIPT FLUSH` go to all
/// reachable nodes, and a node that lacks a script asks the others and a group. None of this has to succeed: the
/// client then gets `NOSCRIPT`, as after a restart of Redis.
public final class NodeScripts {

    /// The maximum number of missing scripts that one transaction looks for.
    private static final int LOOKUPS_MAX = 64;

    private static final byte[] NOTHING = Value.EMPTY.bytes();

    private final LocalScripts local;
    private final ScriptPeers peers;
    private final Function<String, CompletionStage<List<Value>>> groups;
    private final LongSupplier functionsVersion;

    /// @param groups returns the source with a digest if a group has it, and otherwise an empty list
    /// @param functionsVersion returns the version of this node's function libraries
    /// @param compiler runs tasks on another thread than an event loop
    public NodeScripts(
            ScriptPeers.Network network,
            Function<String, CompletionStage<List<Value>>> groups,
            LongSupplier functionsVersion,
            Executor compiler) {
        this.local = new LocalScripts(compiler);
        this.peers = new ScriptPeers(network, this::respond);
        this.groups = groups;
        this.functionsVersion = functionsVersion;
    }

    /// Handles a message from another node.
    public void receive(NodeId from, byte[] message) {
        peers.receive(from, message);
    }

    private byte[] respond(Kind kind, byte[] payload) {
        return switch (kind) {
            case LOAD, REMEMBER -> {
                if (ScriptSource.isTooLong(payload)) {
                    throw new MalformedBytes("a script is too long");
                }
                local.put(ScriptSource.of(payload), kind == Kind.LOAD);
                yield NOTHING;
            }
            case FLUSH -> {
                local.clear();
                yield NOTHING;
            }
            case FIND -> {
                ScriptSource script = local.get(new String(payload, StandardCharsets.ISO_8859_1));
                yield script == null ? NOTHING : script.code().bytes();
            }
            case FUNCTIONS_VERSION ->
                new BytesWriter(Long.BYTES).i64(functionsVersion.getAsLong()).toByteArray();
        };
    }

    /// Compiles a script, and then stores it on all reachable nodes. The result fails with a [CommandError] if the
    /// script is invalid.
    CompletionStage<?> load(ScriptSource script) {
        return local.check(script).thenCompose(_ -> loadChecked(script));
    }

    CompletableFuture<List<Value>> loadChecked(ScriptSource script) {
        local.put(script, true);
        return peers.ask(Kind.LOAD, script.code().bytes(), _ -> false);
    }

    /// Returns a script if this node has it.
    CompletableFuture<Optional<ScriptSource>> find(String digest) {
        return local.has(digest).thenApply(_ -> Optional.ofNullable(local.get(digest)));
    }

    /// Returns the sources of the scripts of `SCRIPT LOAD` that this node has.
    public List<Value> loaded() {
        return local.loaded().stream().map(ScriptSource::code).toList();
    }

    /// Deletes the scripts of all reachable nodes.
    CompletionStage<?> flush() {
        local.clear();
        return peers.ask(Kind.FLUSH, NOTHING, _ -> false);
    }

    /// Returns the command that a replica must execute. That is `EVAL` in place of `EVALSHA`, if this node has the
    /// script. The script of an `EVAL` is stored.
    public Request forReplica(Request command) {
        if (command.is(0, "EVAL") || command.is(0, "EVAL_RO")) {
            remember(command.bytesAt(1));
        }
        String digest = digestIn(command);
        ScriptSource script = digest == null ? null : local.get(digest);
        if (script == null) {
            return command;
        }
        byte[][] arguments =
                IntStream.range(0, command.size()).mapToObj(command::bytesAt).toArray(byte[][]::new);
        arguments[0] = Value.of(command.is(0, "EVALSHA") ? "EVAL" : "EVAL_RO").bytes();
        arguments[1] = script.code().bytes();
        return Request.ofBytes(arguments);
    }

    /// The replica reports an invalid script to the client, so the result of the check is not awaited.
    private void remember(byte[] code) {
        ScriptSource script = ScriptSource.isTooLong(code) ? null : ScriptSource.of(code);
        if (script != null && !local.isStoredOrUnchecked(script.digest())) {
            var _ = local.check(script).thenAccept(isStored -> {
                if (isStored) {
                    peers.tell(Kind.REMEMBER, code);
                }
            });
        }
    }

    private static @Nullable String digestIn(Request command) {
        return command.is(0, "EVALSHA") || command.is(0, "EVALSHA_RO") ? ScriptSource.parseDigest(command, 1) : null;
    }

    /// Returns whether a command is an `EVALSHA` whose script this node does not have.
    public boolean lacksScriptOf(Request command) {
        String digest = digestIn(command);
        return digest != null && local.get(digest) == null;
    }

    /// Looks for the missing scripts of some commands, and stores those that it finds.
    public CompletableFuture<?> fetchMissing(List<Request> commands) {
        return CompletableFuture.allOf(commands.stream()
                .filter(this::lacksScriptOf)
                .map(command -> Objects.requireNonNull(digestIn(command)))
                .distinct()
                .limit(LOOKUPS_MAX)
                .map(digest -> local.has(digest)
                        .thenCompose(has -> has ? CompletableFuture.completedFuture(true) : fetch(digest)))
                .toArray(CompletableFuture<?>[]::new));
    }

    private CompletableFuture<Boolean> fetch(String digest) {
        Predicate<Value> isFound = reply -> reply.length() > 0;
        return peers.ask(Kind.FIND, digest.getBytes(StandardCharsets.ISO_8859_1), isFound)
                .thenCompose(replies ->
                        store(digest, replies.stream().filter(isFound).toList())
                                ? CompletableFuture.completedFuture(true)
                                : groups.apply(digest).thenApply(sources -> store(digest, sources)));
    }

    /// Stores the candidate that has the digest, and returns whether there is one.
    private boolean store(String digest, List<Value> candidates) {
        for (Value code : candidates) {
            ScriptSource script = ScriptSource.of(code.bytes());
            if (script.digest().equals(digest)) {
                local.put(script, false);
                return true;
            }
        }
        return false;
    }

    /// Returns the version of the function libraries of each other node that replies in time.
    public CompletionStage<List<Long>> functionsVersionsOfOthers() {
        return peers.ask(Kind.FUNCTIONS_VERSION, NOTHING, _ -> false)
                .thenApply(replies -> replies.stream()
                        .map(reply -> new BytesReader(reply.bytes()).i64())
                        .toList());
    }
}
