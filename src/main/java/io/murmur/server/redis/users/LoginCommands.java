package io.murmur.server.redis.users;

import io.murmur.access.Audit;
import io.murmur.access.Users;
import io.murmur.access.rules.User;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.resp.RespVersion;
import io.murmur.server.redis.admin.ServerFacts;
import io.murmur.server.redis.command.AccessLog;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.session.Session;
import org.jspecify.annotations.Nullable;

/// Implements `AUTH`, `HELLO` and `RESET`, which set the user of a connection.
final class LoginCommands {

    private static final Reply NO_PASSWORD =
            Reply.error("AUTH <password> called without any password configured for the default user."
                    + " Are you sure your configuration is correct?");
    private static final Reply WRONG_PASSWORD =
            new Reply.Failure("WRONGPASS", "invalid username-password pair or user is disabled.");
    private static final Reply NOT_LOGGED_IN = new Reply.Failure(
            "NOAUTH",
            "HELLO must be called with the client already authenticated, otherwise the HELLO <proto> AUTH <user> <pass>"
                    + " option can be used to authenticate the client and select the RESP protocol version at the same"
                    + " time");
    private static final Reply NO_PROTOCOL = new Reply.Failure("NOPROTO", "unsupported protocol version");

    private final ServerFacts server;
    private final Users users;
    private final AccessLog log;

    LoginCommands(ServerFacts server, Users users, AccessLog log) {
        this.server = server;
        this.users = users;
        this.log = log;
    }

    void reset(Call call) {
        call.session().reset(server.sessions());
        call.answer(new Reply.Simple("RESET"));
    }

    /// Implements `AUTH [user] password`. Without a user name, it logs in as the default user.
    void auth(Call call) {
        Request request = call.request();
        User defaultUser = users.find(User.DEFAULT);
        if (request.size() > 3) {
            call.answer(Reply.error("syntax error"));
        } else if (request.size() == 2 && defaultUser != null && defaultUser.needsNoPassword()) {
            call.answer(NO_PASSWORD);
        } else {
            String name = request.size() == 2 ? User.DEFAULT : request.text(1);
            logIn(call, name, request.at(request.size() - 1), () -> call.answer(Replies.OK));
        }
    }

    private void logIn(Call call, String name, byte[] password, Runnable then) {
        call.await(users.login(name, password), user -> {
            if (user == null) {
                log.refused(
                        Audit.Reason.PASSWORD,
                        call.session(),
                        name,
                        call.request().text(0));
                call.answer(WRONG_PASSWORD);
            } else if (call.session().logIn(user, server.sessions())) {
                then.run();
            } else {
                call.answer(Reply.error("max number of clients reached for user " + name));
            }
        });
    }

    /// The parsed arguments of `HELLO`.
    ///
    /// @param name the client name for the connection
    /// @param userAt the index of the user name in the request, which the password follows; 0 if the request has no
    ///     `AUTH` option
    private record HelloOptions(RespVersion protocol, String name, int userAt) {}

    /// Implements `HELLO [version [AUTH user password] [SETNAME name]]`. If any argument is invalid, the connection
    /// stays unchanged.
    void hello(Call call) {
        Request request = call.request();
        Session session = call.session();
        RespVersion protocol = session.protocol();
        if (request.size() > 1) {
            RespVersion wanted = protocolOf(request.number(1, "Protocol version is not an integer or out of range"));
            if (wanted == null) {
                call.answer(NO_PROTOCOL);
                return;
            }
            protocol = wanted;
        }
        String name = session.name();
        int userAt = 0;
        int at = 2;
        while (at < request.size()) {
            if (request.is(at, "AUTH") && at + 2 < request.size()) {
                userAt = at + 1;
                at += 3;
            } else if (request.is(at, "SETNAME") && at + 1 < request.size()) {
                name = request.text(at + 1);
                at += 2;
            } else {
                call.answer(Reply.error("Syntax error in HELLO option '" + request.text(at) + "'"));
                return;
            }
        }
        String error = Session.validateName(name, "Client names");
        if (error != null) {
            call.answer(Reply.error(error));
            return;
        }
        HelloOptions options = new HelloOptions(protocol, name, userAt);
        if (userAt > 0) {
            logIn(call, request.text(userAt), request.at(userAt + 1), () -> completeHello(call, options));
        } else if (!session.hasLoggedIn()) {
            call.answer(NOT_LOGGED_IN);
        } else {
            completeHello(call, options);
        }
    }

    private static @Nullable RespVersion protocolOf(long version) {
        if (version == RespVersion.RESP2.number()) {
            return RespVersion.RESP2;
        }
        return version == RespVersion.RESP3.number() ? RespVersion.RESP3 : null;
    }

    private void completeHello(Call call, HelloOptions options) {
        call.session().rename(options.name());
        call.session().setProtocol(options.protocol());
        call.answer(Reply.map(
                Reply.bulk("server"), Reply.bulk("murmur"),
                Reply.bulk("version"), Reply.bulk(ServerFacts.REDIS_VERSION),
                Reply.bulk("proto"), Reply.number(options.protocol().number()),
                Reply.bulk("id"), Reply.number(call.session().id()),
                Reply.bulk("mode"), Reply.bulk(server.cluster().mode().word()),
                Reply.bulk("role"), Reply.bulk("master"),
                Reply.bulk("modules"), Replies.EMPTY,
                Reply.bulk("murmur_version"), Reply.bulk(server.version())));
    }
}
