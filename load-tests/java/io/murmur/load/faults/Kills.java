package io.murmur.load.faults;

import io.murmur.load.drill.AdminClient;
import io.murmur.load.history.Event;
import io.murmur.load.history.Service;
import io.murmur.load.scene.NodeFault;
import io.murmur.load.target.Pause;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The scenario that tests durability: the same keys pass through all kills, and nothing waits for a repair.
@Command(
        name = "kills",
        header = "Kills each node and all nodes of an active namespace (3 minutes).",
        description = """

            Clients of each node set, delete and read one hot key and many others. Each node is killed and restarted,
            and then all at once. Finally, one node stays down for longer and returns without load. All keys are then
            read from each pair of nodes alone, and twice through all three.

            No read may show a lost write, or a deleted or overwritten value. All nodes must agree in the last pass.
            """)
final class Kills implements Scenario {

    @Mixin
    private Timing timing = new Timing(3, 6, 60);

    @Mixin
    private LoadOptions load = new LoadOptions(2_000, 100, 4, 1_000);

    @Option(names = "--away", description = "Seconds that the last killed node stays down.")
    private double away = 60;

    @Option(names = "--gap", description = "Seconds that a node may acknowledge no write while a majority is up.")
    private double gap = 2;

    @Override
    public Timing timing() {
        return timing;
    }

    @Override
    public List<NodeFault> faults() {
        return List.of(NodeFault.KILLED, NodeFault.ALL_KILLED);
    }

    @Override
    public void validate() {
        load.validate();
        Scenario.require(away > 0 && gap > 0, "--away and --gap must be positive");
    }

    @Override
    public void run(Runner runner, AdminClient admin, Path data) throws IOException {
        run(runner);
    }

    /// Runs the scenario, and returns the history that it has checked.
    List<Event> run(Runner runner) throws IOException {
        runner.startAll(List.of("probe"));
        Registers keys = new Registers(runner, load.withPrefix("kill:"));
        for (int node : runner.all()) {
            keys.checkService(runner.inject(NodeFault.KILLED, node, keys).untilServed(), gap);
        }
        runner.inject(NodeFault.ALL_KILLED, 0, keys);

        int last = runner.all().getLast();
        List<Service> absences = new ArrayList<>();
        Runner.during(runner.fleet(), List.of(keys), () -> {
            runner.steady();
            long killedNanos = System.nanoTime();
            runner.fleet().kill(last);
            Pause.millis(Timing.millis(away));
            absences.add(new Service("node " + last + " away", List.of(last), killedNanos, System.nanoTime()));
        });
        keys.checkService(absences.getFirst(), gap);
        runner.start(List.of(last));

        // In the first pair, the node that was away must get its missed writes from the only other node.
        for (int node : runner.all()) {
            runner.fleet().kill(node);
            keys.read(runner.all().stream().filter(other -> other != node).toList());
            runner.start(List.of(node));
        }
        keys.check(runner.all());
        return keys.history();
    }
}
