package io.murmur.testkit;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.client.Commands;
import io.murmur.client.NotExecutedException;
import io.murmur.client.RegionalClient;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Tests the two regions of the test kit, and the client that fails over between them. The link uses TLS and a
/// password.
final class TwoRegionsIT {

    @RegisterExtension
    static final MurmurCluster CLUSTER = MurmurCluster.twoRegions(1, Duration.ofMillis(20))
            .program(Path.of("bin/murmur"))
            .settings("murmur.namespaces.orders.protocol = raft")
            .password("secret")
            .tls();

    private static RegionalClient connect() {
        return RegionalClient.connect(CLUSTER.url(1), CLUSTER.url(2));
    }

    @Test
    void bothRegionsWriteDuringACut() {
        CLUSTER.cutRegions();
        assertEquals(5, CLUSTER.client(1).increment("visits", 5));
        assertEquals(2, CLUSTER.client(2).increment("visits", 2));
        CLUSTER.heal();
        CLUSTER.awaitConvergence();
        assertEquals("7", CLUSTER.client(1).get("visits"));
        assertEquals("7", CLUSTER.client(2).get("visits"));
    }

    @Test
    void onlyLeaderlessKeysFailOver() throws Exception {
        try (RegionalClient db = connect()) {
            Commands moving = db.session();
            Commands stranded = db.session();
            await(
                    "both regions are up",
                    () -> db.region(0).health().isUp() && db.region(1).health().isUp());
            db.set("orders:1", "east");
            moving.set("profile", "new");
            CLUSTER.awaitConvergence();
            CLUSTER.cutRegions();
            stranded.set("note", "only in east");
            CLUSTER.kill(1);
            await("the client has noticed", () -> !db.region(0).health().isUp());

            assertEquals("new", moving.get("profile"));
            assertThrows(NotExecutedException.class, () -> stranded.get("note"));
            assertThrows(NotExecutedException.class, () -> db.set("orders:1", "west"));
            db.set("cart", "tea");
            assertEquals("tea", CLUSTER.client(2).get("cart"));
            assertNull(CLUSTER.client(2).get("orders:1"));

            CLUSTER.heal();
            CLUSTER.awaitConvergence();
            await("the first region is back", () -> db.region(0).health().isUp());
            assertEquals("only in east", stranded.get("note"));
            assertEquals("east", db.get("orders:1"));
            assertEquals("tea", db.get("cart"));
        }
    }
}
