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
    private static final String INVALID_ID = "client-id should be greater than 0";
    private static final Reply SYNTAX_ERROR = Reply.error("syntax error");
    private final ServerFacts server;

    ClientCommands(ServerFacts server) {
        this.server = server;
    }

    void setName(Call call) {
        String name = call.request().text(2);
        String error = Session.validateName(name, "Client names");
        if (error == null) {
            call.session().setName(name);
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
        call.answer(new Reply.Verbatim(call.session().describe(nowMillis()) + "\n"));
    }

    void list(Call call) {
        Request request = call.request();
        List<Session> sessions = server.sessions().all();
        if (request.size() > 3 && request.is(2, "ID")) {
            TreeSet<Long> ids = new TreeSet<>();
            for (int i = 3; i < request.size(); i++) {
                ids.add(request.number(i, "Invalid client ID"));
            }
            sessions.removeIf(session -> !ids.contains(session.id()));
        } else if (request.size() == 4 && request.is(2, "TYPE")) {
            filterByType(sessions, request, 3);
        } else if (request.size() > 2) {
            call.answer(SYNTAX_ERROR);
            return;
        }
        StringBuilder lines = new StringBuilder();
        sessions.forEach(session -> lines.append(session.describe(nowMillis())).append('\n'));
        call.answer(new Reply.Verbatim(lines.toString()));
    }

    /// Implements both forms of `CLIENT KILL`. The form with only an address replies with `OK` or an error. The form
    /// with filters replies with the number of closed connections.
    void kill(Call call) {
        Request request = call.request();
        if (request.size() == 3) {
            List<Session> matchingSessions = server.sessions().all();
            matchingSessions.removeIf(session -> !session.remoteAddress().equals(request.text(2)));
            close(matchingSessions, call);
            call.answer(matchingSessions.isEmpty() ? Reply.error("No such client") : Replies.OK);
            return;
        }
        List<Session> sessions = new ArrayList<>(server.sessions().all());
        boolean skipsSelf = true;
        // Filters are pairs of a name and a value. As in Redis, the caller's own connection is spared by default.
        for (int index = 2; index < request.size(); index += 2) {
            if (index + 1 == request.size() || !applyFilter(sessions, request, index)) {
                call.answer(SYNTAX_ERROR);
                return;
            }
            skipsSelf = request.is(index, "SKIPME") ? !request.is(index + 1, "no") : skipsSelf;
        }
        if (skipsSelf) {
            sessions.remove(call.session());
        }
        close(sessions, call);
        call.answer(Reply.number(sessions.size()));
    }

    /// Removes the sessions that do not match the filter at argument `index`.
    ///
    /// @return false if the filter is invalid
    private boolean applyFilter(List<Session> sessions, Request request, int index) {
        String filterValue = request.text(index + 1);
        if (request.is(index, "TYPE")) {
            filterByType(sessions, request, index + 1);
        } else if (request.is(index, "USER")) {
            sessions.removeIf(session -> !session.user().name().equals(filterValue));
        } else if (request.is(index, "ID")) {
            long id = request.number(index + 1, INVALID_ID);
            if (id <= 0) {
                throw new CommandError(INVALID_ID);
            }
            sessions.removeIf(session -> session.id() != id);
        } else if (request.is(index, "MAXAGE")) {
            long seconds = request.number(index + 1, "maxage is not an integer or out of range");
            if (seconds <= 0) {
                throw new CommandError("maxage should be greater than 0");
            }
            sessions.removeIf(session -> session.ageSeconds(nowMillis()) < seconds);
        } else if (request.is(index, "ADDR")) {
            sessions.removeIf(session -> !session.remoteAddress().equals(filterValue));
        } else if (request.is(index, "LADDR")) {
            sessions.removeIf(session -> !session.localAddress().equals(filterValue));
        } else {
            // SKIPME removes nothing here. `kill` evaluates it.
            return request.is(index, "SKIPME") && (request.is(index + 1, "yes") || request.is(index + 1, "no"));
        }
        return true;
    }

    /// Removes the sessions that do not have the client type at argument `index`. Every client has the type `normal` or
    /// `pubsub`, because replicas do not use this port.
    private static void filterByType(List<Session> sessions, Request request, int index) {
        if (REPLICATION_CLIENT_TYPES.stream().anyMatch(type -> request.is(index, type))) {
            sessions.clear();
        } else if (request.is(index, "normal") || request.is(index, "pubsub")) {
            sessions.removeIf(session -> session.isSubscribed() != request.is(index, "pubsub"));
        } else {
            throw new CommandError("Unknown client type '" + request.text(index) + "'");
        }
    }

    /// Closes the chosen connections. The connection that sent the command is closed only after its reply is sent.
    private static void close(List<Session> sessions, Call call) {
        for (Session session : sessions) {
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

    void noTouch(Call call) {
        boolean isOn = call.request().is(2, "ON");
        if (isOn || call.request().is(2, "OFF")) {
            call.session().setNoTouch(isOn);
            call.answer(Replies.OK);
        } else {
            call.answer(SYNTAX_ERROR);
        }
    }

    /// Accepts `ON` or `OFF` for a setting that has no effect in Murmur.
    void ignoreSwitch(Call call) {
        call.answer(call.request().is(2, "ON") || call.request().is(2, "OFF") ? Replies.OK : SYNTAX_ERROR);
    }

    private long nowMillis() {
        return server.wallClock().millis();
    }
}
