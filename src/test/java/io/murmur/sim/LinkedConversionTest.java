package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.leaderless.value.type.collection.RemoveElements;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Shows why linked regions do not convert a head: the copy of an element would undo its removal in another region.
class LinkedConversionTest {

    private static final Key KEY = Key.of("set");
    private static final int MEMBERS = 8;

    private final World world = new World(1);
    private long operations;

    @Test
    void removalDuringACutLasts() {
        assertEquals(List.of("later"), membersAfterACut(Safeguards.ALL));
    }

    @Test
    void withoutSafeguardRemovedMembersReturn() {
        List<String> members = membersAfterACut(Safeguards.without(Safeguard.CONVERT_UNLINKED));
        assertTrue(members.contains("member0"), members::toString);
    }

    /// West removes all members of an oversized head, while east adds one.
    private List<String> membersAfterACut(Safeguards safeguards) {
        List<SimRegion> all = new ArrayList<>();
        var shape = new ScriptedCluster.Shape(false, ConflictRule.SIBLINGS, false, false, false);
        SimRegion east = new SimRegion(world, all, shape, 1, false, safeguards);
        SimRegion west = new SimRegion(world, all, shape, 1, false, safeguards);
        List<Value> members = IntStream.range(0, MEMBERS)
                .mapToObj(number -> Value.of("member" + number))
                .toList();
        east.cluster().pass(ScriptedCluster.DETECTION_MILLIS);
        members.forEach(member -> write(east, add(member)));
        east.link(west);
        west.link(east);
        east.cluster().pass(5_000);
        all.forEach(region -> region.cluster().restartWithRows(1));

        east.cutTo(west);
        west.cutTo(east);
        write(west, new RemoveElements(KeyType.SET, members));
        write(east, add(Value.of("later")));
        east.cluster().pass(3_000);
        all.forEach(SimRegion::heal);
        east.cluster().pass(5_000);

        return Objects.requireNonNull(SimContent.objectOf(call(west, SimContent.queryOf(KEY, 0)))).siblings().stream()
                .filter(Sibling::isValue)
                .map(sibling -> String.valueOf(sibling.elementName()))
                .toList();
    }

    private static Mutation add(Value member) {
        return new PutElements(KeyType.SET, List.of(new PutElements.Entry(member, null)));
    }

    private void write(SimRegion region, Mutation mutation) {
        var id = new OperationId(1, OperationId.firstSequenceAt(world.wallMillis()) + ++operations);
        assertNotNull(call(region, new ClientOperation.Put(KEY, mutation, null, id, AttemptCount.ONLY, 0))
                .writtenContext());
    }

    private Outcome call(SimRegion region, ClientOperation operation) {
        List<Outcome> outcomes = new ArrayList<>();
        region.cluster().submit(0, operation, outcomes::add);
        world.runUntil(world.nanos() + 5_000 * World.MILLI, () -> !outcomes.isEmpty());
        return outcomes.getFirst();
    }
}
