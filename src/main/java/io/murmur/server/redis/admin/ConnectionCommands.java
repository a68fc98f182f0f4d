package io.murmur.server.redis.admin;

import io.murmur.machine.Key;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.cluster.ServerMode;
import io.murmur.server.redis.command.Call;

/// Implements the basic connection commands: `PING`, `ECHO`, `QUIT` and `SELECT`.
final class ConnectionCommands {

    private static final Reply PONG = new Reply.Simple("PONG");
    private static final Reply SELECT_IN_CLUSTER_MODE =
            Reply.error("SELECT is not allowed in cluster mode: this port has only database 0, as in Redis Cluster");
    private static final Reply NO_SUCH_DATABASE = Reply.error("DB index is out of range");

    private final ServerFacts server;

    ConnectionCommands(ServerFacts server) {
        this.server = server;
    }

    void ping(Call call) {
        Request request = call.request();
        if (request.size() > 2) {
            call.answer(Reply.error("wrong number of arguments for 'ping' command"));
        } else if (call.session().isInSubscriberMode()) {
            // A subscribed RESP2 client expects every reply in the format of a message.
            call.answer(Reply.array(
                    Reply.bulk("pong"), request.size() == 2 ? Reply.bulk(request.bytesAt(1)) : Reply.bulk("")));
        } else {
            call.answer(request.size() == 2 ? Reply.bulk(request.bytesAt(1)) : PONG);
        }
    }

    void echo(Call call) {
        call.answer(Reply.bulk(call.request().bytesAt(1)));
    }

    void quit(Call call) {
        call.answerAndClose(Replies.OK);
    }

    void select(Call call) {
        int database = call.request().databaseNumber(1);
        if (database >= 0 && database < server.cluster().databases()) {
            call.session().select(database);
            call.answer(Replies.OK);
        } else if (server.cluster().mode() == ServerMode.CLUSTER) {
            call.answer(SELECT_IN_CLUSTER_MODE);
        } else if (database < 0 || database >= Key.DATABASES) {
            call.answer(NO_SUCH_DATABASE);
        } else {
            // The number is valid, but databases are not enabled. Record the client, so that `murmur status` can
            // warn.
            server.statistics()
                    .refusedSelects()
                    .add(call.session(), database, server.wallClock().millis());
            call.answer(Replies.DATABASES_OFF);
        }
    }
}
