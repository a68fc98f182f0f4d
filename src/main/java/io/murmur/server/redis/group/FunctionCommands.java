package io.murmur.server.redis.group;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.engine.keyspace.FunctionsVersion;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.cluster.ServerMode;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandHandler;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.scripts.NodeScripts;
import io.murmur.shard.GroupPlan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Handles the subcommands of `FUNCTION` on the client's node. `FCALL` is routed like `EVAL` instead.
///
/// - A **change** is stored by the [FunctionStore]. Then all groups raise their [FunctionsVersion], so that none runs
///   older functions, and only then the client gets its reply. A command that changes nothing takes the second step
///   too, because it may be the retry of a change that was interrupted.
/// - A **query** asks one group for its version, and waits until this node's copy is at least that new.
///
/// Leaderless replicas store no version. A call carries that of the client's node. So a change also waits a short
/// time for the copies of the reachable nodes. In a cluster without groups, a query asks these nodes for their version.
public final class FunctionCommands {

    static final Reply UPGRADE_REQUIRED = new Reply.Failure(
            "NOTSUPPORTED",
            "not all members of the cluster run a version that has functions; not executed. Upgrade all of them first");
    private static final Reply NO_STORE =
            new Reply.Failure("NOTSUPPORTED", "this server has no functions; not executed");
    private static final Reply UNCONFIRMED = new Reply.Failure(
            "UNKNOWN",
            "the functions were changed, but not all raft and paxos groups have confirmed it, so calls may still use"
                    + " the earlier ones. Send the command again");
    private static final Reply NOT_BUSY = new Reply.Failure("NOTBUSY", "No scripts in execution right now.");

    private static final List<String> CHANGES = List.of("LOAD", "DELETE", "FLUSH", "RESTORE");
    private static final List<String> QUERIES = List.of("LIST", "DUMP", "STATS");

    /// Delays a retry that waits for a node to learn of a change. That normally takes one sync of its disk.
    private static final Executor AFTER_PAUSE = CompletableFuture.delayedExecutor(10, TimeUnit.MILLISECONDS);

    /// How long a change waits for the copies of other nodes. A node that is behind must not make it fail.
    private static final long NODES_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final GroupSender sender;
    private final FunctionStore store;
    private final NodeScripts nodes;
    private final NamespaceSource namespaces;
    private final ServerMode mode;
    private final long timeoutNanos;

    /// @param timeoutMillis how long a command waits for nodes whose libraries are outdated
    public FunctionCommands(
            GroupSender sender,
            FunctionStore store,
            NodeScripts nodes,
            NamespaceSource namespaces,
            ServerMode mode,
            long timeoutMillis) {
        this.sender = sender;
        this.store = store;
        this.nodes = nodes;
        this.namespaces = namespaces;
        this.mode = mode;
        this.timeoutNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    }

    /// Registers the handlers.
    ///
    /// @param commands null if the server cannot have groups
    public static void register(@Nullable FunctionCommands commands, CommandRegistry registry) {
        CommandHandler refusal = call -> call.answer(NO_STORE);
        CommandHandler change = commands == null ? refusal : call -> commands.new Execution(call).change();
        CommandHandler query = commands == null ? refusal : call -> commands.new Execution(call).query();
        CHANGES.forEach(name -> registry.serveExclusively("FUNCTION " + name, change));
        QUERIES.forEach(name -> registry.serveExclusively("FUNCTION " + name, query));
        registry.serve("FUNCTION KILL", call -> call.answer(NOT_BUSY));
    }

    /// One command. Used only on the event loop of its connection.
    private final class Execution {
        private final Call call;
        private final long deadlineNanos = System.nanoTime() + timeoutNanos;

        /// The highest version that a group or a node has reported.
        private long highestVersion;

        private Execution(Call call) {
            this.call = call;
        }

        private void query() {
            Runnable answer = () -> call.answer(store.query(call.request()));
            GroupPlan plan = sender.plan();
            if (store.isAvailable() && !plan.isEmpty()) {
                raise(List.of(plan.replicas().firstKey()), 0, () -> whenUpToDate(answer), call::answer);
            } else if (store.isAvailable()) {
                awaitNodes(0, System.nanoTime(), () -> whenUpToDate(answer));
            } else {
                // No change is possible at the moment.
                answer.run();
            }
        }

