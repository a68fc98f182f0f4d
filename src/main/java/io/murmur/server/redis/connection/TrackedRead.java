package io.murmur.server.redis.connection;

import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.Request;
import io.murmur.server.redis.session.Session;
import io.murmur.server.redis.session.Transaction;
import io.murmur.tracking.Reader;
import io.murmur.tracking.TrackedKey;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The keys that one command reads on a connection with `CLIENT TRACKING`. This object exists from the start of the
/// command until its reply is written.
record TrackedRead(Reader reader, List<TrackedKey> watches) {

    /// Starts tracking the keys of a command. Must be called before the command runs. Returns null if the command
    /// reads no tracked key.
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
        // The mark of CLIENT CACHING applies to the next command other than CLIENT, or to a whole transaction. So
        // CLIENT, MULTI and queued commands return here, and leave the mark in place.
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

    /// Adds the keys that a command reads. Only the leader knows which keys a script really reads, so all declared
    /// keys of a script count.
    private static void addKeys(CommandFacts facts, Request request, List<Value> names) {
        if (facts.flags().contains("readonly") || facts.group().equals("scripting")) {
            try {
                facts.keys().in(request).forEach(at -> names.add(Value.ofOwned(request.at(at))));
            } catch (CommandError _) {
                // The command will be rejected for the same reason.
            }
        }
    }

    void end() {
        reader.endRead(watches);
    }
}
