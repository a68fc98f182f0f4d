package io.murmur.server.redis.connection;

import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Value;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.Request;
import io.murmur.server.redis.session.Session;
import io.murmur.server.redis.session.Transaction;
import io.murmur.tracking.Reader;
import io.murmur.tracking.Watch;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The keys that one command of a tracking connection reads, from its start until its reply is written.
record TrackedRead(Reader reader, List<Watch> watches) {

    /// Call it before the command runs. Returns null if the command reads no tracked key.
    static @Nullable TrackedRead begin(Session session, @Nullable CommandFacts facts, Request request) {
        Reader reader = session.reader();
        if (reader == null) {
            return null;
        }
        boolean isWanted = switch (reader.options().mode()) {
            case DEFAULT, BCAST -> true;
            case OPTIN -> session.isCachingMarked();
            case OPTOUT -> !session.isCachingMarked();
        };
        String name = facts == null ? "" : facts.name();
        Transaction open = session.transaction();
        // CLIENT CACHING applies to the next command that is no CLIENT command, or to a whole transaction.
        if (open == null
                ? name.startsWith("CLIENT ") || name.equals("MULTI")
                : !name.equals("EXEC") && !name.equals("DISCARD")) {
            return null;
        }
        session.markCaching(false);
        List<Value> names = new ArrayList<>();
        if (isWanted && open != null && name.equals("EXEC")) {
            open.commands().forEach(queued -> addKeys(queued.facts(), queued.request(), names));
        } else if (isWanted && facts != null) {
            addKeys(facts, request, names);
        }
        return names.isEmpty() ? null : new TrackedRead(reader, reader.beginRead(names));
    }

    /// Only the leader knows which keys a script reads, so all declared ones count.
    private static void addKeys(CommandFacts facts, Request request, List<Value> names) {
        if (facts.flags().contains("readonly") || facts.group().equals("scripting")) {
            try {
                facts.keys().in(request).forEach(at -> names.add(Value.ofOwned(request.at(at))));
            } catch (MalformedBytes _) {
                // The command will be refused for the same reason.
            }
        }
    }

    void end() {
        reader.endRead(watches);
    }
}
