package io.murmur.server.redis.admin;

import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.load.TunedSetting;
import io.murmur.machine.LookupTable;
import io.murmur.messaging.pubsub.EventClasses;
import io.murmur.resp.CommandError;
import io.murmur.resp.GlobPattern;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.cluster.ServerMode;
import io.murmur.server.redis.command.Call;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntFunction;

/// Implements `CONFIG GET`, `CONFIG SET`, `TIME` and `LOLWUT`.
final class ServerCommands {

    private static final String EVENTS_SETTING = "notify-keyspace-events";
    private static final Reply UNSUPPORTED_SETTING = new Reply.Failure(
            "NOTSUPPORTED",
            "CONFIG SET supports only " + String.join(", ", TunedSetting.NAMES) + " and, in a command of its own, "
                    + EVENTS_SETTING + ". Change other settings in the node's configuration file or with bin/murmur.");
    private static final Reply UNSUPPORTED_LIMIT = new Reply.Failure(
            "NOTSUPPORTED",
            "CONFIG SET cannot change maxmemory or its policy. Set size-max and when-full for a namespace or a"
                    + " database, and apply them with bin/murmur plan.");

    private final ServerFacts server;
    /// The Redis settings that `CONFIG GET` shows, as functions of the selected database. Most are constants that
    /// describe Murmur in the terms of Redis.
    private final Map<String, IntFunction<String>> settings = new LinkedHashMap<>();

    ServerCommands(ServerFacts server) {
        this.server = server;
        settings.put("save", _ -> "");
        settings.put("appendonly", _ -> "yes");
        settings.put("appendfsync", _ -> "always");
        settings.put(
                "maxmemory",
                database -> Long.toString(MaxMemory.of(server, database).bytesMax()));
        settings.put(
                "maxmemory-policy", database -> MaxMemory.of(server, database).policy());
        settings.put("maxclients", _ -> Integer.toString(server.connectionsMax()));
        settings.put("proto-max-bulk-len", _ -> Integer.toString(server.argumentBytesMax()));
        settings.put("databases", _ -> Integer.toString(server.cluster().databases()));
        settings.put("timeout", _ -> "0");
        settings.put("cluster-enabled", _ -> server.cluster().mode() == ServerMode.CLUSTER ? "yes" : "no");
        settings.put("cluster-require-full-coverage", _ -> "no");
        settings.put(EVENTS_SETTING, _ -> server.broker().events().text());
        TunedSetting.NAMES.forEach(name -> settings.put(name, _ -> server.live().get(name)));
    }

    void configGet(Call call) {
        Request request = call.request();
        LookupTable<String, String> matchedNames = new LookupTable<>();
        List<Reply> pairs = new ArrayList<>();
        for (int i = 2; i < request.size(); i++) {
            var pattern =
                    new GlobPattern(request.text(i).toLowerCase(Locale.ROOT).getBytes(StandardCharsets.UTF_8));
            settings.forEach((name, value) -> {
                // A setting that matches several patterns is listed once.
                if (pattern.matches(name.getBytes(StandardCharsets.UTF_8)) && matchedNames.put(name, name) == null) {
                    pairs.add(Reply.bulk(name));
                    pairs.add(Reply.bulk(value.apply(call.session().database())));
                }
            });
        }
        call.answer(new Reply.Map(pairs));
    }

    void configSet(Call call) {
        Request request = call.request();
        // After `CONFIG SET` come pairs of a name and a value.
        if (request.size() % 2 != 0) {
            call.answer(Reply.error("syntax error"));
        } else if (request.text(2).toLowerCase(Locale.ROOT).startsWith("maxmemory")) {
            call.answer(UNSUPPORTED_LIMIT);
        } else if (request.size() > 4 || !request.is(2, EVENTS_SETTING)) {
            call.answer(setLive(call));
        } else {
            call.await(
                    server.broker()
                            .setEvents(
                                    parseEventClasses(request.text(3)),
                                    server.wallClock().millis()),
                    _ -> call.answer(Replies.OK));
        }
    }

    private Reply setLive(Call call) {
        Request request = call.request();
        Map<String, String> changes = new LinkedHashMap<>();
        for (int i = 2; i < request.size(); i += 2) {
            changes.put(request.text(i).toLowerCase(Locale.ROOT), request.text(i + 1));
        }
        if (!TunedSetting.NAMES.containsAll(changes.keySet())) {
            return UNSUPPORTED_SETTING;
        }
        server.live().set(changes);
        changes.keySet()
                .forEach(name -> server.audit()
                        .recordAction(
                                call.session().user().name(),
                                call.session().remoteAddress(),
                                "CONFIG SET " + name + " " + server.live().get(name)));
        return Replies.OK;
    }

    private static EventClasses parseEventClasses(String letters) {
        try {
            return EventClasses.parse(letters);
        } catch (MalformedBytes cause) {
            throw new CommandError("CONFIG SET failed (possibly related to argument '" + EVENTS_SETTING + "') - "
                    + cause.getMessage());
        }
    }

    void time(Call call) {
        var now = server.wallClock().instant();
        call.answer(Reply.array(
                Reply.bulk(Long.toString(now.getEpochSecond())), Reply.bulk(Integer.toString(now.getNano() / 1000))));
    }

    void version(Call call) {
        call.answer(new Reply.Verbatim("Murmur " + server.version() + "\n"));
    }
}
