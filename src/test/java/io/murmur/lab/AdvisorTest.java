package io.murmur.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import com.typesafe.config.ConfigFactory;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.config.settings.NodeSettings;
import io.murmur.lab.probe.History;
import io.murmur.lab.probe.Protocol;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests which protocol the advisor recommends for given measurements.
final class AdvisorTest {

    private static final Network NETWORK = Network.uniform(1);

    /// @param millis the mean latency of each protocol, in the order of [Protocol], separated by spaces
    private static Advisor advisorOf(String millis, @Nullable Protocol failing) {
        List<LabResult.OfProtocol> measured = new ArrayList<>();
        List<LabResult.UnderFault> underFault = new ArrayList<>();
        for (Protocol protocol : Protocol.values()) {
            double mean = Double.parseDouble(millis.split(" ", -1)[measured.size()]);
            measured.add(new LabResult.OfProtocol(
                    protocol, "Ohio", List.of(), mean, 0, List.of(), List.of(), List.of(), List.of()));
            LabResult.Check check = new LabResult.Check(1, History.Linearizable.YES, 0, 0, 0, protocol != failing, "");
            LabResult.Locked locked = new LabResult.Locked(1, protocol == Protocol.TWO_PHASE);
            underFault.add(new LabResult.UnderFault(protocol, List.of(), 1, null, List.of(), 1.0, locked, check));
        }
        return new Advisor(
                NETWORK, measured, List.of(new LabResult.Fault(LabResult.Fault.KILL, "Ohio", 1, 1, 2, 3, underFault)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        CACHE        | 30 2 90 60 100 130 | PASSIVE
        DURABILITY   | 30 2 90 60 100 130 | ACTIVE
        CONDITIONS   | 30 2 90 60 100 130 | PAXOS
        TRANSACTIONS | 30 2 90 60 100 130 | RAFT
        DURABILITY   | 30 2 33 60 100 130 | RAFT
        CACHE        | 2 1 2 2 3 3        | RAFT
        TRANSACTIONS | 30 2 90 60 40 60   | THREE_PHASE
        """)
    void choosesFastestSuitableProtocolUnlessItBlocksOrAStrongerOneTies(Need need, String millis, Protocol expected) {
        assertEquals(expected, advisorOf(millis, null).recommend(need).protocol());
    }

    @Test
    void explainsWhyAFasterProtocolWasNotChosen() {
        assertEquals(
                List.of(
                        "You need transactions on several keys. The mean latency of your mix is 40 ms with two-phase,"
                                + " 60 ms with three-phase, 90 ms with raft.",
                        "two-phase is faster, but it blocked keys until the killed node returned."),
                advisorOf("30 2 90 60 40 60", null)
                        .recommend(Need.TRANSACTIONS)
                        .reasons()
                        .subList(0, 2));
    }

    @Test
    void neverChoosesAProtocolThatFailedItsChecks() {
        assertEquals(
                Protocol.PAXOS,
                advisorOf("30 2 90 60 100 130", Protocol.ACTIVE)
                        .recommend(Need.DURABILITY)
                        .protocol());
        assertNull(new Advisor(NETWORK, List.of(), List.of())
                .recommend(Need.DURABILITY)
                .hocon());
    }

    @ParameterizedTest
    @EnumSource
    void recommendsValidSettings(Protocol protocol) throws Exception {
        NodeSettings settings = NodeSettings.read(ConfigFactory.parseString("""
            murmur.node { name = a, data = data }
            murmur.cluster.nodes = ["a=10.0.0.1:7355", "b=10.0.0.2:7355", "c=10.0.0.3:7355"]
            murmur.namespaces.default.protocol = passive
            """ + protocol.hocon("app")));
        Namespace app = settings.namespaces().of(Key.of("app:key"));
        assertEquals(
                protocol.displayName(),
                protocol.isCommitProtocol()
                        ? app.commit().settingName()
                        : app.protocol().settingName());
        assertEquals(protocol == Protocol.PASSIVE ? 1 : 2, app.writeQuorum());
    }

    @Test
    void recommendsTheBestLocationWithAValidSetting() throws Exception {
        PlacementAdvice advice = new Advisor(Network.requireProfile("usa"), List.of(), List.of())
                .recommend(Need.DURABILITY)
                .placement();
        assertEquals(List.of("Ohio"), advice.best());
        assertEquals(
                "The round trips predict a mean of 24 ms with the leader in Ohio, 32 ms with the leader in Virginia,"
                        + " 57 ms with the leader in Oregon.",
                advice.reasons().get(1));
        assertEquals("bin/murmur plan namespace app leaders=Ohio,Virginia\nbin/murmur plan commit", advice.plan());
        String setting = advice.reasons().getLast().replaceFirst(".*: ", "");
        NodeSettings settings = NodeSettings.read(ConfigFactory.parseString("""
            murmur.node { name = a, data = data }
            murmur.cluster.nodes = ["a=10.0.0.1:7355", "b=10.0.0.2:7355", "c=10.0.0.3:7355"]
            murmur.namespaces.app { protocol = raft, %s }
            """.formatted(setting)));
        assertEquals(
                List.of("Ohio", "Virginia"),
                settings.namespaces().of(Key.of("app:key")).leaders());
    }

    @Test
    void leavesLeadersSpreadOverEqualLinks() {
        assertEquals(
                List.of("All locations are about equally fast, so leave the leaders spread over them."),
                PlacementAdvice.forNetwork(NETWORK).reasons());
    }
}
