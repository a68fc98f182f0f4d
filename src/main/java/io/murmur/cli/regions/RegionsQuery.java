package io.murmur.cli.regions;

import io.murmur.cli.command.NodeAddressOptions;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.RegionFacts;
import io.murmur.server.http.status.StatusJson;
import io.murmur.tool.Address;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.NodeClient;
import io.murmur.tool.Parallel;
import io.murmur.tool.Pause;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Collects the [RegionFacts] of all members, in parallel.
///
/// A node samples commands only for some seconds after a request for its facts. So the first request starts the
/// sampling, further requests keep it running, and the reply to the last one is used.
final class RegionsQuery {

    private static final String PATH = "/regions/facts";
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(3);

    /// @param views the facts of the nodes that replied, beginning with the node that was asked first
    /// @param silent a message for each of the other nodes
    record Result(List<RegionFacts> views, List<String> silent) {}

    private sealed interface Reply {}

    private record Received(RegionFacts facts) implements Reply {}

    private record Failed(String message) implements Reply {}

    private final NodeAddressOptions nodeOptions;
    private final Duration sampleTime;

    RegionsQuery(NodeAddressOptions nodeOptions, Duration sampleTime) {
        this.nodeOptions = nodeOptions;
        this.sampleTime = sampleTime;
    }

    /// @throws CommandFailed if no node responds at the given addresses, or if it refuses the login
    Result run() throws CommandFailed, IOException, InterruptedException {
        List<RegionFacts> views = new ArrayList<>();
        List<String> silent = new ArrayList<>();
        try (NodeClient first = nodeOptions.connect()) {
            List<NodeStatus.Member> members = first.status().members().stream()
                    .sorted(Comparator.comparing(member -> !member.self()))
                    .toList();
            for (Reply reply : Parallel.map(members, member -> query(member, first))) {
                switch (reply) {
                    case Received(var facts) -> views.add(facts);
                    case Failed(var message) -> silent.add(message);
                }
            }
        }
        return new Result(views, silent);
    }

    private Reply query(NodeStatus.Member member, NodeClient first) throws InterruptedException {
        Address address = member.self() ? first.address() : Address.ofMember(member);
        if (address == null) {
            return new Failed(member.name() + " has no known HTTP address");
        }
        try (NodeClient client = nodeOptions.connect(address, first.timeout())) {
            // Another node may have taken over the address of a member that is down.
            return client.status().node().id().equals(member.id())
                    ? new Received(sample(client))
                    : new Failed(member.name() + " did not report: another node responds at " + address);
        } catch (CommandFailed failed) {
            return new Failed(member.name() + " did not report: " + reasonOf(failed));
        }
    }

    private RegionFacts sample(NodeClient client) throws CommandFailed, InterruptedException {
        RegionFacts facts = client.get(PATH, StatusJson::readRegionFacts);
        for (Duration left = sampleTime; left.isPositive(); left = left.minus(POLL_INTERVAL)) {
            Pause.millis(Math.min(left.toMillis(), POLL_INTERVAL.toMillis()));
            facts = client.get(PATH, StatusJson::readRegionFacts);
        }
        return facts;
    }

    /// Returns the message without the advice to name another address, which does not apply to a known member.
    private static String reasonOf(CommandFailed failed) {
        return String.valueOf(failed.getMessage()).replace("; " + Address.NOT_FOUND_ADVICE, "");
    }
}
