package io.murmur.server.redis.group;

import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.engine.keys.ListingCommands;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.script.ScriptSource;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.FailureReplies;
import io.murmur.server.redis.scripts.ScriptSubcommands;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Sends the subcommands of `SCRIPT` to every group, because each group stores its own scripts.
record ScriptBroadcast(GroupSender sender, ScriptSubcommands scripts) {

    void handle(Call call) {
        Request request = call.request();
        if (request.is(1, "FLUSH")) {
            sender.accessLog().recordAction(call.session(), "SCRIPT FLUSH");
        }
        sendToAll(call, request, replies -> {
            Reply failure = failureIn(replies);
            if (failure != null) {
                call.answer(failure);
            } else if (request.is(1, "EXISTS")) {
                call.await(scripts.findOnNode(request), onNode -> new Existence(call, replies, onNode).proceed());
            } else {
                scripts.completeAfterGroups(call, replies.getFirst());
            }
        });
    }

    private void sendToAll(Call call, Request command, Consumer<List<Reply>> whenDone) {
        Set<GroupId> groups = sender.plan().hostedReplicas().keySet();
        if (groups.isEmpty()) {
            // The last namespace with groups has changed its protocol since the command was routed.
            whenDone.accept(List.of(FailureReplies.of(Failure.TRY_AGAIN)));
            return;
        }
        List<Reply> replies = new ArrayList<>();
        for (GroupId group : groups) {
            // These requests are sent as reads, because they may overlap and are safe to retry.
            sender.send(call, group, true, GroupSender.requestOf(call, new GroupOperation.Command(command)), reply -> {
                replies.add(reply);
                if (replies.size() == groups.size()) {
                    whenDone.accept(replies);
                }
            });
        }
    }

    private static @Nullable Reply failureIn(List<Reply> replies) {
        return replies.stream()
                .filter(Reply.Failure.class::isInstance)
                .findFirst()
                .orElse(null);
    }

    /// Completes one `SCRIPT EXISTS`. After the reply 1, clients send `EVALSHA` for any key, even in a transaction,
    /// so every group must have the script. But `EVAL` stores its script only where it runs. A script that some
    /// groups lack is therefore loaded into all groups before the reply.
    private final class Existence {
        private final Call call;
        private final List<Reply> ofGroups;
        private final List<ScriptSource> onNode;
        private final List<Reply> results = new ArrayList<>();

        Existence(Call call, List<Reply> ofGroups, List<ScriptSource> onNode) {
            this.call = call;
            this.ofGroups = ofGroups;
            this.onNode = onNode;
        }

        void proceed() {
            while (results.size() < call.request().size() - 2) {
                int index = results.size();
                long holders = ofGroups.stream()
                        .filter(reply -> !elementsOf(reply).get(index).equals(Replies.ZERO))
                        .count();
                String digest = ScriptSource.parseDigest(call.request(), index + 2);
                ScriptSource known = find(digest, onNode.stream());
                if (digest == null || holders == ofGroups.size() || (holders == 0 && known == null)) {
                    results.add(Reply.number(holders == 0 ? 0 : 1));
                } else if (known != null) {
                    load(known);
                    return;
                } else {
                    sendToAll(
                            call,
                            Request.of(ListingCommands.LOADED_SCRIPTS, digest),
                            replies -> load(find(digest, sourcesIn(replies))));
                    return;
                }
            }
            call.answer(new Reply.Array(results));
        }

        private void load(@Nullable ScriptSource script) {
            if (script == null) {
                finishDigest(false);
                return;
            }
            var command = Request.ofBytes(
                    Value.of("SCRIPT").bytes(),
                    Value.of("LOAD").bytes(),
                    script.code().bytes());
            sendToAll(call, command, replies -> finishDigest(failureIn(replies) == null));
        }

        private void finishDigest(boolean exists) {
            results.add(Reply.number(exists ? 1 : 0));
            proceed();
        }

        private static @Nullable ScriptSource find(@Nullable String digest, Stream<ScriptSource> candidates) {
            return candidates
                    .filter(script -> script.digest().equals(digest))
                    .findFirst()
                    .orElse(null);
        }

        private static Stream<ScriptSource> sourcesIn(List<Reply> replies) {
            return replies.stream()
                    .flatMap(reply -> elementsOf(reply).stream())
                    .map(source -> ScriptSource.of(((Reply.Bulk) source).bytes()));
        }

        private static List<Reply> elementsOf(Reply reply) {
            return reply instanceof Reply.Array(var elements) ? elements : List.of();
        }
    }
}
