package io.murmur.server.redis.users;

import io.murmur.access.Audit;
import io.murmur.access.Users;
import io.murmur.access.rules.User;
import io.murmur.resp.RedisVersion;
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
    private static final Reply UNSUPPORTED_PROTOCOL = new Reply.Failure("NOPROTO", "unsupported protocol version");

    private final ServerFacts server;
    private final Users users;
    private final AccessLog accessLog;

    LoginCommands(ServerFacts server, Users users, AccessLog accessLog) {
        this.server = server;
        this.users = users;
        this.accessLog = accessLog;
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
            logIn(call, name, request.bytesAt(request.size() - 1), () -> call.answer(Replies.OK));
        }
    }

    private void logIn(Call call, String name, byte[] password, Runnable onSuccess) {
        call.await(users.login(name, password), user -> {
            if (user == null) {
                accessLog.recordDenial(
                        Audit.Reason.PASSWORD,
                        call.session(),
                        users.nameForLog(name),
                        call.request().text(0));
                call.answer(WRONG_PASSWORD);
            } else if (call.session().logIn(user, server.sessions())) {
                onSuccess.run();
            } else {
                call.answer(Reply.error("max number of clients reached for user " + name));
            }
        });
    }

    /// The parsed arguments of `HELLO`.
    ///
    /// @param name the client name for the connection
    /// @param userIndex the index of the user name in the request, which the password follows; 0 if the request has
    ///     no `AUTH` option
    private record HelloOptions(RespVersion protocol, String name, int userIndex) {}

    /// Implements `HELLO [version [AUTH user password] [SETNAME name]]`. If any argument is invalid, the connection
    /// stays unchanged.
    void hello(Call call) {
        Request request = call.request();
        Session session = call.session();
        RespVersion protocol = session.protocol();
        if (request.size() > 1) {
            RespVersion requestedProtocol =
                    protocolOf(request.number(1, "Protocol version is not an integer or out of range"));
            if (requestedProtocol == null) {
                call.answer(UNSUPPORTED_PROTOCOL);
                return;
            }
            protocol = requestedProtocol;
        }
        String name = session.name();
        int userIndex = 0;
        int index = 2;
        while (index < request.size()) {
            if (request.is(index, "AUTH") && index + 2 < request.size()) {
                userIndex = index + 1;
                index += 3;
            } else if (request.is(index, "SETNAME") && index + 1 < request.size()) {
                name = request.text(index + 1);
                index += 2;
            } else {
                call.answer(Reply.error("Syntax error in HELLO option '" + request.text(index) + "'"));
                return;
            }
        }
        String error = Session.validateName(name, "Client names");
        if (error != null) {
            call.answer(Reply.error(error));
            return;
        }
        HelloOptions options = new HelloOptions(protocol, name, userIndex);
        if (userIndex > 0) {
            logIn(call, request.text(userIndex), request.bytesAt(userIndex + 1), () -> completeHello(call, options));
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
        call.session().setName(options.name());
        call.session().setProtocol(options.protocol());
        call.answer(Reply.map(
                Reply.bulk("server"), Reply.bulk(server.name()),
                Reply.bulk("version"), Reply.bulk(RedisVersion.TEXT),
                Reply.bulk("proto"), Reply.number(options.protocol().number()),
                Reply.bulk("id"), Reply.number(call.session().id()),
                Reply.bulk("mode"), Reply.bulk(server.cluster().mode().displayName()),
                Reply.bulk("role"), Reply.bulk(server.role().roleName()),
                Reply.bulk("modules"), Replies.EMPTY_ARRAY,
                Reply.bulk("murmur_version"), Reply.bulk(server.version())));
    }
}
