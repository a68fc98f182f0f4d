package io.murmur.server.redis.scripts;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.script.ScriptCommands;
import io.murmur.script.ScriptSource;
import io.murmur.server.redis.command.AccessLog;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandRegistry;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Executes the subcommands of `SCRIPT` on the [NodeScripts]. If the cluster has groups, they get these commands
/// instead, and [#completeAfterGroups] repeats their changes.
public record ScriptSubcommands(NodeScripts scripts, NamespaceSource namespaces, AccessLog accessLog) {

    public void registerIn(CommandRegistry registry) {
        registry.serveExclusively("SCRIPT LOAD", this::load)
                .serveExclusively("SCRIPT EXISTS", this::exists)
                .serveExclusively("SCRIPT FLUSH", this::flush)
                .serve("SCRIPT KILL", call -> call.answer(ScriptCommands.NOT_BUSY));
    }

    private void load(Call call) {
        ScriptSource script = ScriptSource.of(call.request().bytesAt(2));
        call.await(scripts.load(script), _ -> call.answer(Reply.bulk(script.digest())));
    }

    private void exists(Call call) {
        call.await(findOnNode(call.request()), found -> {
            Set<String> known = found.stream().map(ScriptSource::digest).collect(Collectors.toCollection(HashSet::new));
            call.answer(new Reply.Array(digestsIn(call.request())
                    .map(digest -> Reply.number(known.contains(digest) ? 1 : 0))
                    .toList()));
        });
    }

    /// Returns the scripts of a `SCRIPT EXISTS` that this node has.
    public CompletableFuture<List<ScriptSource>> findOnNode(Request request) {
        List<CompletableFuture<Optional<ScriptSource>>> results =
                digestsIn(request).map(scripts::find).toList();
        return CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> results.stream()
                        .flatMap(result -> result.join().stream())
                        .toList());
    }

    /// Returns an empty string for each argument that is no digest.
    private static Stream<String> digestsIn(Request request) {
        return IntStream.range(2, request.size())
                .mapToObj(index -> Objects.requireNonNullElse(ScriptSource.parseDigest(request, index), ""));
    }

    private void flush(Call call) {
        ScriptCommands.checkFlushOptions(call.request());
        accessLog.recordAction(call.session(), "SCRIPT FLUSH");
        call.await(scripts.flush(), _ -> call.answer(Replies.OK));
    }

    /// Replies to a subcommand that has succeeded in all groups. The nodes flush after the groups, because they would
    /// otherwise fetch a script from them again.
    public void completeAfterGroups(Call call, Reply reply) {
        Request request = call.request();
        boolean concernsNodes = namespaces.current().all().stream().anyMatch(Namespace::isLeaderless);
        if (concernsNodes && request.is(1, "LOAD")) {
            call.await(scripts.loadChecked(ScriptSource.of(request.bytesAt(2))), _ -> call.answer(reply));
        } else if (concernsNodes && request.is(1, "FLUSH")) {
            call.await(scripts.flush(), _ -> call.answer(reply));
        } else {
            call.answer(reply);
        }
    }
}
