package io.murmur.membership.epochs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.config.settings.ClusterSettings;
import io.murmur.config.settings.NodeAddress;
import io.murmur.machine.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Tests whom a node asks for admission, and which rejection it shows.
final class JoinRequestsTest {

    private static final NodeAddress OWN = address("n4=own:1");

    private final JoinRequests requests = new JoinRequests(
            OWN,
            new ClusterSettings(
                    new ClusterTerms(List.of("n1"), List.of(), 1, 4, "w=1"),
                    List.of(address("n1=seed:1"), OWN),
                    "token",
                    false));

    private static NodeAddress address(String text) {
        return Objects.requireNonNull(NodeAddress.parse(text));
    }

    @Test
    void asksEveryKnownMemberButGivesCallersNoToken() {
        requests.setFormerMembers(List.of(address("n2=former:1"), OWN));
        List.of("seed:1", "caller:1", "other:1").forEach(requests::addCaller);
        assertEquals(
                Map.of("seed:1", "token", "former:1", "token", "caller:1", "", "other:1", ""),
                requests.byAddress().entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, request -> request.getValue().token())));
    }

    @Test
    void showsTheRejectionOfOneMemberUntilThatMemberFallsSilent() {
        requests.recordRejection(new NodeId(1), "first", 0);
        requests.recordRejection(new NodeId(2), "second", seconds(3));
        assertEquals("first", requests.rejection(seconds(4)));
        assertEquals("second", requests.rejection(seconds(6)));
        assertEquals("", requests.rejection(seconds(9)));
    }

    private static long seconds(long seconds) {
        return Duration.ofSeconds(seconds).toNanos();
    }
}
