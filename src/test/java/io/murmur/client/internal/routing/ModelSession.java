package io.murmur.client.internal.routing;

import java.util.List;
import java.util.Objects;

/// A simulated user of a local session. It checks that its reads see its acknowledged writes and never go back. It
/// often takes its token to a client at another site.
final class ModelSession {

    private final Timeline time;
    private final Ledger ledger;
    private final ModelLog log;
    private final List<ModelClient> clients;
    private final String name;
    private ModelClient client;
    private String token = "";
    private long seenIndex;
    private int operations;

    ModelSession(String name, Timeline time, Ledger ledger, ModelLog log, List<ModelClient> clients) {
        this.name = name;
        this.time = time;
        this.ledger = ledger;
        this.log = log;
        this.clients = clients;
        this.client = time.oneOf(clients);
        next();
    }

    private void next() {
        if (!client.isStopped) {
            time.within(100, this::begin);
        }
    }

    private void begin() {
        client = time.chance(20) ? time.oneOf(clients) : client;
        String tag = "#" + name + operations++;
        boolean isRead = time.chance(70);
        Command command = isRead ? Command.of("GET", ModelLog.KEY) : Command.of("INCRBY", ModelLog.KEY, tag);
        client.call(Request.inSession(command, token, ReadMode.LOCAL_SESSION), null, outcome -> {
            token = Objects.requireNonNullElse(outcome.session(), token);
            if (!isRead) {
                ledger.ended(tag, outcome);
            }
            if (outcome.kind() == Outcome.Kind.ANSWERED) {
                see(isRead ? outcome.reply().asLong() : Math.max(seenIndex, log.indexOf(tag)), tag);
            }
            next();
        });
    }

    private void see(long index, String tag) {
        long earlier = seenIndex;
        ledger.require(index >= earlier, () -> tag + " read " + index + ", older than its session's " + earlier);
        seenIndex = Math.max(earlier, index);
    }
}
