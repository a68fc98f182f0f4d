package io.murmur.server.redis.collection;

import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.resp.RespVersion;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.data.Arguments;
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
        sets.read(call, shown -> ElementReplies.isThere(shown.find(member)));
    }

    void areMembers(Call call) {
        sets.read(call, shown -> shown.each(call.request(), ElementReplies::isThere));
    }

    void members(Call call) {
        sets.read(
                call,
                shown -> new Reply.Unordered(ElementReplies.bulks(shown.all().keySet())));
    }

    void size(Call call) {
        sets.read(call, shown -> Reply.number(shown.all().size()));
    }

    void random(Call call) {
        RandomPick pick = RandomPick.parse(call.request(), null);
        RespVersion protocol = call.session().protocol();
        sets.read(call, shown -> pick.reply(shown.all(), ElementReplies::heldBy, protocol));
    }

    void scan(Call call) {
        ElementScan scan = ElementScan.parse(call.request());
        sets.read(call, shown -> scan.reply(shown.all(), null));
    }
}
