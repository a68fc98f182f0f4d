package io.murmur.engine;

import io.murmur.bytes.TokenFormat;
import io.murmur.bytes.XxHash64;
import io.murmur.engine.keyspace.Command;
import io.murmur.engine.keyspace.Expiry;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.NameTable;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Implements `KV.GET`, `KV.SET` and `KV.DEL` for `raft` and `paxos` namespaces.
///
/// These namespaces order all writes, so a key never has concurrent values (siblings). A write with an outdated
/// context is therefore rejected. Here, a context is a hash of the key and its value.
final class ContextCommands {
    private static final TokenFormat FORMAT = new TokenFormat(3, "the context", "KV.GET");

    private ContextCommands() {}

    static void addTo(NameTable<Command> commands) {
        commands.put("KV.GET", ContextCommands::get);
        commands.put("KV.SET", call -> write(call, 3));
        commands.put("KV.DEL", call -> write(call, 2));
    }

    private static long hashOf(Invocation call) {
        Key key = call.key(1);
        Value value = call.text(key);
        return value == null ? key.hash() : XxHash64.hash(value.bytes(), 0, value.length(), key.hash());
    }

    private static Reply contextOf(Invocation call) {
        return Reply.bulk(FORMAT.finish(FORMAT.begin().i64(hashOf(call))));
    }

    /// Executes `KV.GET`. The option `R` is accepted but ignored, because the read always sees the newest value.
    private static Reply get(Invocation call) {
        Request request = call.request();
        // The accepted forms are `KV.GET key` and `KV.GET key R count [WEAK]`.
        boolean hasReadQuorum = request.size() == 4 || (request.size() == 5 && request.is(4, "WEAK"));
        if (request.size() != 2 && !(hasReadQuorum && request.is(2, "R") && request.number(3) > 0)) {
            throw Invocation.syntaxError();
        }
        Value value = call.text(call.key(1));
        return Reply.map(
                Reply.bulk("values"),
                value == null ? Replies.EMPTY_ARRAY : Reply.array(Reply.bulk(value.bytes())),
                Reply.bulk("context"),
                contextOf(call));
    }

    /// Executes `KV.SET key value [option...]` or `KV.DEL key [option...]`.
    ///
    /// @param optionsIndex the index of the first option: 3 for `KV.SET`, and 2 for `KV.DEL`
    private static Reply write(Invocation call, int optionsIndex) {
        Request request = call.request();
        int contextIndex = 0;
        int idIndex = 0;
        long expiresAt = Item.NEVER;
        for (int i = optionsIndex; i < request.size(); i++) {
            if (request.is(i, "W")) {
                throw new CommandError(
                        "NOTSUPPORTED",
                        "with protocol = raft or paxos each write waits for a majority; not executed. Leave W out.");
            } else if (request.is(i, "CONTEXT") && contextIndex == 0 && i + 1 < request.size()) {
                contextIndex = ++i;
            } else if (request.is(i, "ID") && idIndex == 0 && i + 1 < request.size()) {
                idIndex = ++i;
            } else if (optionsIndex > 2
                    && expiresAt == Item.NEVER
                    && (call.hasOption(i, "EX", 1) || call.hasOption(i, "PX", 1))) {
                expiresAt = (request.is(i, "EX") ? Expiry.EX : Expiry.PX).parseValueExpiry(call, i + 1);
                i++;
            } else if (!request.is(i, "FIRST") || idIndex == 0) {
                // The only other option is FIRST, which must follow ID. It marks a first attempt, and has no effect
                // here.
                throw Invocation.syntaxError();
            }
        }
        Long expectedHash = contextIndex == 0
                ? null
                : FORMAT.read(request.bytesAt(contextIndex)).i64();
        // Strip the options before the command is fingerprinted, because a retry does not include FIRST.
        Request withoutOptions = Request.ofBytes(
                IntStream.range(0, optionsIndex).mapToObj(request::bytesAt).toArray(byte[][]::new));
        Invocation strippedCall = new Invocation(withoutOptions, call.workspace(), call.client(), call.valueBytesMax());
        Command replace = replaceCommand(expectedHash, expiresAt);
        return idIndex == 0
                ? replace.run(strippedCall)
                : OnceCommand.run(request.bytesAt(idIndex), replace, strippedCall);
    }

    private static Command replaceCommand(@Nullable Long expectedHash, long expiresAt) {
        return call -> replace(call, expectedHash, expiresAt);
    }

    /// Sets or deletes the key, and returns its new context. A request without a value deletes the key.
    private static Reply replace(Invocation call, @Nullable Long expectedHash, long expiresAt) {
        if (expectedHash != null && expectedHash != hashOf(call)) {
            throw new CommandError(
                    "CONFLICT", "the key's value does not match the context; not executed. Read it again with KV.GET.");
        }
        if (call.request().size() > 2) {
            call.set(call.key(1), call.request().bytesAt(2), expiresAt);
        } else {
            call.delete(call.key(1));
        }
        return contextOf(call);
    }
}
