package io.murmur.sim.spec;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.machine.Safeguards;
import io.murmur.sim.LinkedPair;
import io.murmur.sim.ScriptedCluster;
import io.murmur.sim.World;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/// Checks one client of two linked regions. It writes in one region while the link fails, moves to the other one after
/// the heal, and at last loses the region in which it writes.
///
/// The other region must always show a state that the key has had on one Redis, and none from before the last
/// delivery. After a move, G11 holds as if there were one region. After the loss, it holds from the survivor's state.
final class RegionRun {
    private static final int KEYS = 8;
    private static final int ROUNDS = 3;

    /// The time in which a healed link has usually delivered all writes.
    private static final long CATCH_UP_MILLIS = 900;

    private final SplittableRandom random;
    private final LinkedPair regions;
    private final Findings findings;
    private final boolean hasSession;
    private final List<SequentialClient> clients = new ArrayList<>();
    private int connections;
    private int keys;

    /// The region in which the client writes.
    private int home;

    private RegionRun(long seed, Safeguards safeguards) {
        var world = new World(seed);
        this.random = world.stream();
        var shape = new ScriptedCluster.Shape(
                random.nextInt(4) == 0,
                random.nextInt(3) == 0 ? ConflictRule.LAST_WRITER : ConflictRule.SIBLINGS,
                random.nextBoolean(),
                false,
                false);
        this.hasSession = shape.isPassive();
        this.regions = new LinkedPair(world, shape, 1 + random.nextInt(2), safeguards);
        this.findings = new Findings("seed " + seed + ", " + shape);
    }

    static Findings run(long seed, Safeguards safeguards) {
        return new RegionRun(seed, safeguards).run();
    }

    private Findings run() {
        for (int round = 1; round < ROUNDS; round++) {
            writeDuringFault();
            readOtherRegionFor(CATCH_UP_MILLIS);
            regions.awaitDeliveryFrom(home);
            clients.forEach(SequentialClient::forgetEarlierStates);
            home = 1 - home;
        }
        writeDuringFault();
        readOtherRegionFor(random.nextLong(CATCH_UP_MILLIS));
        loseHome();
        IntStream.range(0, 2).forEach(region -> findings.addFactsOf(regions.cluster(region)));
        return findings;
    }

    private Connection connectTo(int region) {
        return new Connection(regions.cluster(region), ++connections, hasSession);
    }

    private void writeDuringFault() {
        ScriptedCluster cluster = regions.cluster(home);
        Connection connection = connectTo(home);
        clients.forEach(client -> client.moveTo(cluster, connection));
        clients.forEach(SequentialClient::read);
        clients.removeIf(client -> client.key().isRetired() || random.nextInt(3) == 0);
        while (clients.size() < KEYS) {
            var key = new TestedKey("key" + keys++, Family.draw(random), random);
            clients.add(new SequentialClient(cluster, connection, findings, key, View.ABSENT));
        }
        int faultAt = random.nextInt(3);
        for (int turn = 0; turn < 4; turn++) {
            if (turn == faultAt) {
                beginFault();
            }
            writeAll(cluster);
            readOtherRegionFor(random.nextInt(4) == 0 ? random.nextLong(TestedKey.LIFETIME_MILLIS_MAX / 2) : 0);
        }
        regions.heal();
    }

    /// The replicas agree between two commands. Otherwise a gateway could send a later one without an earlier one.
    private void writeAll(ScriptedCluster cluster) {
        clients.forEach(client -> client.write(random.nextInt(cluster.size())));
        converge(cluster);
    }

    private void converge(ScriptedCluster cluster) {
        if (!cluster.converge(_ -> true)) {
            findings.violate("the replicas of a region do not converge", List.of());
        }
    }

    private void beginFault() {
        switch (random.nextInt(3)) {
            case 0 -> regions.breakLinkOf(random.nextInt(2), random.nextInt(ScriptedCluster.REPLICAS));
            case 1 -> regions.cutFrom(random.nextInt(2));
            default -> IntStream.range(0, 2).forEach(regions::cutFrom);
        }
    }

    private void readOtherRegionFor(long millis) {
        ScriptedCluster other = regions.cluster(1 - home);
        Connection reader = connectTo(1 - home);
        long endMillis = other.world().wallMillis() + millis;
        do {
            View _ = clients.get(random.nextInt(KEYS)).readCopy(reader);
            other.pass(random.nextInt(1, 20));
        } while (other.world().wallMillis() < endMillis);
    }

    private void loseHome() {
        int lost = home;
        home = 1 - lost;
        regions.lose(lost);
        ScriptedCluster survivor = regions.cluster(home);
        Connection connection = connectTo(home);
        readSurvivor(connection, survivor);
        regions.unlink(lost);
        List<View> views = readSurvivor(connection, survivor);
        for (int index = 0; index < KEYS; index++) {
            clients.set(
                    index,
                    new SequentialClient(
                            survivor, connection, findings, clients.get(index).key(), views.get(index)));
        }
        writeAll(survivor);
        clients.forEach(SequentialClient::read);
        survivor.pass(TestedKey.LIFETIME_MILLIS_MAX);
        clients.forEach(SequentialClient::read);
    }

    /// Reads all keys in the surviving region, where each must be readable.
    private List<View> readSurvivor(Connection connection, ScriptedCluster survivor) {
        survivor.endStalls();
        survivor.pass(ScriptedCluster.DETECTION_MILLIS);
        converge(survivor);
        List<View> views = new ArrayList<>();
        for (SequentialClient client : clients) {
            View view = client.readCopy(connection);
            if (view == null) {
                findings.check("regions", client.key(), new Mismatch("unreadable", "a reply"));
            }
            views.add(view == null ? View.ABSENT : view);
        }
        return views;
    }
}
