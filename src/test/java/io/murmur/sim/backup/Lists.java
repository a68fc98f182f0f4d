package io.murmur.sim.backup;

import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.transport.redis.Resp;
import java.util.List;

/// Converts the values of the simulation to and from `DUMP` payloads. They are lists, so that a change that is replayed
/// twice, or not at all, shows in every later state.
final class Lists {

    private static final Engine ENGINE = new Engine(Integer.MAX_VALUE);

    private Lists() {}

    static DumpedKey dump(String key, List<String> elements) {
        Workspace workspace = new Workspace(_ -> null, 0);
        elements.forEach(element -> run(workspace, "RPUSH", key, element));
        return new DumpedKey(
                Key.of(key), DumpedKey.NEVER, Value.ofOwned(((Reply.Bulk) run(workspace, "DUMP", key)).bytes()));
    }

    static List<String> elementsOf(DumpedKey key) {
        Workspace workspace = new Workspace(_ -> null, 0);
        run(workspace, "RESTORE", "list", 0, key.payload().bytes());
        return Resp.elements(run(workspace, "LRANGE", "list", 0, -1)).stream()
                .map(Resp::text)
                .toList();
    }

    private static Reply run(Workspace workspace, Object... words) {
        return ENGINE.run(Request.ofWords(words), workspace, Client.forDatabase(0));
    }
}
