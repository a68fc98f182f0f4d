package io.murmur.load.upgrade;

import static io.murmur.load.upgrade.UpgradeDrill.FIRST;

import io.murmur.load.drill.AdminClient;
import io.murmur.load.drill.Findings;
import io.murmur.load.drill.Region;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Pause;
import io.murmur.load.target.Ports;
import io.murmur.load.target.Site;
import io.murmur.server.http.status.LinkStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// Links an empty region that runs the release, and upgrades both regions under load, one after the other.
///
/// In each stage, clients write in both regions ([RegionWriter]). Afterwards the links must be up, `verify` must
/// succeed in both regions, both must purge the deleted keys, and both must return every acknowledged value.
final class SecondRegion {

    private static final String OLD_KEY = "passive:regions";

    private final Region east;
    private final Region west;
    private final Plan plan;
    private final Findings findings;

    private SecondRegion(Region east, Region west, Plan plan, Findings findings) {
        this.east = east;
        this.west = west;
        this.plan = plan;
        this.findings = findings;
    }

    /// Continues the whole drill.
    ///
    /// @param east the upgraded cluster, whose first nodes run
    /// @param released the start script of the new region
    static void linkToUpgraded(AdminClient east, Path released, Plan plan, Findings findings) throws IOException {
        for (int node : FIRST) {
            east.nodes().stop(node);
            east.nodes().configure(node, loginOf(east));
            east.nodes().start(node);
            east.awaitReady(node);
        }
        east.succeed(0, "databases", "--on");
        run(east, released, false, plan, findings);
    }

    /// Runs this part alone, so that both regions begin with the release.
    ///
    /// @param east the nodes of the release, which must not be started yet
    static void linkReleases(AdminClient east, Path released, Plan plan, Findings findings) throws IOException {
        form(east);
        run(east, released, true, plan, findings);
    }

    private static String loginOf(AdminClient region) {
        return "murmur.links.password = \"" + region.login().getLast() + "\"\n";
    }

    private static void form(AdminClient region) throws IOException {
        for (int node : FIRST) {
            region.nodes()
                    .configure(
                            node,
                            loginOf(region) + "murmur.ports.single = "
                                    + region.plainPorts().get(node) + "\n");
            region.nodes().list(node, FIRST);
            region.nodes().start(node);
        }
        for (int node : FIRST) {
            region.awaitReady(node);
        }
    }

    private static void run(AdminClient first, Path released, boolean upgradesFirst, Plan plan, Findings findings)
            throws IOException {
        first.await(
                "the first region takes a write",
                () -> first.ask(0, "SET", OLD_KEY, "old").equals("OK"));
        Path folder = first.nodes().dataDirectory(0).resolveSibling("west");
        try (MurmurFleet fleet = new MurmurFleet(
                Site.onLoopback(FIRST.size()), released, folder, MurmurFleet.SHORT_LIVED, plan.settings())) {
            var second = new AdminClient(
                    fleet, first.program(), Ports.free(FIRST.size()), first.login(), first.limitMillis());
            form(second);
            try (Region east = new Region("east", first, FIRST);
                    Region west = new Region("west", second, FIRST)) {
                SecondRegion regions = new SecondRegion(east, west, plan, findings);
                regions.link();
                if (upgradesFirst) {
                    regions.stage("east-upgrading", () -> regions.upgrade(east));
                }
                regions.stage("east-upgraded", () -> {});
                regions.stage("west-upgrading", () -> regions.upgrade(west));
            }
        }
    }

    private void link() throws IOException {
        link(west, east);
        link(east, west);
        awaitLinks();
        west.admin()
                .await("west has the old key", () -> west.ask("GET", OLD_KEY).equals("old"));
    }

    /// A cluster refuses the change until its nodes have agreed on their feature level.
    private static void link(Region from, Region to) throws IOException {
        AdminClient admin = from.admin();
        admin.await(
                from.name() + " accepts the link",
                () -> admin.command(0, "plan", "link", to.name(), to.url()).exit() == 0);
        admin.succeed(0, "plan", "commit");
    }

    private void awaitLinks() throws IOException {
        east.admin().await("the links are up", () -> east.hasLink(LinkStatus.UP) && west.hasLink(LinkStatus.UP));
    }

    private void upgrade(Region region) throws IOException {
        MurmurFleet fleet = region.admin().nodes();
        for (int node : region.nodes()) {
            int exit = fleet.stop(node);
            if (exit != 0) {
                findings.fault("node " + node + " of " + region.name() + " stopped with exit code " + exit);
            }
            fleet.install(node, region.admin().program());
            fleet.start(node);
            region.admin().awaitReady(node);
            awaitLinks();
        }
    }

    private void stage(String name, UpgradeDrill.Work work) throws IOException {
        RegionWriter inEast = new RegionWriter(east, name);
        RegionWriter inWest = new RegionWriter(west, name);
        try (inEast;
                inWest) {
            work.run();
            Pause.millis(plan.steadyMillis());
        }
        awaitLinks();
        for (Region region : List.of(east, west)) {
            findings.say(name + ": in " + region.name() + ", " + region.admin().awaitAgreement(0));
        }
        long millis = east.admin().await("both regions purge", () -> east.hasPurgedAll() && west.hasPurgedAll());
        findings.say(name + ": both regions had purged all deleted keys " + millis + " ms later");
        check(name, inEast, inWest);
        check(name, inWest, inEast);
    }

    private void check(String stage, RegionWriter writer, RegionWriter other) {
        findings.say(stage + ": " + writer.summary());
        findings.faults(writer.faults(east, other));
        findings.faults(writer.faults(west, other));
        if (writer.longestGapMillis() > plan.gapMillis()) {
            findings.fault(stage + ": no write was acknowledged for " + writer.longestGapMillis() + " ms");
        }
    }
}
