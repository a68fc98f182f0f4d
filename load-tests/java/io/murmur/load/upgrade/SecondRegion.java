package io.murmur.load.upgrade;

import io.murmur.load.drill.AdminClient;
import io.murmur.load.drill.Findings;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Ports;
import io.murmur.load.target.Site;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// Links an empty cluster of one node to the upgraded cluster, and checks that data crosses in both directions.
final class SecondRegion {

    private static final String KEY = "passive:regions";

    private SecondRegion() {}

    /// @param east the upgraded cluster, whose first nodes run
    static void link(AdminClient east, Plan plan, Findings findings) throws IOException {
        String login = "murmur.links.password = \"" + east.login().getLast() + "\"\n";
        for (int node : UpgradeDrill.FIRST) {
            east.nodes().stop(node);
            east.nodes().configure(node, login);
            east.nodes().start(node);
            east.awaitReady(node);
        }
        east.succeed(0, "databases", "--on");
        east.askPlainly(0, new String[] {"INCRBY", KEY, "5"});

        List<Integer> ports = Ports.free(1);
        Path folder = east.nodes().dataDirectory(0).resolveSibling("west");
        try (MurmurFleet fleet = new MurmurFleet(
                Site.onLoopback(1),
                east.program(),
                folder,
                MurmurFleet.SHORT_LIVED,
                plan.settings() + login + "murmur.cluster.replicas = 1\nmurmur.ports.single = " + ports.getFirst()
                        + "\n")) {
            AdminClient west = new AdminClient(fleet, east.program(), ports, east.login(), east.limitMillis());
            fleet.start(0);
            west.awaitReady(0);
            link(west, "east", east);
            link(east, "west", west);
            awaitValue(west, "5");
            west.askPlainly(0, new String[] {"INCRBY", KEY, "2"});
            awaitValue(east, "7");
            findings.say("with a second region: " + west.awaitAgreement(0));
        }
    }

    private static void link(AdminClient from, String name, AdminClient to) throws IOException {
        from.succeed(
                0, "plan", "link", name, "redis://127.0.0.1:" + to.plainPorts().getFirst());
        from.succeed(0, "plan", "commit");
    }

    private static void awaitValue(AdminClient region, String value) throws IOException {
        region.await(
                "the counter of both regions is " + value,
                () -> region.askPlainly(0, new String[] {"GET", KEY}).equals(value));
    }
}
