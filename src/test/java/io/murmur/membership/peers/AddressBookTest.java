package io.murmur.membership.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Planning;
import io.murmur.cluster.plan.Orders;
import io.murmur.cluster.plan.Viewpoint;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.config.settings.ClusterSettings;
import io.murmur.config.settings.NodeAddress;
import io.murmur.machine.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Tests which addresses n1 contacts. A production cluster has grown from n1 to three nodes, and each test starts a
/// data directory of n1 with a different configuration.
final class AddressBookTest {

    private static final NodeId N2 = new NodeId(2);
    private static final Map<String, String> PRODUCTION = Map.of("n1", "prod1:1", "n2", "prod2:1", "n3", "prod3:1");
    private static final FormedCluster GROWN = grown();

    private static FormedCluster grown() {
        var terms = new ClusterTerms(List.of("n1"), List.of(), 1, 4, "w=1");
        var view = new Viewpoint(_ -> true, _ -> false, Map.of("n1", "prod1:1"), 0);
        FormedCluster formed = FormedCluster.firstEpoch(
                new ClusterId(1, 1), terms, List.of(new FormedCluster.Member("n1", new NodeId(1))));
        for (int node = 2; node <= 3; node++) {
            formed = Orders.admit(
                    formed,
                    view,
                    new Orders.Applicant("n" + node, new NodeId(node), "prod" + node + ":1", true, false));
        }
        return formed;
    }

    /// Returns the address book of n1, which is the first of `nodes`.
    private static AddressBook started(FormedCluster formed, String... nodes) {
        AddressBook book = configured(nodes);
        book.applyEpoch(formed);
        return book;
    }

    private static AddressBook configured(String... nodes) {
        List<NodeAddress> addresses = Stream.of(nodes)
                .map(text -> Objects.requireNonNull(NodeAddress.parse(text)))
                .toList();
        var terms = new ClusterTerms(addresses.stream().map(NodeAddress::name).toList(), List.of(), 1, 4, "w=1");
        return new AddressBook(
                new ClusterSettings(terms, addresses),
                addresses.getFirst(),
                new PeerAddresses(addresses, Network.SYSTEM, _ -> {}),
                null);
    }

    @Test
    void nodeAtOriginalAddressFindsAllMembersRegardlessOfConfiguration() {
        assertEquals(PRODUCTION, started(GROWN, "n1=prod1:1").current().targets());
        assertEquals(
                PRODUCTION, started(GROWN, "n1=prod1:1", "n2=stale:1").current().targets());
    }

    @Test
    void copyAtAnotherAddressUsesOnlyConfiguredAddresses() {
        AddressBook book = started(GROWN, "n1=trial1:1", "n2=trial2:1");
        assertEquals(Map.of("n1", "trial1:1", "n2", "trial2:1"), book.current().targets());
        book.applyEpoch(Orders.renewStewards(GROWN, new Viewpoint(_ -> true, _ -> false, Map.of(), 0)));
        assertEquals(Map.of("n1", "trial1:1", "n2", "trial2:1"), book.current().targets());
    }

    @Test
    void movedNodeRepliesToMembersThatContactIt() {
        AddressBook book = started(GROWN, "n1=new1:1");
        book.recordReportedAddress(N2, "prod2:1", 0);
        assertEquals(Map.of("n1", "new1:1", "n2", "prod2:1"), book.current().targets());
    }

    @Test
    void restartAfterRecoveryDoesNotContactOriginalCluster() {
        AddressBook book = started(GROWN, "n1=trial1:1", "n2=trial2:1");
        assertTrue(book.isRelocated());
        AddressBook later = started(book.withAddressesInUse(GROWN), "n1=trial1:1");
        assertFalse(later.isRelocated());
        assertEquals(Map.of("n1", "trial1:1", "n2", "trial2:1"), later.current().targets());
    }

    @Test
    void switchesToConfiguredAddressOnceAgreedAddressIsSilent() {
        AddressBook book = started(GROWN, "n1=prod1:1", "n2=new2:1");
        book.recordReportedAddress(N2, "prod2:1", 0);
        book.recordReportedAddress(N2, "new2:1", 1);
        assertEquals(PRODUCTION, book.current().targets());
        book.recordReportedAddress(N2, "new2:1", TimeUnit.SECONDS.toNanos(3));
        assertEquals("new2:1", book.current().targets().get("n2"));
    }

    @Test
    void doesNotSwitchToUnconfiguredAddress() {
        AddressBook book = started(GROWN, "n1=prod1:1");
        book.recordReportedAddress(N2, "trial2:1", 0);
        assertEquals(PRODUCTION, book.current().targets());
    }

    @Test
    void lostNodeAsksItsFormerMembersUnlessItIsACopy() {
        var view = new Viewpoint(node -> !node.equals(N2), _ -> false, Map.of(), 0);
        FormedCluster withoutN2 = Orders.commit(
                Orders.draft(GROWN, view, List.of(new Planning.Change(Planning.Kind.LOSE, "n2", ""))), view);
        assertEquals(
                List.of("prod1:1", "prod2:1", "prod3:1"),
                configured("n2=prod2:1").trustFormerMembers(withoutN2).stream()
                        .map(NodeAddress::target)
                        .toList());
        assertEquals(List.of(), configured("n2=trial2:1").trustFormerMembers(withoutN2));
    }
}
