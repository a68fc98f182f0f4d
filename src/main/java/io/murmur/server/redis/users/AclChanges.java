package io.murmur.server.redis.users;

import io.murmur.access.UserStore;
import io.murmur.access.Users;
import io.murmur.access.rules.User;
import io.murmur.access.rules.UserEditor;
import io.murmur.resp.CommandError;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Call;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/// Implements `ACL SETUSER` and `ACL DELUSER`. These commands hash passwords and wait for the disk, so they run on
/// the thread of [Users] instead of the event loop.
final class AclChanges {

    private final Users users;

    AclChanges(Users users) {
        this.users = users;
    }

    /// A change to the users. It throws an [IOException] if the change cannot be persisted.
    private interface Change {
        /// Returns the reply, which is held back until enough nodes have stored the change.
        CompletionStage<Reply> apply() throws IOException;
    }

    /// Runs a change on the thread of [Users], records it in the audit log, and replies with its result.
    private void execute(Call call, String description, Change change) {
        String user = call.session().user().name();
        String client = call.session().remoteAddress();
        call.await(
                users.<CompletionStage<Reply>>runOnWorker(() -> {
                            try {
                                CompletionStage<Reply> reply = change.apply();
                                users.audit().recordAction(user, client, description);
                                return reply;
                            } catch (UserStore.TemporarilyUnavailable cause) {
                                return CompletableFuture.completedFuture(
                                        new Reply.Failure("TRYAGAIN", String.valueOf(cause.getMessage())));
                            } catch (IOException cause) {
                                return CompletableFuture.completedFuture(
                                        Reply.error(String.valueOf(cause.getMessage())));
                            }
                        })
                        .thenCompose(reply -> reply),
                call::answer);
    }

    void set(Call call) {
        List<String> arguments = argumentsFrom(call.request(), 2);
        String name = arguments.removeFirst();
        User.checkName(name);
        // If the client has left out the name, its first rule takes that place.
        execute(
                call,
                "ACL SETUSER" + withoutPasswords(argumentsFrom(call.request(), 2)),
                () -> users.edit(name, arguments).thenApply(_ -> Replies.OK));
    }

    /// Returns the arguments from `firstIndex` on as strings. Rejects invalid UTF-8, because two different binary
    /// passwords could decode to the same string.
    private static List<String> argumentsFrom(Request request, int firstIndex) {
        List<String> arguments = new ArrayList<>();
        for (int i = firstIndex; i < request.size(); i++) {
            if (!Arrays.equals(request.text(i).getBytes(StandardCharsets.UTF_8), request.bytesAt(i))) {
                throw new CommandError("User names, rules and passwords must be valid UTF-8");
            }
            arguments.add(request.text(i));
        }
        return arguments;
    }

    /// Joins the rules for the audit log, and masks passwords and password hashes.
    private static String withoutPasswords(List<String> arguments) {
        StringJoiner masked = new StringJoiner(" ", " ", "");
        for (String rule : arguments) {
            masked.add(UserEditor.isPassword(rule) ? UserEditor.masked(rule) : rule);
        }
        return masked.toString();
    }

    void delete(Call call) {
        List<String> names = argumentsFrom(call.request(), 2);
        if (names.contains(User.DEFAULT)) {
            throw new CommandError("The 'default' user cannot be removed");
        }
        String description = names.stream().map(users::nameForLog).collect(Collectors.joining(" ", "ACL DELUSER ", ""));
        execute(call, description, () -> {
            List<CompletableFuture<Void>> deletions = new ArrayList<>();
            for (String name : names) {
                if (users.find(name) != null) {
                    deletions.add(users.delete(name).toCompletableFuture());
                }
            }
            return CompletableFuture.allOf(deletions.toArray(CompletableFuture<?>[]::new))
                    .thenApply(_ -> Reply.number(deletions.size()));
        });
    }
}
