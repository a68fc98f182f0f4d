package io.murmur.client.internal.routing;

import io.murmur.client.reply.Reply;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Builds the commands that an attempt sends for a call, and extracts the call's result from their replies.
final class Wire {

    private static final byte[] ONCE = Command.bytes("KV.ONCE");
    private static final byte[] SEQ = Command.bytes("SEQ");
    private static final List<byte[]> SESSION_TOKEN = words("KV.SESSION", "TOKEN");
    private static final List<byte[]> SESSION_END = words("KV.SESSION", "END");
    private static final List<byte[]> READS_DEFAULT = words("KV.READS", "DEFAULT");
    private static final Reply OK = Reply.string("OK");

    /// The result that is extracted from the replies to an attempt.
    ///
    /// @param trace the `operations` that `KV.DELAYS` reported, or null if there are none
    /// @param session the new session token, or null if there is none
    record Answer(
            Reply reply, @Nullable Reply trace, @Nullable String session) {}

    private Wire() {}

    static List<byte[]> words(String... texts) {
        return Stream.of(texts).map(Command::bytes).toList();
    }

    static List<List<byte[]>> commandsOf(Call call) {
        Request request = call.request();
        String session = request.session();
        if (request.isTransaction()) {
            return transactionCommands(call);
        }
        List<byte[]> command = withIdentity(call, request.command().words());
        // The connection is shared, so a session or a read mode lasts for this command only.
        if (session != null) {
            return List.of(sessionBegin(request, session), command, SESSION_TOKEN, SESSION_END);
        }
        return request.readMode().kind() == ReadMode.Kind.DEFAULT
                ? List.of(command)
                : List.of(modeCommand(request.readMode()), command, READS_DEFAULT);
    }

    private static List<byte[]> sessionBegin(Request request, String token) {
        List<byte[]> begin = new ArrayList<>(words("KV.SESSION", "BEGIN"));
        if (request.isInLocalSession()) {
            begin.add(Command.bytes("LOCAL"));
        }
        if (!token.isEmpty()) {
            begin.add(Command.bytes(token));
        }
        return begin;
    }

    private static List<byte[]> modeCommand(ReadMode mode) {
        if (mode.kind() == ReadMode.Kind.LINEARIZABLE) {
            return words("KV.READS", "LINEARIZABLE");
        }
        return mode.maxAgeMillis() == 0
                ? words("KV.READS", "STALE")
                : words("KV.READS", "STALE", "MAXAGE", Long.toString(mode.maxAgeMillis()));
    }

    /// Returns the commands of a transaction. Watches are lost with their connection, so the retry of a transaction
    /// with watches ends with `DISCARD`. That only asks for the outcome, and prevents a later commit.
    private static List<List<byte[]>> transactionCommands(Call call) {
        List<List<byte[]>> commands = new ArrayList<>();
        commands.add(words("MULTI"));
        call.request().commands().forEach(command -> commands.add(command.words()));
        commands.add(withIdentity(call, words(call.asksOnlyForOutcome() ? "DISCARD" : "EXEC")));
        return commands;
    }

    /// Adds the operation id of the call to a command, and wraps it in `KV.DELAYS` if it is traced.
    private static List<byte[]> withIdentity(Call call, List<byte[]> command) {
        Identity identity = call.identity();
        boolean isTraced = call.request().isTraced() && !call.request().isTransaction();
        if (identity.kind() == Identity.Kind.NONE && !isTraced) {
            return command;
        }
        List<byte[]> words = new ArrayList<>(command.size() + 5);
        if (isTraced) {
            words.add(Command.bytes("KV.DELAYS"));
        }
        switch (identity.kind()) {
            case SEQUENCED ->
                Collections.addAll(
                        words,
                        ONCE,
                        Command.bytes(identity.id()),
                        SEQ,
                        Command.bytes(Long.toString(identity.number())));
            case ONCE -> Collections.addAll(words, ONCE, Command.bytes(identity.id()));
            case LEADERLESS, NONE -> {}
        }
        int nameIndex = words.size();
        words.addAll(command);
        if (identity.kind() == Identity.Kind.LEADERLESS) {
            words.set(nameIndex, isSentAsKvSet(call) ? Command.bytes("KV.SET") : command.get(0));
            // FIRST tells the node that there is no earlier attempt to look for.
            words.addAll(call.mayHaveRun ? words("ID", identity.id()) : words("ID", identity.id(), "FIRST"));
        }
        return words;
    }

    /// Returns whether a `SET` is sent as `KV.SET`, because only that command accepts the id of a leaderless write.
    private static boolean isSentAsKvSet(Call call) {
        return call.identity().kind() == Identity.Kind.LEADERLESS
                && call.request().command().name().equals("SET");
    }

    static Answer answerOf(Call call, List<Reply> replies) {
        Request request = call.request();
        if (request.isTransaction()) {
            return new Answer(isAborted(call, replies) ? firstError(replies) : lastOf(replies), null, null);
        }
        if (request.session() != null) {
            return answerInSession(call, replies);
        } else if (request.readMode().kind() == ReadMode.Kind.DEFAULT) {
            return answerOf(call, replies.get(0), null);
        }
        // If the node has refused the mode, the read may be older than the caller allows.
        boolean isRefused = replies.get(0).type() == Reply.Type.ERROR && !call.isReadModeOptional;
        return answerOf(call, replies.get(isRefused ? 0 : 1), null);
    }

    /// Extracts the result from the replies to `BEGIN`, the command, `TOKEN` and `END`.
    private static Answer answerInSession(Call call, List<Reply> replies) {
        Request request = call.request();
        Reply reply = replies.get(1);
        boolean hasBegun = replies.get(0).type() != Reply.Type.ERROR;
        if (hasBegun && replies.get(2).type() == Reply.Type.STRING) {
            return answerOf(call, reply, replies.get(2).toString());
        }
        Reply refusal = replies.get(hasBegun ? 2 : 0);
        if (request.isRead() && (!hasBegun || request.isInLocalSession())) {
            // The read may be older than what the session has seen, or a later read may be older than this one.
            return new Answer(refusal, null, null);
        } else if (request.isInLocalSession() && reply.type() != Reply.Type.ERROR) {
            // Later reads could miss this write. A retry with its operation id gets the stored reply and a token.
            String message = Errors.UNKNOWN + " the session could not record the write: " + refusal;
            return new Answer(Reply.error(message), null, null);
        }
        return answerOf(call, reply, null);
    }

    private static Answer answerOf(Call call, Reply rawReply, @Nullable String token) {
        boolean hasTrace = call.request().isTraced() && rawReply.type() == Reply.Type.MAP;
        Reply reply = hasTrace ? rawReply.get("reply") : rawReply;
        return new Answer(
                isSentAsKvSet(call) && reply.type() == Reply.Type.STRING ? OK : reply,
                hasTrace ? rawReply.get("operations") : null,
                token);
    }

    /// Returns whether the node rejected a transaction as a whole.
    static boolean isAborted(Call call, List<Reply> replies) {
        return call.request().isTransaction() && lastOf(replies).errorCode().equals("EXECABORT");
    }

    private static Reply lastOf(List<Reply> replies) {
        return replies.get(replies.size() - 1);
    }

    /// Returns the first error. The error of a command that was rejected while it was queued is more specific than
    /// the error of `EXEC`.
    private static Reply firstError(List<Reply> replies) {
        return replies.stream()
                .filter(reply -> reply.type() == Reply.Type.ERROR)
                .findFirst()
                .orElseThrow();
    }
}