        private void auditFlush() {
            Request request = call.request();
            if (request.is(1, "FLUSH")) {
                sender.accessLog().recordAction(call.session(), "FUNCTION FLUSH");
            } else if (request.is(1, "RESTORE") && request.is(request.size() - 1, "FLUSH")) {
                sender.accessLog().recordAction(call.session(), "FUNCTION RESTORE with FLUSH");
            }
        }

        private void change() {
            if (!store.isAvailable()) {
                call.answer(UPGRADE_REQUIRED);
            } else {
                auditFlush();
                // A Redis Cluster client sends the command to each master, and all but one find it done.
                call.await(store.change(call.request(), mode == ServerMode.CLUSTER), this::confirm);
            }
        }

        /// Raises the version in all groups, and then replies. A group that a later plan adds needs no version,
        /// because a node learns of that plan and of the change together.
        private void confirm(FunctionStore.Outcome outcome) {
            Runnable onRaised = () -> {
                if (outcome.hasChanged() || highestVersion <= outcome.version()) {
                    call.answer(outcome.reply());
                } else {
                    // The command has changed nothing, but was judged by outdated libraries.
                    whenUpToDate(this::change);
                }
            };
            raise(
                    sender.plan().hostedReplicas().keySet(),
                    outcome.version(),
                    () -> awaitNodes(outcome.version(), System.nanoTime() + NODES_WAIT_NANOS, onRaised),
                    error -> call.answer(outcome.hasChanged() ? UNCONFIRMED : error));
        }

        /// Raises the version of some groups, and records their versions in [#highestVersion].
        private void raise(Collection<GroupId> groups, long version, Runnable onRaised, Consumer<Reply> onError) {
            if (groups.isEmpty()) {
                onRaised.run();
                return;
            }
            List<Reply> replies = new ArrayList<>();
            List<GroupId> outdated = new ArrayList<>();
            Runnable onAllReplied = () -> {
                Reply error = replies.stream()
                        .filter(reply -> !(reply instanceof Reply.Int) && !reply.equals(FunctionsVersion.OUTDATED))
                        .findFirst()
                        .orElse(null);
                if (error != null) {
                    onError.accept(error);
                } else if (outdated.isEmpty()) {
                    onRaised.run();
                } else {
                    retry(() -> raise(outdated, version, onRaised, onError), onError);
                }
            };
            var command = new GroupOperation.Command(FunctionsVersion.raiseCommand(version));
            for (GroupId group : groups) {
                // These requests are sent as reads, because they may overlap and are safe to retry.
                sender.send(call, group, true, GroupSender.requestOf(call, command), reply -> {
                    replies.add(reply);
                    if (reply instanceof Reply.Int(var groupVersion)) {
                        highestVersion = Math.max(highestVersion, groupVersion);
                    } else {
                        outdated.add(group);
                    }
                    if (replies.size() == groups.size()) {
                        onAllReplied.run();
                    }
                });
            }
        }

        /// Continues when the reachable nodes have a version, or at `endNanos`. Records their versions in
        /// [#highestVersion].
        private void awaitNodes(long version, long endNanos, Runnable step) {
            if (namespaces.current().all().stream().noneMatch(Namespace::isLeaderless)) {
                step.run();
                return;
            }
            call.await(nodes.functionsVersionsOfOthers(), versions -> {
                highestVersion = versions.stream().reduce(highestVersion, Math::max);
                if (versions.stream().allMatch(other -> other >= version) || System.nanoTime() - endNanos >= 0) {
                    step.run();
                } else {
                    retry(() -> awaitNodes(version, endNanos, step), _ -> step.run());
                }
            });
        }

        private void whenUpToDate(Runnable step) {
            if (store.version() >= highestVersion) {
                step.run();
            } else {
                retry(() -> whenUpToDate(step), call::answer);
            }
        }

        private void retry(Runnable step, Consumer<Reply> onTimeout) {
            if (System.nanoTime() - deadlineNanos < 0) {
                call.await(CompletableFuture.supplyAsync(() -> step, AFTER_PAUSE), Runnable::run);
            } else {
                onTimeout.accept(FunctionsVersion.OUTDATED);
            }
        }
    }
}
