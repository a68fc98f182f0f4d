package io.murmur.engine.set;

import io.murmur.engine.keyspace.CollectionType;
import io.murmur.engine.keyspace.Command;
import io.murmur.engine.keyspace.Element;
import io.murmur.engine.keyspace.Elements;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.machine.Key;
import io.murmur.resp.CommandError;
import io.murmur.resp.NameTable;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;

/// Implements the union, intersection and difference of sets, including the `STORE` variants and `SINTERCARD`.
enum SetAlgebra {
    SUNION,
    SINTER,
    SDIFF;

    static void addTo(NameTable<Command> commands) {
        for (SetAlgebra operation : values()) {
            commands.put(operation.name(), operation::replyWithResult);
            commands.put(operation.name() + "STORE", operation::store);
        }
        commands.put("SINTERCARD", SetAlgebra::count);
    }

    private Reply replyWithResult(Invocation call) {
        return new Reply.Set(SetCommands.toReplies(
                Members.membersOf(compute(call, 1, call.request().size(), 0))));
    }

    private Reply store(Invocation call) {
        Elements target = Elements.replacing(call.workspace(), call.key(1), CollectionType.SET);
        compute(call, 2, call.request().size(), 0).forEach(element -> target.put(element.name(), element.value()));
        target.save(call.name());
        return Reply.number(target.size());
    }

    /// Executes `SINTERCARD numkeys key... [LIMIT limit]`.
    private static Reply count(Invocation call) {
        Request request = call.request();
        long keyCount = call.parseAtLeast(1, 1, "numkeys should be greater than 0");
        if (keyCount > request.size() - 2) {
            throw new CommandError("Number of keys can't be greater than number of args");
        }
        int end = 2 + (int) keyCount;
        long limit = 0;
        for (int i = end; i < request.size(); i += 2) {
            if (i + 1 == request.size() || !request.is(i, "LIMIT")) {
                throw Invocation.syntaxError();
            }
            limit = call.parseAtLeast(0, i + 1, "LIMIT can't be negative");
        }
        return Reply.number(SINTER.compute(call, 2, end, limit).size());
    }

    /// Applies this operation to the keys in the arguments from `from` (inclusive) to `to` (exclusive).
    ///
    /// @param limit the number of results after which to stop, or 0 for no limit
    private List<Element> compute(Invocation call, int from, int to, long limit) {
        List<Elements> sets = new ArrayList<>();
        for (Key key : call.keysAt(from, to)) {
            call.findAndReserve(key);
            sets.add(Members.of(call.workspace(), key).elements());
        }
        // An intersection scans its smallest set, and a difference its first set. Each member is then looked up in
        // the other sets. A union scans all sets.
        if (this == SINTER) {
            sets.sort(Comparator.comparingLong(Elements::size));
        }
        int scannedCount = this == SUNION ? sets.size() : 1;
        List<Elements> probedSets = sets.subList(scannedCount, sets.size());
        TreeSet<Element> found = new TreeSet<>(Comparator.comparing(Element::name, Arrays::compareUnsigned));
        Elements.Visitor collector = (_, element) -> {
            // For an intersection the member must be in all other sets, and for a difference in none.
            if (probedSets.stream().allMatch(other -> (other.get(element.name()) != null) == (this == SINTER))
                    && found.add(element)) {
                call.workspace().reserveMemory(element.name().length);
            }
            return limit == 0 || found.size() < limit;
        };
        sets.subList(0, scannedCount).forEach(set -> set.visit(0, set.size(), false, collector));
        return List.copyOf(found);
    }
}
