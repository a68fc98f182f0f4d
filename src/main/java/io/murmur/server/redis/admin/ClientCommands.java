package io.murmur.server.redis.admin;

import io.murmur.resp.CommandError;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.session.ReplyMode;
import io.murmur.server.redis.session.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/// Implements the subcommands of `CLIENT` that list, name and close connections.
final class ClientCommands {

    private static final List<String> REPLICATION_CLIENT_TYPES = List.of("master", "replica", "slave");
    private static final Reply SYNTAX_ERROR = Reply.error("syntax error");
    private final ServerFacts server;

    ClientCommands(ServerFacts server) {
        this.server = server;
    }

    void setName(Call call) {
        String name = call.request().text(2);
        String error = Session.validateName(name, "Client names");
        if (error == null) {
            call.session().rename(name);
        }
        call.answer(error == null ? Replies.OK : Reply.error(error));
    }

    void getName(Call call) {
        String name = call.session().name();
        call.answer(name.isEmpty() ? Replies.NULL : Reply.bulk(name));
    }

    void setInfo(Call call) {
        Request request = call.request();
        String value = request.text(3);
        String error = Session.validateName(value, request.text(2));
        if (error != null) {
            call.answer(Reply.error(error));
        } else if (request.is(2, "LIB-NAME")) {
            call.session().setLibraryName(value);
            call.answer(Replies.OK);
        } else if (request.is(2, "LIB-VER")) {
            call.session().setLibraryVersion(value);
            call.answer(Replies.OK);
        } else {
            call.answer(Reply.error("Unrecognized option '" + request.text(2) + "'"));
        }
    }

    void id(Call call) {
        call.answer(Reply.number(call.session().id()));
    }

    void info(Call call) {
        call.answer(new Reply.Verbatim(call.session().describe(now()) + "\n"));
    }

    void list(Call call) {
        Request request = call.request();
        List<Session> chosen = server.sessions().all();
        if (request.size() > 3 && request.is(2, "ID")) {
            TreeSet<Long> ids = new TreeSet<>();
            for (int i = 3; i < request.size(); i++) {
                ids.add(request.number(i, "Invalid client ID"));
            }
            chosen.removeIf(session -> !ids.contains(session.id()));
        } else if (request.size() == 4 && request.is(2, "TYPE")) {
            filterByType(chosen, request, 3);
        } else if (request.size() > 2) {
            call.answer(SYNTAX_ERROR);
            return;
        }
        StringBuilder lines = new StringBuilder();
        chosen.forEach(session -> lines.append(session.describe(now())).append('\n'));
        call.answer(new Reply.Verbatim(lines.toString()));
    }

    /// Implements both forms of `CLIENT KILL`. The form with only an address replies with `OK` or an error. The form
    /// with filters replies with the number of closed connections.
    void kill(Call call) {
        Request request = call.request();
        if (request.size() == 3) {
            List<Session> found = server.sessions().all();
            found.removeIf(session -> !session.remote().equals(request.text(2)));
            close(found, call);
            call.answer(found.isEmpty() ? Reply.error("No such client") : Replies.OK);
            return;
        }
        List<Session> chosen = new ArrayList<>(server.sessions().all());
        boolean skipsSelf = true;
        // Filters are pairs of a name and a value. As in Redis, the caller's own connection is spared by default.
        for (int at = 2; at < request.size(); at += 2) {
            if (at + 1 == request.size() || !applyFilter(chosen, request, at)) {
                call.answer(SYNTAX_ERROR);
                return;
            }
            skipsSelf = request.is(at, "SKIPME") ? !request.is(at + 1, "no") : skipsSelf;
        }
        if (skipsSelf) {
            chosen.remove(call.session());
        }
        close(chosen, call);
        call.answer(Reply.number(chosen.size()));
    }

    /// Removes the sessions that do not match the filter at argument `at`.
    ///
    /// @return false if the filter is invalid
    private static boolean applyFilter(List<Session> chosen, Request request, int at) {
        String wanted = request.text(at + 1);
        if (request.is(at, "TYPE")) {
            filterByType(chosen, request, at + 1);
        } else if (request.is(at, "USER")) {
            chosen.removeIf(session -> !session.user().name().equals(wanted));
        } else if (request.is(at, "ID")) {
            long id = request.number(at + 1, "client-id should be greater than 0");
            chosen.removeIf(session -> session.id() != id);
        } else if (request.is(at, "ADDR")) {
            chosen.removeIf(session -> !session.remote().equals(wanted));
        } else if (request.is(at, "LADDR")) {
            chosen.removeIf(session -> !session.local().equals(wanted));
        } else {
            // SKIPME removes nothing here. `kill` evaluates it.
            return request.is(at, "SKIPME") && (request.is(at + 1, "yes") || request.is(at + 1, "no"));
        }
        return true;
    }

    /// Removes the sessions that do not have the client type at argument `at`. Every client has the type `normal` or
    /// `pubsub`, because replicas do not use this port.
    private static void filterByType(List<Session> chosen, Request request, int at) {
        if (REPLICATION_CLIENT_TYPES.stream().anyMatch(type -> request.is(at, type))) {
            chosen.clear();
        } else if (request.is(at, "normal") || request.is(at, "pubsub")) {
            chosen.removeIf(session -> session.isSubscribed() != request.is(at, "pubsub"));
        } else {
            throw new CommandError("Unknown client type '" + request.text(at) + "'");
        }
    }

    /// Closes the chosen connections. The connection that sent the command is closed only after its reply is sent.
    private static void close(List<Session> chosen, Call call) {
        for (Session session : chosen) {
            if (session == call.session()) {
                session.link().drain();
            } else {
                session.link().close();
            }
        }
    }

    void reply(Call call) {
        Request request = call.request();
        if (request.is(2, "ON")) {
            call.session().setReplyMode(ReplyMode.ON);
        } else if (request.is(2, "OFF")) {
            call.session().setReplyMode(ReplyMode.OFF);
        } else if (request.is(2, "SKIP")) {
            // SKIP suppresses the reply to the next command. It has no effect while all replies are off.
            call.session()
                    .setReplyMode(call.session().replyMode() == ReplyMode.OFF ? ReplyMode.OFF : ReplyMode.SKIP_NEXT);
        } else {
            call.answer(SYNTAX_ERROR);
            return;
        }
        call.answer(Replies.OK);
    }

    /// Accepts `ON` or `OFF` for a setting that has no effect in Murmur.
    void ignoreSwitch(Call call) {
        call.answer(call.request().is(2, "ON") || call.request().is(2, "OFF") ? Replies.OK : SYNTAX_ERROR);
    }

    private long now() {
        return server.wallClock().millis();
    }
}
