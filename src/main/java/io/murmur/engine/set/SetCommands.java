package io.murmur.engine.set;

import io.murmur.engine.collection.CollectionReplies;
import io.murmur.engine.collection.HashedNames;
import io.murmur.engine.collection.RandomElements;
import io.murmur.engine.keyspace.CollectionType;
import io.murmur.engine.keyspace.Command;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.resp.NameTable;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.util.List;

/// Implements the basic set commands. [SetAlgebra] implements the commands that combine sets.
public final class SetCommands {
    private SetCommands() {}

    public static void addTo(NameTable<Command> commands) {
        commands.put("SADD", SetCommands::add);
        commands.put("SREM", SetCommands::remove);
        commands.put("SCARD", call -> Reply.number(set(call).elements().size()));
        commands.put(
                "SISMEMBER",
                call -> Reply.number(set(call).contains(call.request().bytesAt(2)) ? 1 : 0));
        commands.put("SMISMEMBER", SetCommands::containsEach);
        commands.put("SMEMBERS", call -> new Reply.Set(toReplies(set(call).all())));
        commands.put("SMOVE", SetCommands::move);
        commands.put("SPOP", SetCommands::pop);
        commands.put("SRANDMEMBER", SetCommands::randomMembers);
        commands.put(
                "SSCAN",
                call -> HashedNames.scan(call, CollectionType.SET, page -> toReplies(Members.membersOf(page))));
        SetAlgebra.addTo(commands);
    }

    private static Members set(Invocation call) {
        return Members.of(call.workspace(), call.key(1));
    }

    static List<Reply> toReplies(List<byte[]> members) {
        return members.stream().map(Reply::bulk).toList();
    }

    private static Reply add(Invocation call) {
        Members set = set(call);
        return CollectionReplies.applyAndCount(call, set.elements(), set::add);
    }

    private static Reply remove(Invocation call) {
        Members set = set(call);
        return CollectionReplies.applyAndCount(call, set.elements(), set::remove);
    }

    private static Reply containsEach(Invocation call) {
        Members set = set(call);
        return CollectionReplies.replyPerArgument(call, member -> Reply.number(set.contains(member) ? 1 : 0));
    }

    private static Reply move(Invocation call) {
        Members source = set(call);
        if (!source.elements().exists()) {
            return Replies.ZERO;
        }
        Members target = Members.of(call.workspace(), call.key(2));
        byte[] member = call.request().bytesAt(3);
        boolean wasMember = source.contains(member);
        if (wasMember && !call.key(1).equals(call.key(2))) {
            source.remove(member);
            source.elements().save("srem");
            if (target.add(member)) {
                target.elements().save("sadd");
            }
        }
        return Reply.number(wasMember ? 1 : 0);
    }

    private static List<byte[]> drawRandom(Invocation call, Members set, long count) {
        return RandomElements.draw(
                        set.elements(),
                        set.elements().size(),
                        count,
                        call.workspace().random())
                .stream()
                .map(HashedNames::memberOf)
                .toList();
    }

    private static Reply pop(Invocation call) {
        int argumentCount = call.request().size();
        if (argumentCount > 3) {
            throw Invocation.syntaxError();
        }
        long count = argumentCount == 3 ? call.parseCount(2) : 1;
        Members set = set(call);
        List<byte[]> drawn = drawRandom(call, set, count);
        if (!drawn.isEmpty()) {
            drawn.forEach(set::remove);
            set.elements().save("spop");
        }
        return argumentCount == 3
                ? new Reply.Set(toReplies(drawn))
                : CollectionReplies.singleOrArray(call, toReplies(drawn));
    }

    private static Reply randomMembers(Invocation call) {
        long count = RandomElements.parseCount(call.request(), null);
        return CollectionReplies.singleOrArray(call, toReplies(drawRandom(call, set(call), count)));
    }
}
