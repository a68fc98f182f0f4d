package io.murmur.sim.access;

import io.murmur.access.exchange.UserExchange;
import io.murmur.access.exchange.UserInput;
import io.murmur.access.exchange.UserMessage;
import io.murmur.access.exchange.UserNotice;
import io.murmur.access.rules.UserRecord;
import io.murmur.access.rules.UserTable;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Safeguards;
import io.murmur.sim.World;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/// One run of the simulation of user replication. Users are set and deleted on random nodes, while messages are lost,
/// duplicated and delayed, and network partitions come and go. Afterwards, every node must have the newest change of
/// each user.
final class UserSimulation {

    private static final long ROUND_NANOS = 1_000 * World.MILLI;
    private static final long FAULTS_NANOS = 60 * ROUND_NANOS;
    private static final long LATE_NANOS = 20 * ROUND_NANOS;
    private static final long DELAY_NANOS = 40 * World.MILLI;
    /// The time for late messages to arrive, and then for every node to be queried by another node.
    private static final long SETTLE_NANOS = 80 * ROUND_NANOS;
    private static final int CHANGES = 40;
    private static final int NAMES = 5;
    private static final int CLOCK_ERROR_MILLIS = 5_000;

    private final World world;
    private final SplittableRandom random;
    private final List<Node> nodes;
    private final int[] sides;
    private final List<String> violations = new ArrayList<>();
    /// The newest change of each user, on whichever node it was made.
    private UserTable newest = UserTable.EMPTY;

    private boolean hasFaults = true;

    private UserSimulation(long seed, Safeguards safeguards) {
        this.world = new World(seed);
        this.random = world.stream();
        int count = 2 + random.nextInt(5);
        this.sides = new int[count];
        this.nodes = IntStream.range(0, count)
                .mapToObj(place -> new Node(place, count, safeguards))
                .toList();
    }

    /// Runs `seed` and returns the violations.
    static List<String> run(long seed, Safeguards safeguards) {
        return new UserSimulation(seed, safeguards).run();
    }

    private List<String> run() {
        nodes.forEach(node -> world.after(random.nextLong(ROUND_NANOS), node::tick));
        for (int i = 0; i < CHANGES; i++) {
            world.after(random.nextLong(FAULTS_NANOS), nodes.get(random.nextInt(nodes.size()))::change);
        }
        for (int i = 0; i < 4; i++) {
            world.after(random.nextLong(FAULTS_NANOS), () -> partition(2));
        }
        world.runUntil(FAULTS_NANOS);
        hasFaults = false;
        partition(1);
        world.runUntil(FAULTS_NANOS + SETTLE_NANOS);
        nodes.stream()
                .filter(node -> !node.users.equals(newest))
                .forEach(node -> violations.add(
                        node.id + " has " + node.users.records() + ", not the newest changes " + newest.records()));
        return violations;
    }

    private void partition(int count) {
        for (int place = 0; place < sides.length; place++) {
            sides[place] = random.nextInt(count);
        }
    }

    private void send(int from, int to, UserMessage message) {
        if (sides[from] != sides[to] || (hasFaults && random.nextInt(4) == 0)) {
            return;
        }
        int copies = hasFaults && random.nextInt(8) == 0 ? 2 : 1;
        for (int copy = 0; copy < copies; copy++) {
            long late = hasFaults && random.nextInt(8) == 0 ? random.nextLong(LATE_NANOS) : 0;
            world.after(
                    late + random.nextLong(DELAY_NANOS),
                    () -> nodes.get(to).step(new UserInput.Received(new NodeId(from), message, nodes.get(to).users)));
        }
    }

    private final class Node implements Outputs<Void> {

        private final int place;
        private final NodeId id;
        private final UserExchange exchange;
        private final long clockErrorMillis = random.nextLong(CLOCK_ERROR_MILLIS);
        private UserTable users = UserTable.EMPTY;

        private Node(int place, int count, Safeguards safeguards) {
            this.place = place;
            this.id = new NodeId(place);
            List<NodeId> others = IntStream.range(0, count)
                    .filter(other -> other != place)
                    .mapToObj(NodeId::new)
                    .toList();
            this.exchange = new UserExchange(() -> others, world.stream(), safeguards);
        }

        private void step(UserInput input) {
            exchange.on(input, new Now(world.nanos(), world.wallMillis()), this);
        }

        private void tick() {
            step(new UserInput.Ticked(users));
            world.after(ROUND_NANOS, this::tick);
        }

        private void change() {
            String name = "user" + random.nextInt(NAMES);
            String text = random.nextInt(3) == 0 ? null : "on ~" + random.nextInt(1_000);
            UserTable change =
                    UserTable.EMPTY.withChange(name, new UserRecord(text, world.wallMillis() + clockErrorMillis, id));
            newest = newest.merge(change);
            users = users.merge(change);
            step(new UserInput.Changed(users));
        }

        @Override
        public void send(NodeId to, Message message, int waitsMillis) {
            UserSimulation.this.send(place, (int) to.bits(), (UserMessage) message);
        }

        @Override
        public void publish(Message event) {
            if (event instanceof UserNotice.Learnt(var learnt)) {
                if (!learnt.merge(users).equals(learnt)) {
                    violations.add(id + " went back from " + users.records() + " to " + learnt.records());
                }
                users = learnt;
            }
        }
    }
}
