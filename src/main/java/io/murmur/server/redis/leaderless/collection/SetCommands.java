package io.murmur.server.redis.leaderless.collection;

import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.resp.RespVersion;
import io.murmur.server.redis.command.Arguments;
import io.murmur.server.redis.command.Call;
import java.util.TreeMap;

/// Implements the commands on a single set for leaderless (`active` and `passive`) keys. The `engine` package
/// implements them for `raft` and `paxos` keys.
final class SetCommands {

    private final ElementAccess sets;

    SetCommands(ElementAccess sets) {
        this.sets = sets;
    }

    void add(Call call) {
        TreeMap<Value, PutElements.Entry> entries = new TreeMap<>();
        for (Value member : ElementAccess.namesFrom(call.request(), 2)) {
            entries.put(member, new PutElements.Entry(member, null));
        }
        sets.put(call, entries, Reply::number);
    }

    void remove(Call call) {
        sets.remove(call);
    }

    void isMember(Call call) {
        Value member = Arguments.value(call.request(), 2);
        sets.read(call, elements -> ElementReplies.exists(elements.find(member)));
    }

    void areMembers(Call call) {
        sets.read(call, elements -> elements.replyPerName(call.request(), ElementReplies::exists));
    }

    void members(Call call) {
        sets.read(
                call,
                elements ->
                        new Reply.Set(ElementReplies.bulkStrings(elements.all().keySet())));
    }

    void size(Call call) {
        sets.read(call, elements -> Reply.number(elements.all().size()));
    }

    void random(Call call) {
        RandomPick pick = RandomPick.parse(call.request(), null);
        RespVersion protocol = call.session().protocol();
        sets.read(call, elements -> pick.reply(elements.all(), ElementReplies::valueOf, protocol));
    }

    void scan(Call call) {
        ElementScan scan = ElementScan.parse(call.request());
        sets.read(call, elements -> scan.reply(elements.all(), null));
    }
}
