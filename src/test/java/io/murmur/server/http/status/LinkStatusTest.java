package io.murmur.server.http.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Tests how `murmur status` combines what the nodes say of one link.
final class LinkStatusTest {

    private static final LinkStatus.Fault NO_LOGIN = new LinkStatus.Fault("outgoing", "login", "n3", "no login");

    private static LinkStatus up(String condition, LinkStatus.Fault... faults) {
        return new LinkStatus(
                "west", "url", "id", LinkStatus.UP, null, 0, 0, 0, 0, 1, 1, null, condition, List.of(faults));
    }

    private static LinkStatus down(double seconds) {
        return new LinkStatus(
                "west",
                "url",
                "id",
                LinkStatus.DOWN,
                "no login",
                seconds,
                0,
                0,
                0,
                1,
                1,
                null,
                null,
                List.of(NO_LOGIN));
    }

    @Test
    void nodeWithoutLinkDegradesItAndGivesTheCause() {
        var noticed =
                up(LinkStatus.DEGRADED, new LinkStatus.Fault("outgoing", "network", "n3", "n3 does not reach west"));

        LinkStatus link = LinkStatus.combine(Map.of("n1", noticed, "n2", noticed, "n3", down(9)));

        assertEquals(LinkStatus.UP, link.state());
        assertEquals(LinkStatus.DEGRADED, link.condition());
        assertEquals(3, link.sentBytes());
        assertEquals(1, link.warnings().size());
        assertTrue(link.warnings().getFirst().startsWith("the link west is degraded: on n3, no login"));
    }

    @Test
    void linkIsDownIfItIsDownOnAllNodes() {
        LinkStatus link = LinkStatus.combine(Map.of("n1", down(3), "n2", down(9)));

        assertEquals(LinkStatus.DOWN, link.state());
        assertEquals(9, link.downSeconds());
        assertNull(link.condition());
    }

    @Test
    void linkCatchesUpUntilAllNodesHave() {
        assertEquals(
                LinkStatus.CATCHING_UP,
                LinkStatus.combine(Map.of("n1", up(LinkStatus.OK), "n2", up(LinkStatus.CATCHING_UP)))
                        .condition());
    }

    @Test
    void readsTheStatusOfAnOlderNode() throws Exception {
        LinkStatus older =
                JsonFormat.builder().build().readValue("{\"name\":\"west\",\"state\":\"up\"}", LinkStatus.class);

        assertEquals(
                List.of(),
                LinkStatus.combine(Map.of("n1", older, "n2", up(LinkStatus.OK))).warnings());
    }
}
