package io.murmur.script;

import io.murmur.access.KnownCommands;
import io.murmur.engine.Engine;
import io.murmur.engine.SortedKeys;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.WorkLimits;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.resp.CommandTable;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.resp.RespVersion;
import io.murmur.server.redis.fixture.ReplyReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.TreeMap;

/// An engine that supports scripts and keeps its keys in memory.
final class ScriptedKeys {
    private static final CommandTable TABLE = KnownCommands.TABLE;
    /// Limits with fewer steps than the default, so that endless scripts are aborted quickly.
    static final WorkLimits LIMITS = new WorkLimits(30_000, 20_000_000, 64 << 20);

    final Engine engine;
    final TreeMap<Key, Item> stored = new TreeMap<>();
    CommandEnvironment environment = CommandEnvironment.STANDALONE;
    Client client = Client.forDatabase(0);
    long wallMillis = 1_800_000_000_000L;

    ScriptedKeys() {
        this(LIMITS);
    }

    ScriptedKeys(WorkLimits limits) {
        this.engine = new Engine(16 << 20, new ScriptCommands(TABLE, limits));
    }

    Workspace open() {
        return new Workspace(new SortedKeys(stored), wallMillis, environment, () -> 0, Long.MAX_VALUE);
    }

    String eval(String script) {
        return ask("EVAL", script, "0");
    }

    /// Runs a command, stores its changes, and returns its reply in the format of [ReplyReader].
    String ask(String... words) {
        byte[] bytes = askExactly(words).getBytes(StandardCharsets.ISO_8859_1);
        try {
            return new ReplyReader(new ByteArrayInputStream(bytes)).read();
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    /// Runs a command, stores its changes, and returns its reply in the format of [ReplyReader#readExact].
    String askExactly(String... words) {
        Workspace keys = open();
        Reply reply = engine.run(Request.of(words), keys, client);
        keys.changes().forEach((key, item) -> stored.compute(key, (_, _) -> item));
        return ReplyReader.exactOf(reply, client.isResp3() ? RespVersion.RESP3 : RespVersion.RESP2);
    }
}
