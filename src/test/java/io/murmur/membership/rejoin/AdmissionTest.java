package io.murmur.membership.rejoin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.typesafe.config.ConfigFactory;
import io.murmur.cluster.bootstrap.durable.BootstrapPhase;
import io.murmur.cluster.bootstrap.durable.BootstrapRecord;
import io.murmur.cluster.selfrepair.SelfRepairStatus;
import io.murmur.config.BadSettings;
import io.murmur.config.settings.NodeSettings;
import io.murmur.machine.NodeId;
import io.murmur.server.http.NodeView;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Tests when the founder n3 asks to be admitted, and what it reports meanwhile.
final class AdmissionTest {

    private static final NodeId SELF = new NodeId(3);
    private static final BootstrapRecord BLANK = BootstrapRecord.blank("n3", SELF);

    private final SelfRepairReport selfRepair = new SelfRepairReport(true);
    private final List<String> reports = new ArrayList<>();
    private int requests;
    private String rejection = "";
    private @Nullable String obstacle;

    private final class Host implements Admission.Host {

        @Override
        public void askToJoin() {
            requests++;
        }

        @Override
        public String rejection() {
            return rejection;
        }

        @Override
        public void report(NodeView.State state, String detail) {
            reports.add(state + " " + detail);
        }

        @Override
        public void waitFor(String detail, List<String> names) {
            reports.add(detail);
        }
    }

    private Admission refused(boolean isSelfRepairOn, BootstrapRecord record) throws BadSettings {
        NodeSettings settings =
                NodeSettings.read(ConfigFactory.parseString("""
                    murmur.node { name = n3, data = "/nowhere" }
                    murmur.cluster.nodes = ["n1=127.0.0.1:1", "n2=127.0.0.1:2", "n3=127.0.0.1:7355"]
                    murmur.self-repair.enabled = %s
                    """.formatted(isSelfRepairOn ? "on" : "off")));
        Admission admission = new Admission(settings, record, SELF, () -> obstacle, selfRepair, new Host());
        admission.begin(List.of("run a command"));
        return admission;
    }

    @Test
    void withoutSelfRepairShowsTheRefusalOfTheBootstrap() throws BadSettings {
        rejection = "not yet";
        refused(false, BLANK).tick();
        assertEquals(1, requests);
        assertEquals(List.of("REFUSED run a command"), reports);
    }

    @Test
    void showsWhyTheMembersWaitUntilItIsAdmitted() throws BadSettings {
        Admission admission = refused(true, BLANK);
        admission.tick();
        rejection = "not yet";
        admission.tick();
        admission.end();
        admission.tick();
        assertEquals(2, requests);
        assertEquals(List.of("FORMING it has no data, and waits to be admitted: not yet"), reports);
        assertEquals(SelfRepairStatus.State.WAITING, selfRepair.current().state());
    }

    @Test
    void showsTheRefusalOfTheBootstrapIfNoMemberReplies() throws BadSettings {
        Admission admission = refused(true, BLANK);
        for (int tick = 0; tick < 10; tick++) {
            admission.tick();
        }
        assertEquals("REFUSED run a command", reports.getLast());
    }

    @Test
    void doesNotAskWhileOldDataIsInTheWay() throws BadSettings {
        Admission admission = refused(true, BLANK);
        obstacle = "no room";
        admission.tick();
        assertEquals(0, requests);
        assertEquals(SelfRepairStatus.State.NEEDS_OPERATOR, selfRepair.current().state());
        obstacle = null;
        admission.tick();
        assertEquals(1, requests);
        assertEquals(SelfRepairStatus.State.WAITING, selfRepair.current().state());
    }

    /// The stewards would declare the real n3 lost, although this process could never take its place.
    @Test
    void doesNotAskWithTheWrongDataDirectory() throws BadSettings {
        refused(true, BootstrapRecord.blank("n2", SELF)).tick();
        refused(true, BootstrapRecord.blank("n3", new NodeId(9))).tick();
        refused(true, BLANK.withPhase(new BootstrapPhase.Member(Epochs.formedWith(SELF))))
                .tick();
        assertEquals(0, requests);
        assertEquals("REFUSED run a command", reports.getLast());
    }
}
