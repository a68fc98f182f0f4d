package io.murmur.cli.rebuild;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.linked.LinkFault;
import io.murmur.server.http.status.LinkStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests which faults of a link that is up keep `rebuild-region` waiting.
final class RegionWatchTest {

    private static List<String> reasonsFor(LinkFault.Cause cause, String text) {
        var faults = List.of(new LinkStatus.Fault("both", LinkFault.wordOf(cause), null, text));
        var link = new LinkStatus(
                "east", "url", "id", LinkStatus.UP, null, 0, 0, 0, 0, 0, 0, null, LinkStatus.DEGRADED, faults);
        return RegionWatch.reasonsOf(link).toList();
    }

    @Test
    void waitsWhileThisRegionLacksALinkToAThirdOne() {
        String text = "east is linked with north" + LinkFault.MISSING_HERE;

        assertEquals(List.of("a missing link: " + text), reasonsFor(LinkFault.Cause.MISSING_LINK, text));
    }

    @Test
    void doesNotWaitForFaultsThatARebuildCannotFix() {
        assertEquals(List.of(), reasonsFor(LinkFault.Cause.MISSING_LINK, "east is not linked with north"));
        assertEquals(List.of(), reasonsFor(LinkFault.Cause.NETWORK, "east/n3 does not answer"));
    }
}
