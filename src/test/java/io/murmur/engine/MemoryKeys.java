package io.murmur.engine;

import io.murmur.core.machine.Key;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Surroundings;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

/// An engine with its keys in a map, and all keyspace events switched on.
public final class MemoryKeys implements Surroundings {
    private final Engine engine = new Engine(512 << 20);
    private final TreeMap<Key, Item> rows = new TreeMap<>();
    private final SplittableRandom random = new SplittableRandom(1);
    private Workspace last = open();

    @Override
    public boolean wantsEvents(char kind) {
        return true;
    }

    public Workspace open() {
        return new Workspace(rows::get, System.currentTimeMillis(), this, random, 32 << 20);
    }

    /// Stores what was changed.
    public void commit(Workspace keys) {
        keys.changes().forEach((key, item) -> rows.compute(key, (_, _) -> item));
        last = keys;
    }

    public Reply run(String... words) {
        return run(Request.of(words), Client.in(0));
    }

    public Reply run(Request request, Client client) {
        Workspace keys = open();
        Reply reply = engine.run(request, keys, client);
        commit(keys);
        return reply;
    }

    /// That of the last command.
    public Workspace last() {
        return last;
    }

    /// The keys of all rows, when those that have expired are deleted as a leader does it.
    public Set<Key> rowsAfterExpiry() {
        do {
            Workspace keys = open();
            rows.keySet().forEach(keys::has);
            commit(keys);
        } while (!last.changes().isEmpty());
        return rows.keySet();
    }
}
