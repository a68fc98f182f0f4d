package io.murmur.consensus.steward;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.plan.PlannedCluster;
import io.murmur.cluster.selfrepair.AbsenceReport;
import io.murmur.cluster.selfrepair.Inquiry;
import io.murmur.cluster.selfrepair.NodeHealth;
import io.murmur.cluster.selfrepair.SelfRepairSettings;
import io.murmur.consensus.register.Acceptor;
import io.murmur.consensus.register.Ballot;
import io.murmur.consensus.register.RegisterMessage;
import io.murmur.leaderless.version.Foreign;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import io.murmur.testing.Seeds;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// The binary form of messages about epochs and of promises, which must never change.
final class EpochFormatTest {

    private static final Ballot LATER = new Ballot(3, new NodeId(0xA1), 0xA3);
    private static final Ballot EARLIER = new Ballot(2, new NodeId(0xB1), 0xB3);
    private static final String LATER_HEX = "03" + "00000000000000a1" + "00000000000000a3";
    private static final String EARLIER_HEX = "02" + "00000000000000b1" + "00000000000000b3";
    private static final RegisterMessage.Accept ACCEPT = new RegisterMessage.Accept(EARLIER, Value.of("v"));
    private static final Promise PROMISE = new Promise(0xA2, 300, new Acceptor(LATER, ACCEPT));

    private static Map<String, EpochMessage> golden() {
        FormedCluster formed = PlannedCluster.history().getLast();
        Map<String, EpochMessage> golden = new LinkedHashMap<>();
        golden.put(
                "01" + "07" + "00" + LATER_HEX + "01",
                new EpochMessage.Ask(7, false, new RegisterMessage.Prepare(LATER)));
        golden.put("01" + "07" + "01" + EARLIER_HEX + "02" + "0176", new EpochMessage.Ask(7, true, ACCEPT));
        golden.put(
                "02" + "07" + LATER_HEX + "03" + EARLIER_HEX + "0176",
                new EpochMessage.Said(7, new RegisterMessage.Promised(LATER, ACCEPT)));
        golden.put("02" + "07" + LATER_HEX + "04", new EpochMessage.Said(7, new RegisterMessage.Accepted(LATER)));
        golden.put(
                "02" + "07" + EARLIER_HEX + "05" + LATER_HEX,
                new EpochMessage.Said(7, new RegisterMessage.Refused(EARLIER, LATER)));
        golden.put(
                "03" + HexFormat.of().formatHex(Foreign.bytesOf(out -> out.bytes(formed.encode()))),
                new EpochMessage.Decided(formed));
        golden.put("04" + "07" + "03683a31" + "ac02", new EpochMessage.Known(7, "h:1", 300));
        golden.put("05" + "0161" + "03683a31" + "0174" + "01", new EpochMessage.Join("a", "h:1", "t", true));
        golden.put("06" + "026e6f", new EpochMessage.Rejected("no"));
        golden.put("07", new EpochMessage.NamesOnlyItself());
        Inquiry inquiry = new Inquiry(new NodeId(0xA1), 0xA3, 5);
        String inquiryHex = "00000000000000a1" + "00000000000000a3" + "0000000000000005";
        golden.put("08" + inquiryHex, new EpochMessage.Inquire(inquiry));
        golden.put(
                "09" + inquiryHex + "07" + "01" + "0000000000000009" + "0000000000000008" + "00" + "ac02" + "01"
                        + "00000000000000b1" + "06" + "01" + "04" + "03" + "00" + "01" + "0161",
                new EpochMessage.Report(new AbsenceReport(
                        inquiry,
                        7,
                        new SelfRepairSettings(true, 9, 8),
                        false,
                        300,
                        new AbsenceReport.EmptyNode(new NodeId(0xB1), 6),
                        new NodeHealth(true, 4, 3, false, List.of("a")))));
        return golden;
    }

    @Test
    void keepsTheBinaryFormatOfMessages() {
        golden().forEach((hex, message) -> {
            assertEquals(hex, HexFormat.of().formatHex(EpochFormat.encode(message)));
            Foreign.assertRoundTrip(
                    message,
                    out -> out.raw(EpochFormat.encode(message)),
                    in -> EpochFormat.decode(in.raw(in.remaining())),
                    hex);
        });
    }

    @Test
    void keepsTheBinaryFormatOfPromises() {
        String golden = "01" + "00000000000000a2" + "ac02" + LATER_HEX + EARLIER_HEX + "02" + "0176";
        assertEquals(golden, HexFormat.of().formatHex(EpochFormat.encode(PROMISE)));
        assertEquals(PROMISE, EpochFormat.decodePromise(HexFormat.of().parseHex(golden)));
        assertEquals(Promise.none(5), EpochFormat.decodePromise(EpochFormat.encode(Promise.none(5))));
    }

    @Test
    void refusesReplyAsRequestAndTextsUnsafeForLog() {
        for (byte[] bytes : List.of(
                HexFormat.of().parseHex("01" + "07" + "00" + LATER_HEX + "04"),
                EpochFormat.encode(new EpochMessage.Rejected("two\nlines")),
                EpochFormat.encode(new EpochMessage.Known(7, "h".repeat(1_001), 0)))) {
            assertThrows(MalformedBytes.class, () -> EpochFormat.decode(bytes));
        }
    }

    @Test
    void refusesChangedMessagesOrReadsValidOnes() {
        List<byte[]> samples =
                golden().values().stream().map(EpochFormat::encode).toList();
        for (long seed : Seeds.of(2_000, 10_000).stream().toArray()) {
            EpochMessage message;
            try {
                message = EpochFormat.decode(
                        Foreign.changed(samples.get(Math.floorMod(seed, samples.size())), new Random(seed)));
            } catch (MalformedBytes refused) {
                continue;
            }
            assertEquals(message, EpochFormat.decode(EpochFormat.encode(message)), "seed " + seed);
        }
    }

    @Test
    void refusesChangedPromisesUnlessCanonical() {
        for (long seed : Seeds.of(1_000, 5_000).stream().toArray()) {
            Foreign.assertRefusedOrCanonical(
                    EpochFormat.encode(PROMISE),
                    new Random(seed),
                    in -> EpochFormat.decodePromise(in.raw(in.remaining())),
                    EpochFormat::encode);
        }
    }
}
