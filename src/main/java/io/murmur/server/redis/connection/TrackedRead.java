package io.murmur.server.redis.connection;

import io.murmur.machine.Value;
import io.murmur.messaging.tracking.Reader;
import io.murmur.messaging.tracking.TrackedKey;
import io.murmur.resp.CommandError;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.Request;
import io.murmur.server.redis.session.Session;
import io.murmur.server.redis.session.Transaction;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The keys that one command reads on a connection with `CLIENT TRACKING`. This object exists from the start of the
/// command until its reply is written.
record TrackedRead(Reader reader, List<TrackedKey> trackedKeys) {

    /// Starts tracking the keys of a command. Must be called before the command runs. Returns null if the command
    /// reads no tracked key.
    static @Nullable TrackedRead begin(Session session, @Nullable CommandFacts facts, Request request) {
        Reader reader = session.reader();
        if (reader == null) {
            return null;
        }
        boolean shouldTrack = switch (reader.options().mode()) {
            case DEFAULT, BCAST -> true;
            case OPTIN -> session.isCachingMarked();
            case OPTOUT -> !session.isCachingMarked();
        };
        String commandName = facts == null ? "" : facts.name();
        Transaction transaction = session.transaction();
        // The mark of CLIENT CACHING applies to the next command other than CLIENT, or to a whole transaction. So
        // CLIENT, MULTI and queued commands return here, and leave the mark in place.
        if (transaction == null
                ? commandName.startsWith("CLIENT ") || commandName.equals("MULTI")
                : !commandName.equals("EXEC") && !commandName.equals("DISCARD")) {
            return null;
        }
        session.markCaching(false);
        List<Value> keyNames = new ArrayList<>();
        if (shouldTrack && transaction != null && commandName.equals("EXEC")) {
            transaction.commands().forEach(queued -> addKeys(queued.facts(), queued.request(), keyNames));
        } else if (shouldTrack && facts != null) {
            addKeys(facts, request, keyNames);
        }
        return keyNames.isEmpty() ? null : new TrackedRead(reader, reader.beginRead(keyNames));
    }

    /// Adds the keys that a command reads. Only the leader knows which keys a script really reads, so all declared
    /// keys of a script count.
    private static void addKeys(CommandFacts facts, Request request, List<Value> keyNames) {
        if (facts.flags().contains("readonly") || facts.group().equals("scripting")) {
            try {
                facts.keys().positionsIn(request).forEach(index -> keyNames.add(Value.ofOwned(request.bytesAt(index))));
            } catch (CommandError _) {
                // The command will be rejected for the same reason.
            }
        }
    }

    void end() {
        reader.endRead(trackedKeys);
    }
}
