package io.murmur.server.redis.leaderless.collection;

import io.murmur.engine.hash.FieldList;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.resp.RespVersion;
import io.murmur.server.redis.command.Arguments;
import io.murmur.server.redis.command.Call;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.LongFunction;

/// Implements the hash commands for leaderless (`active` and `passive`) keys. The package `engine.hash` implements
/// them for `raft` and `paxos` keys.
final class HashCommands {

    private final ElementAccess hashes;

    HashCommands(ElementAccess hashes) {
        this.hashes = hashes;
    }

    void set(Call call) {
        set(call, Reply::number);
    }

    void setAndReplyOk(Call call) {
        set(call, _ -> Replies.OK);
    }

    private void set(Call call, LongFunction<Reply> toReply) {
        Request request = call.request();
        if (request.size() % 2 != 0) {
            throw Arguments.wrongArgumentCount(request);
        }
        // If a field is given twice, the last value wins, as in Redis.
        TreeMap<Value, PutElements.Entry> entries = new TreeMap<>();
        for (int i = 2; i < request.size(); i += 2) {
            Value field = Arguments.value(request, i);
            entries.put(field, new PutElements.Entry(field, Arguments.value(request, i + 1)));
        }
        hashes.put(call, entries, toReply);
    }

    void increment(Call call) {
        Request request = call.request();
        hashes.add(call, Arguments.value(request, 2), request.number(3), Reply::number);
    }

    void remove(Call call) {
        hashes.remove(call);
    }

    void get(Call call) {
        Value field = Arguments.value(call.request(), 2);
        hashes.read(call, elements -> ElementReplies.valueOf(elements.find(field)));
    }

    void getMany(Call call) {
        hashes.read(call, elements -> elements.replyPerName(call.request(), ElementReplies::valueOf));
    }

    /// Implements `HTTL`, its variants and `HPERSIST`. Leaderless fields never expire, so the reply is -1 for a field
    /// that exists, and -2 for any other. Some libraries send these commands on their own to every Redis 7.4.
    void reportNoExpiry(Call call) {
        Request request = call.request();
        List<Value> fields = ElementAccess.namesFrom(
                request, FieldList.parseWithoutOptions(request).from());
        hashes.read(call, elements -> elements.replyPerName(fields, field -> Reply.number(field == null ? -2 : -1)));
    }

    void getAll(Call call) {
        hashes.read(call, elements -> {
            List<Reply> replies = new ArrayList<>();
            elements.all().forEach((field, element) -> {
                replies.add(Reply.bulk(field.bytes()));
                replies.add(ElementReplies.valueOf(element));
            });
            return new Reply.Map(replies);
        });
    }

    void exists(Call call) {
        Value field = Arguments.value(call.request(), 2);
        hashes.read(call, elements -> ElementReplies.exists(elements.find(field)));
    }

    void size(Call call) {
        hashes.read(call, elements -> Reply.number(elements.all().size()));
    }

    void fieldNames(Call call) {
        hashes.read(
                call,
                elements -> new Reply.Array(
                        ElementReplies.bulkStrings(elements.all().keySet())));
    }

    void values(Call call) {
        hashes.read(
                call,
                elements -> new Reply.Array(elements.all().values().stream()
                        .map(ElementReplies::valueOf)
                        .toList()));
    }

    void valueLength(Call call) {
        Value field = Arguments.value(call.request(), 2);
        hashes.read(call, elements -> {
            Sibling storedField = elements.find(field);
            Value value = storedField == null ? null : storedField.value();
            return Reply.number(value == null ? 0 : value.length());
        });
    }

    void scan(Call call) {
        ElementScan scan = ElementScan.parse(call.request());
        hashes.read(call, elements -> scan.reply(elements.all(), ElementReplies::valueOf));
    }

    void random(Call call) {
        RandomPick pick = RandomPick.parse(call.request(), "WITHVALUES");
        RespVersion protocol = call.session().protocol();
        hashes.read(call, elements -> pick.reply(elements.all(), ElementReplies::valueOf, protocol));
    }
}
