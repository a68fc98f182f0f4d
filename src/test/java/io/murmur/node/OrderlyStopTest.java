package io.murmur.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.murmur.config.settings.ShutdownSettings;
import org.junit.jupiter.api.Test;

final class OrderlyStopTest {

    @Test
    void membersCanAgreeDuringTheGracePeriodAndMostOfTheTimeForLeaving() {
        Config phases = OrderlyStop.withTimeouts(ConfigFactory.empty(), new ShutdownSettings(3_000, 500, 1_200, 9_000))
                .getConfig("pekko.coordinated-shutdown.phases");
        assertEquals(200, phases.getDuration("cluster-leave.timeout").toMillis());
        assertEquals(4_000, phases.getDuration("cluster-exiting.timeout").toMillis());
        assertEquals(9_000, phases.getDuration("murmur-drain.timeout").toMillis());
    }
}
