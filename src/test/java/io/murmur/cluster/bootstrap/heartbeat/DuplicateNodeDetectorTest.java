package io.murmur.cluster.bootstrap.heartbeat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.murmur.cluster.bootstrap.heartbeat.DuplicateNodeDetector.Action;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// One process of a node runs at the address "home". A copy of its data directory is started at another
/// address.
class DuplicateNodeDetectorTest {

    private static final NodeId NODE = new NodeId(0xA);
    private static final DataDirectoryStarts PAST =
            DataDirectoryStarts.NONE.append(new DataDirectoryStarts.Start(1, 0));

    private record Life(DuplicateNodeDetector detector, DataDirectoryStarts starts) {
        static Life at(String address, long boot, long startedMillis, DataDirectoryStarts before) {
            return new Life(
                    new DuplicateNodeDetector(new ObservedAddress(
                            NODE, boot, address, startedMillis, DataDirectoryStarts.NONE, Contact.NO_BOOT)),
                    before.append(new DataDirectoryStarts.Start(boot, 5)));
        }
    }

    /// Another node observes `newcomer`. All messages that follow from this are delivered.
    ///
    /// @return the processes that stop
    private static List<String> stopped(Life home, Life newcomer) {
        List<String> stopped = new ArrayList<>();
        Action step = new DuplicateNodeDetector(home.detector().self())
                .onOtherNodeAnnounced(newcomer.detector().self(), "home");
        while (step instanceof Action.Forward || step instanceof Action.Reply) {
            String to = step instanceof Action.Forward(var address, _) ? address : ((Action.Reply) step).address();
            ObservedAddress observed = step instanceof Action.Forward(_, var sighting)
                    ? sighting
                    : ((Action.Reply) step).announcement();
            Life receiver = to.equals("home") ? home : newcomer;
            step = receiver.detector().onOwnIdAnnounced(observed, receiver.starts());
            if (step instanceof Action.Stop) {
                stopped.add(to);
            }
        }
        return stopped;
    }

    @Test
    void stopsACopyOfARunningNode() {
        Life home = Life.at("home", 2, 100, PAST);
        assertEquals(List.of("elsewhere"), stopped(home, Life.at("elsewhere", 3, 50, home.starts())));
    }

    /// The copy kept running while the original was restarted.
    @Test
    void stopsTheCopyAfterTheOriginalRestarted() {
        Life first = Life.at("home", 2, 100, PAST);
        Life copy = Life.at("elsewhere", 3, 200, first.starts());
        Life again = Life.at("home", 4, 150, first.starts());
        assertEquals(List.of("elsewhere"), stopped(again, copy));
    }

    @Test
    void stopsTheLaterOfTwoCopiesOfAStoppedNode() {
        assertEquals(List.of("elsewhere"), stopped(Life.at("home", 2, 100, PAST), Life.at("elsewhere", 3, 200, PAST)));
        assertEquals(List.of("home"), stopped(Life.at("home", 2, 300, PAST), Life.at("elsewhere", 3, 200, PAST)));
    }

    @Test
    void ignoresARestartAtTheSameAddress() {
        DuplicateNodeDetector other = Life.at("peer", 9, 0, PAST).detector();
        assertInstanceOf(
                Action.Nothing.class,
                other.onOtherNodeAnnounced(
                        Life.at("home", 3, 200, PAST).detector().self(), "home"));
    }

    /// Other nodes know this node's address under another name, so a message sent there reaches the node
    /// itself.
    @Test
    void findsItselfAtTheAddressThatOthersUse() {
        Life home = Life.at("127.0.0.1:1", 2, 100, PAST);
        assertInstanceOf(
                Action.Found.class,
                home.detector().onOwnIdAnnounced(home.detector().self(), home.starts()));
        assertInstanceOf(
                Action.Misplaced.class,
                home.detector().onOwnIdAnnounced(home.detector().self().withAddress("elsewhere"), home.starts()));
    }
}
