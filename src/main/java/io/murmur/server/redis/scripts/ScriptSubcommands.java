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
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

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
        List<CompletableFuture<Boolean>> results = IntStream.range(
                        2, call.request().size())
                .mapToObj(index -> has(call.request(), index))
                .toList();
        call.await(
                CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new)),
                _ -> call.answer(new Reply.Array(results.stream()
                        .map(result -> Reply.number(result.join() ? 1 : 0))
                        .toList())));
    }

    private CompletableFuture<Boolean> has(Request request, int index) {
        String digest = ScriptSource.parseDigest(request, index);
        return digest == null ? CompletableFuture.completedFuture(false) : scripts.has(digest);
    }

    private void flush(Call call) {
        ScriptCommands.checkFlushOptions(call.request());
        accessLog.recordAction(call.session(), "SCRIPT FLUSH");
        call.await(scripts.flush(), _ -> call.answer(Replies.OK));
    }

    /// Replies to a subcommand that all groups have executed. The nodes flush after the groups, because they would
    /// otherwise fetch a script from them again.
    public void completeAfterGroups(Call call, Reply reply) {
        Request request = call.request();
        boolean concernsNodes = !(reply instanceof Reply.Failure)
                && namespaces.current().all().stream().anyMatch(Namespace::isLeaderless);
        if (concernsNodes && request.is(1, "LOAD")) {
            call.await(scripts.loadChecked(ScriptSource.of(request.bytesAt(2))), _ -> call.answer(reply));
        } else if (concernsNodes && request.is(1, "FLUSH")) {
            call.await(scripts.flush(), _ -> call.answer(reply));
        } else {
            call.answer(reply);
        }
    }
}
