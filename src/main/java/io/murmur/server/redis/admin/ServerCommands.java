package io.murmur.server.redis.admin;

import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.LookupTable;
import io.murmur.pubsub.EventClasses;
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
import java.util.function.Supplier;

/// Implements `CONFIG GET`, `CONFIG SET`, `TIME` and `LOLWUT`.
final class ServerCommands {

    private static final String EVENTS_SETTING = "notify-keyspace-events";
    private static final Reply UNSUPPORTED_SETTING = new Reply.Failure(
            "NOTSUPPORTED",
            "CONFIG SET supports only " + EVENTS_SETTING
                    + ". Change other settings in the node's configuration file or with bin/murmur.");

    private final ServerFacts server;
    /// The Redis settings that `CONFIG GET` shows. Most are constants that describe Murmur in the terms of Redis.
    private final Map<String, Supplier<String>> settings = new LinkedHashMap<>();

    ServerCommands(ServerFacts server) {
        this.server = server;
        settings.put("save", () -> "");
        settings.put("appendonly", () -> "yes");
        settings.put("appendfsync", () -> "always");
        settings.put("maxmemory", () -> "0");
        settings.put("maxmemory-policy", () -> "noeviction");
        settings.put("maxclients", () -> Integer.toString(server.connectionsMax()));
        settings.put("proto-max-bulk-len", () -> Integer.toString(server.argumentBytesMax()));
        settings.put("databases", () -> Integer.toString(server.cluster().databases()));
        settings.put("timeout", () -> "0");
        settings.put("cluster-enabled", () -> server.cluster().mode() == ServerMode.CLUSTER ? "yes" : "no");
        settings.put("cluster-require-full-coverage", () -> "no");
        settings.put(EVENTS_SETTING, () -> server.broker().events().text());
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
                    pairs.add(Reply.bulk(value.get()));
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
        } else if (request.size() > 4 || !request.is(2, EVENTS_SETTING)) {
            call.answer(UNSUPPORTED_SETTING);
        } else {
            call.await(
                    server.broker()
                            .setEvents(
                                    parseEventClasses(request.text(3)),
                                    server.wallClock().millis()),
                    _ -> call.answer(Replies.OK));
        }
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
