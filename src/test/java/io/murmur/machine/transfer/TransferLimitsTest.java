package io.murmur.machine.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.machine.transfer.TransferLimits.Credit;
import io.murmur.machine.transfer.TransferLimits.MemoryLimits;
import io.murmur.machine.transfer.TransferLimits.Timeouts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/// Tests that contradictory limits are rejected with an explanatory message.
class TransferLimitsTest {

    private static void assertRefused(String sentence, Executable limits) {
        assertEquals(
                sentence, assertThrows(IllegalArgumentException.class, limits).getMessage());
    }

    @Test
    void errorNamesSettingAndAllowedRange() {
        assertRefused("murmur.transfer.credit.window-pieces is 65; it must be from 1 to 64", () -> new Credit(65, 1));
        assertRefused(
                "murmur.transfer.(outgoing or incoming).bytes-max is 9; it must be from 10 to 1099511627776",
                () -> new MemoryLimits(9, 10, 1, 1));
    }

    @Test
    void requiresLargestMessageToFitPerPeerLimits() {
        assertRefused(
                "murmur.transfer.incoming.bytes-per-peer-max is 19999; it must be from 20000 to 1099511627776",
                () -> Limits.SMALL.incoming(new MemoryLimits(60_000, 19_999, 4, 4)));
        assertRefused(
                "murmur.transfer.outgoing.bytes-per-peer-max is 19999; it must be from 20000 to 1099511627776",
                () -> Limits.SMALL.outgoing(new MemoryLimits(60_000, 19_999, 4, 4)));
    }

    @Test
    void requiresWaitingLimitToCoverAllOffersOfSender() {
        assertRefused(
                "murmur.transfer.waiting-per-peer-max is 9; it must be from 10 to 1048576",
                () -> Limits.SMALL.remembering(9, 50));
    }

    @Test
    void requiresSilenceTimeoutToOutlastSenderRetries() {
        assertRefused(
                "murmur.transfer.patience.silence-timeout is 1599; it must be from 1600 to 3600000",
                () -> new Timeouts(100, 3, 20_000, 1_599));
    }
}
