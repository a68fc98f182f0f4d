package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A hash expires in the west, and gets a new field there. The west must not drop the expired field while the east
/// may have renewed it.
class LinkedRenewalTest {

    private static final Key KEY = Key.of("hash");
    private static final int EAST = 0;
    private static final int WEST = 1;
    private static final long LIFETIME_MILLIS = 2_000;

    /// More than a cleanup takes.
    private static final long CLEANUP_MILLIS = 4_000;

    /// A hash with such a value is compared by its digest.
    private static final int LARGE_BYTES = 70_000;

    private final World world = new World(1);
    private long operations;

    @Test
    void renewalDuringACutLasts() {
        assertEquals(List.of("new", "old"), fieldsAfterARenewal(Safeguards.ALL));
    }

    @Test
    void withoutSafeguardTheRenewedFieldIsLost() {
        assertEquals(List.of("new"), fieldsAfterARenewal(Safeguards.without(Safeguard.CLEANUP_ASKS_LINKED)));
    }

    private List<String> fieldsAfterARenewal(Safeguards safeguards) {
        LinkedPair regions = withExpiringHash(safeguards, 1);
        regions.cutFrom(EAST);
        regions.cutFrom(WEST);
        write(regions.cluster(EAST), new Mutation.Expire(world.wallMillis() + 60_000));
        addAfterExpiry(regions.cluster(WEST));
        regions.heal();
        regions.awaitDeliveryFrom(EAST);
        regions.awaitDeliveryFrom(WEST);
        return storedFields(regions.cluster(EAST));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, LARGE_BYTES})
    void connectedRegionsDropTheExpiredField(int valueBytes) {
        LinkedPair regions = withExpiringHash(Safeguards.ALL, valueBytes);

        addAfterExpiry(regions.cluster(WEST));

        assertEquals(List.of("new"), storedFields(regions.cluster(EAST)));
    }

    /// The replicas of the east answer, but the renewal does not arrive.
    @ParameterizedTest
    @ValueSource(ints = {1, LARGE_BYTES})
    void renewalThatHasNotCrossedTheLinkLasts(int valueBytes) {
        LinkedPair regions = withExpiringHash(Safeguards.ALL, valueBytes);
        ScriptedCluster west = regions.cluster(WEST);
        regions.holdPulls();
        write(regions.cluster(EAST), new Mutation.Expire(world.wallMillis() + 60_000));

        addAfterExpiry(west);

        assertEquals(List.of(), west.storedAt(0, KEY).deadlines().pending(world.wallMillis()));
        assertEquals(List.of("new", "old"), storedFields(west));
    }

    private LinkedPair withExpiringHash(Safeguards safeguards, int valueBytes) {
        var shape = new ScriptedCluster.Shape(false, ConflictRule.SIBLINGS, false, false, false);
        var regions = new LinkedPair(world, shape, 1, safeguards);
        write(regions.cluster(EAST), put("old", valueBytes));
        write(regions.cluster(EAST), new Mutation.Expire(world.wallMillis() + LIFETIME_MILLIS));
        regions.awaitDeliveryFrom(EAST);
        return regions;
    }

    private void addAfterExpiry(ScriptedCluster region) {
        region.pass(LIFETIME_MILLIS);
        write(region, put("new", 1));
        region.pass(CLEANUP_MILLIS);
    }

    /// Includes expired fields.
    private static List<String> storedFields(ScriptedCluster region) {
        return region.storedAt(0, KEY).siblings().stream()
                .filter(Sibling::isValue)
                .map(sibling -> Objects.requireNonNull(sibling.elementName()).toString())
                .sorted()
                .toList();
    }

    private static Mutation put(String field, int valueBytes) {
        return new PutElements(
                KeyType.HASH, List.of(new PutElements.Entry(Value.of(field), Value.of("x".repeat(valueBytes)))));
    }

    private void write(ScriptedCluster region, Mutation mutation) {
        var id = new OperationId(1, OperationId.firstSequenceAt(world.wallMillis()) + ++operations);
        List<Outcome> outcomes = new ArrayList<>();
        region.submit(0, new ClientOperation.Put(KEY, mutation, null, id, AttemptCount.ONLY, 0), outcomes::add);
        world.runUntil(world.nanos() + 5_000 * World.MILLI, () -> !outcomes.isEmpty());
        assertNotNull(outcomes.getFirst().writtenContext());
    }
}
