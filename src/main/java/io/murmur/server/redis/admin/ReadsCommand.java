package io.murmur.server.redis.admin;

import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.session.ReadChoice;
import io.murmur.server.redis.session.Session;
import java.util.Locale;

/// Implements `KV.READS`, which chooses between linearizable and stale reads for a connection. The choice applies to
/// the commands that arrive after it, so it need not wait for earlier ones.
final class ReadsCommand {
    private static final long MAX_AGE_MILLIS_MAX = 86_400_000;
    private static final Reply SYNTAX =
            Reply.error("syntax error: KV.READS [LINEARIZABLE | STALE [MAXAGE milliseconds] | DEFAULT]");

    private ReadsCommand() {}

    static void handle(Call call) {
        Request request = call.request();
        Session session = call.session();
        if (request.size() == 1) {
            call.answer(describe(session.readChoice()));
        } else if (request.size() == 4 && request.is(1, "STALE") && request.is(2, "MAXAGE")) {
            call.answer(chooseBound(session, request.number(3)));
        } else {
            call.answer(request.size() == 2 ? choose(session, request) : SYNTAX);
        }
    }

    private static Reply choose(Session session, Request request) {
        for (ReadChoice.Kind kind : ReadChoice.Kind.values()) {
            if (request.is(1, kind.name())) {
                session.setReadChoice(new ReadChoice(kind, 0));
                return Replies.OK;
            }
        }
        return SYNTAX;
    }

    private static Reply chooseBound(Session session, long millis) {
        if (millis < 1 || millis > MAX_AGE_MILLIS_MAX) {
            return Reply.error("MAXAGE must be between 1 and " + MAX_AGE_MILLIS_MAX + " milliseconds");
        }
        session.setReadChoice(new ReadChoice(ReadChoice.Kind.STALE, millis));
        return Replies.OK;
    }

    private static Reply describe(ReadChoice choice) {
        return Reply.map(
                Reply.bulk("mode"), Reply.bulk(choice.kind().name().toLowerCase(Locale.ROOT)),
                Reply.bulk("maxage"), Reply.number(choice.maxAgeMillis()));
    }
}
