package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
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

/// A hash expires in the west, and gets a new field there. The west must not drop the expired field while the east
/// may have renewed it.
class LinkedRenewalTest {

    private static final Key KEY = Key.of("hash");
    private static final int EAST = 0;
    private static final int WEST = 1;
    private static final long LIFETIME_MILLIS = 2_000;

    /// More than a cleanup takes.
    private static final long CLEANUP_MILLIS = 4_000;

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
        LinkedPair regions = withExpiringHash(safeguards);
        regions.cutFrom(EAST);
        regions.cutFrom(WEST);
        write(regions.cluster(EAST), new Mutation.Expire(world.wallMillis() + 60_000));
        addAfterExpiry(regions.cluster(WEST));
        regions.heal();
        regions.awaitDeliveryFrom(EAST);
        regions.awaitDeliveryFrom(WEST);
        return storedFields(regions.cluster(EAST));
    }

    @Test
    void connectedRegionsDropTheExpiredField() {
        LinkedPair regions = withExpiringHash(Safeguards.ALL);

        addAfterExpiry(regions.cluster(WEST));

        assertEquals(List.of("new"), storedFields(regions.cluster(EAST)));
    }

    @Test
    void keyThatTheOtherRegionKeepsWritingIsCleanedToo() {
        LinkedPair regions = withExpiringHash(Safeguards.ALL);
        ScriptedCluster west = regions.cluster(WEST);
        west.pass(LIFETIME_MILLIS);

        for (long end = world.wallMillis() + CLEANUP_MILLIS; world.wallMillis() < end; ) {
            write(regions.cluster(EAST), put("new"));
            write(west, put("new"));
        }

        assertFalse(storedFields(west).contains("old"));
    }

    /// The west could not ask the third region.
    @Test
    void expiredFieldStaysWhileALinkIsMissing() {
        LinkedPair regions = withExpiringHash(Safeguards.ALL);
        regions.linkThirdRegionOnlyWith(EAST);

        addAfterExpiry(regions.cluster(WEST));

        assertEquals(List.of("new", "old"), storedFields(regions.cluster(WEST)));
    }

    /// The replicas of the east answer, but the renewal does not arrive.
    @Test
    void renewalThatHasNotCrossedTheLinkLasts() {
        LinkedPair regions = withExpiringHash(Safeguards.ALL);
        ScriptedCluster west = regions.cluster(WEST);
        regions.holdPulls();
        write(regions.cluster(EAST), new Mutation.Expire(world.wallMillis() + 60_000));

        addAfterExpiry(west);

        assertEquals(List.of(), west.storedAt(0, KEY).deadlines().pending(world.wallMillis()));
        assertEquals(List.of("new", "old"), storedFields(west));
    }

    private LinkedPair withExpiringHash(Safeguards safeguards) {
        var shape = new ScriptedCluster.Shape(false, ConflictRule.SIBLINGS, false, false, false);
        var regions = new LinkedPair(world, shape, 1, safeguards);
        write(regions.cluster(EAST), put("old"));
        write(regions.cluster(EAST), new Mutation.Expire(world.wallMillis() + LIFETIME_MILLIS));
        regions.awaitDeliveryFrom(EAST);
        return regions;
    }

    private void addAfterExpiry(ScriptedCluster region) {
        region.pass(LIFETIME_MILLIS);
        write(region, put("new"));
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

    private static Mutation put(String field) {
        return new PutElements(KeyType.HASH, List.of(new PutElements.Entry(Value.of(field), Value.of("x"))));
    }

    private void write(ScriptedCluster region, Mutation mutation) {
        var id = new OperationId(1, OperationId.firstSequenceAt(world.wallMillis()) + ++operations);
        List<Outcome> outcomes = new ArrayList<>();
        region.submit(0, new ClientOperation.Put(KEY, mutation, null, id, AttemptCount.ONLY, 0), outcomes::add);
        world.runUntil(world.nanos() + 5_000 * World.MILLI, () -> !outcomes.isEmpty());
        assertNotNull(outcomes.getFirst().writtenContext());
    }
}
