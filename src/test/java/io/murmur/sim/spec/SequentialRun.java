package io.murmur.sim.spec;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.machine.Safeguards;
import io.murmur.sim.ScriptedCluster;
import io.murmur.sim.World;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntSupplier;

/// Checks G11 with one client, whose commands often reach a replica that has missed the previous ones.
///
/// In each round, a node is stopped or cut off while the keys get commands. It then returns, mostly with anti-entropy
/// interrupted, and gets the next commands. Reads are rare, because they repair replicas.
final class SequentialRun {
    private static final int KEYS = 8;
    private static final int ROUNDS = 3;
    private static final long MOVING_MILLIS = 4_000;

    /// The time that the commands of all keys take together.
    private static final long WRITING_MILLIS = 60;

    private final SplittableRandom random;
    private final ScriptedCluster cluster;
    private final Connection connection;
    private final Findings findings;
    private final boolean hasSession;
    private final List<SequentialClient> clients = new ArrayList<>();

    /// The clients of all keys, including those that get no more commands.
    private final List<SequentialClient> everyClient = new ArrayList<>();

    private boolean mayLoseDisk;

    private SequentialRun(long seed, Safeguards safeguards) {
        var world = new World(seed);
        this.random = world.stream();
        var shape = new ScriptedCluster.Shape(
                random.nextInt(4) == 0,
                random.nextInt(3) == 0 ? ConflictRule.LAST_WRITER : ConflictRule.SIBLINGS,
                random.nextInt(3) == 0,
                random.nextInt(8) == 0,
                random.nextInt(5) == 0);
        this.hasSession = shape.isPassive() || random.nextInt(8) == 0;
        this.mayLoseDisk = !shape.isPassive() && random.nextInt(6) == 0;
        this.cluster = new ScriptedCluster(world, shape, safeguards);
        this.connection = new Connection(cluster, 1, hasSession);
        this.findings = new Findings("seed " + seed + ", " + shape + (hasSession ? ", session" : ""));
    }

    static Findings run(long seed, Safeguards safeguards) {
        return new SequentialRun(seed, safeguards).run();
    }

    private Findings run() {
        cluster.moveReplicas(MOVING_MILLIS);
        for (int round = 0; round < ROUNDS; round++) {
            // Further commands would often hide a wrong expiry time before it shows.
            clients.removeIf(client -> client.key().isRetired() || random.nextInt(3) != 0);
            while (clients.size() < KEYS) {
                // Only the families with several types reach every pair of missed and next command.
                Family family = random.nextInt(6) == 0 ? Family.TYPES : Family.draw(random);
                var key = new TestedKey("key" + everyClient.size(), family, random);
                clients.add(new SequentialClient(cluster, connection, findings, key, View.ABSENT));
                everyClient.add(clients.getLast());
            }
            writeAll(2, this::anyNode);
            clients.stream().filter(_ -> random.nextInt(3) != 0).forEach(client -> client.expire(anyNode()));
            cluster.startLateRows();
            playOutage();
        }
        cluster.endFaults();
        everyClient.forEach(SequentialClient::read);
        cluster.pass(TestedKey.LIFETIME_MILLIS_MAX);
        everyClient.forEach(SequentialClient::read);
        findings.addFactsOf(cluster);
        return findings;
    }

    private void playOutage() {
        int victim = random.nextInt(4) == 0
                ? anyNode()
                : cluster.firstReplicaOf(clients.get(random.nextInt(KEYS)).key().key());
        // Without this pause, only the victim may have the last writes of a session.
        cluster.pass(random.nextInt(4) == 0 ? 0 : WRITING_MILLIS);
        boolean losesDisk = mayLoseDisk && random.nextBoolean();
        mayLoseDisk &= !losesDisk;
        if (random.nextInt(8) == 0) {
            cluster.world().after(random.nextLong(WRITING_MILLIS * World.MILLI), () -> fail(victim, losesDisk));
            writeAll(1, this::anyNode);
            cluster.pass(WRITING_MILLIS);
        } else {
            fail(victim, losesDisk);
        }
        cluster.pass(ScriptedCluster.DETECTION_MILLIS);
        writeAll(1 + random.nextInt(2), () -> (victim + 1 + random.nextInt(cluster.size() - 1)) % cluster.size());
        cluster.pass(random.nextInt(3) == 0 ? random.nextLong(TestedKey.LIFETIME_MILLIS_MAX / 2) : 0);

        cluster.holdRepair(!losesDisk && random.nextInt(8) != 0);
        cluster.split(_ -> 0);
        cluster.start(victim);
        cluster.pass(ScriptedCluster.DETECTION_MILLIS / 2);
        writeAll(1 + random.nextInt(2), () -> random.nextInt(5) == 0 ? anyNode() : victim);
        clients.stream().filter(_ -> random.nextBoolean()).forEach(SequentialClient::read);
        // A session needs a replica that has all its writes.
        boolean staysOutdated = !hasSession && !losesDisk && random.nextBoolean();
        cluster.holdRepair(staysOutdated);
        cluster.pass(staysOutdated ? 0 : ScriptedCluster.DETECTION_MILLIS);
    }

    private void fail(int victim, boolean losesDisk) {
        if (losesDisk) {
            findings.count("lostDisks");
            cluster.loseDisk(victim);
        } else if (random.nextBoolean()) {
            cluster.stop(victim, random.nextBoolean());
        } else {
            cluster.split(node -> node == victim ? 1 : 0);
        }
    }

    private int anyNode() {
        return random.nextInt(cluster.size());
    }

    /// Sends each key at least one and at most `commandsMax` commands.
    private void writeAll(int commandsMax, IntSupplier nodes) {
        for (SequentialClient client : clients) {
            for (int left = 1 + random.nextInt(commandsMax); left > 0; left--) {
                client.write(nodes.getAsInt());
            }
        }
    }
}
