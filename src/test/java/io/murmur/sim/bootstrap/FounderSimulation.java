package io.murmur.sim.bootstrap;

import io.murmur.cluster.bootstrap.BootstrapCommand;
import io.murmur.cluster.bootstrap.BootstrapDecider;
import io.murmur.cluster.bootstrap.BootstrapEvent;
import io.murmur.cluster.bootstrap.BootstrapLimits;
import io.murmur.cluster.bootstrap.BootstrapState;
import io.murmur.cluster.bootstrap.CallBack;
import io.murmur.cluster.bootstrap.Founders;
import io.murmur.cluster.bootstrap.RequestSender;
import io.murmur.cluster.bootstrap.durable.BootstrapPhase;
import io.murmur.cluster.bootstrap.durable.BootstrapRecord;
import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.message.BootstrapMessage;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.plan.Orders;
import io.murmur.cluster.plan.Viewpoint;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.Safeguards;
import io.murmur.sim.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/// One run in which a single node loses its data directory, perhaps several times, and restarts. In most runs its
/// cluster has grown before. The other member is then down or cut off at random, also in one direction only.
///
/// The founder of a grown cluster must never form another one, and must in the end know that it has to be replaced.
/// A node that has stayed alone must form a new cluster.
final class FounderSimulation {

    private static final long SECOND = 1_000 * World.MILLI;
    private static final long FAULTS_NANOS = 60 * SECOND;
    private static final long QUIET_NANOS = 20 * SECOND;
    private static final ClusterTerms ALONE = new ClusterTerms(List.of("ant"), List.of(), 1, 4, "default:w=1");
    private static final NodeId FOUNDER = new NodeId(1);
    private static final Introduction MEMBER = new Introduction("bee", new NodeId(2), 1, 1);

    private final World world;
    private final SplittableRandom random;
    private final Safeguards safeguards;
    private final FormedCluster cluster;
    private final List<String> violations = new ArrayList<>();
    private BootstrapState state = BootstrapState.of(BootstrapRecord.blank("ant", FOUNDER));
    private BootstrapDecider decider;
    private boolean hearsMember;
    private boolean reachesMember;

    private FounderSimulation(long seed, Safeguards safeguards) {
        this.world = new World(seed);
        this.random = world.stream();
        this.safeguards = safeguards;
        FormedCluster first =
                FormedCluster.firstEpoch(new ClusterId(1, 1), ALONE, List.of(new FormedCluster.Member("ant", FOUNDER)));
        this.cluster = random.nextInt(4) == 0
                ? first
                : Orders.admit(
                        first,
                        new Viewpoint(_ -> true, _ -> false, Map.of("ant", "ant:1"), 0),
                        new Orders.Applicant(MEMBER.name(), MEMBER.node(), "bee:1", true, false));
        this.decider = newDecider();
    }

    /// Runs `seed`, and returns the violations.
    static List<String> run(long seed, Safeguards safeguards) {
        return new FounderSimulation(seed, safeguards).run();
    }

    private List<String> run() {
        restart(true);
        for (int i = random.nextInt(6); i > 0; i--) {
            world.after(random.nextLong(FAULTS_NANOS), () -> restart(random.nextBoolean()));
        }
        for (int i = random.nextInt(8); i > 0; i--) {
            world.after(random.nextLong(FAULTS_NANOS), () -> {
                hearsMember = random.nextBoolean();
                reachesMember = random.nextBoolean();
            });
        }
        tick();
        world.runUntil(FAULTS_NANOS);
        hearsMember = true;
        reachesMember = true;
        world.runUntil(FAULTS_NANOS + QUIET_NANOS);
        if (hasGrown()
                ? !(state.phase() instanceof BootstrapPhase.Barred)
                : !(state.phase() instanceof BootstrapPhase.Member)) {
            violations.add("the founder ends as " + state.phase());
        }
        return violations;
    }

    private boolean hasGrown() {
        return cluster.members().size() > 1;
    }

    private void restart(boolean losesDirectory) {
        state = BootstrapState.of(
                losesDirectory ? BootstrapRecord.blank("ant", new NodeId(random.nextLong())) : state.record());
        decider = newDecider();
        tell(new BootstrapCommand.Start(Founders.mustRemember(ALONE, "ant", FOUNDER, cluster)));
    }

    private BootstrapDecider newDecider() {
        Introduction self = new Introduction("ant", state.record().node(), 1, random.nextLong() | 1);
        return new BootstrapDecider(
                new RequestSender(self, "ant:1"),
                ALONE,
                new BootstrapLimits(200, 5_000, 5_000),
                random.split(),
                safeguards);
    }

    private void tick() {
        tell(new BootstrapCommand.Tick());
        if (hasGrown() && hearsMember) {
            deliver(new BootstrapCommand.Called(cluster.cluster(), "bee:1"));
        }
        world.after(SECOND / 4, this::tick);
    }

    private void deliver(BootstrapCommand command) {
        world.after(random.nextLong(SECOND / 2), () -> tell(command));
    }

    private void tell(BootstrapCommand command) {
        var decision = decider.decide(state, command, new Now(world.nanos(), 0));
        for (BootstrapEvent event : decision.events()) {
            state = decider.evolve(state, event);
            if (event instanceof BootstrapEvent.ClusterFormed && hasGrown()) {
                violations.add("the founder has formed a second cluster");
            }
        }
        for (var output : decision.afterDurable()) {
            if (output instanceof Output.Publish<BootstrapMessage.Answer>(CallBack(_, var request))
                    && reachesMember) {
                deliver(new BootstrapCommand.ReplyReceived(new BootstrapMessage.Answer(
                        request.to(), MEMBER, ALONE, new BootstrapPhase.Member(cluster), request.round())));
            }
        }
    }
}
