package io.murmur.cluster.features;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class FeatureAgreementTest {

    private static final NodeId BEE = new NodeId(2);
    private static final NodeId CAT = new NodeId(3);
    private static final LevelAnnouncement NEW = new LevelAnnouncement(1, 0, false);

    private final FeatureAgreement agreement = new FeatureAgreement(List.of(BEE, CAT), 0, false, Feature.OWN_LEVEL);

    @Test
    void usesANewLevelOnlyWhenAllDataDirectoriesHaveIt() {
        FeatureAgreement upgraded = new FeatureAgreement(List.of(BEE, CAT), 9, false, 9);
        LevelAnnouncement old = new LevelAnnouncement(9, 9, false);
        upgraded.onLevelSupported(BEE, 1, new LevelSupported(10));
        upgraded.reported(BEE, 1, old);
        upgraded.reported(CAT, 1, old);
        assertEquals(9, upgraded.supportedByAll(), "CAT runs the old release");

        upgraded.reported(BEE, 2, old);
        upgraded.onLevelSupported(CAT, 2, new LevelSupported(10));
        upgraded.reported(CAT, 2, old);
        assertEquals(9, upgraded.supportedByAll(), "BEE was rolled back");

        upgraded.reported(BEE, 3, new LevelAnnouncement(10, 9, false));
        assertEquals(10, upgraded.supportedByAll());
        assertEquals(old, upgraded.announcement());
        upgraded.onDirectoryRaised(10);
        assertEquals(new LevelAnnouncement(10, 9, false), upgraded.announcement(), "CAT has not raised its directory");
        upgraded.reported(CAT, 2, new LevelAnnouncement(10, 9, false));
        assertEquals(10, upgraded.commonLevel());
    }

    @Test
    void aSingleNodeWaitsForItsOwnDataDirectory() {
        FeatureAgreement single = new FeatureAgreement(List.of(), 9, false, 9);
        assertEquals(9, single.commonLevel());
        single.onDirectoryRaised(single.supportedByAll());
        assertEquals(Feature.OWN_LEVEL, single.commonLevel());
    }

    @Test
    void enablesAFeatureWhenAllMembersSupportIt() {
        agreement.reported(BEE, 7, NEW);
        assertFalse(agreement.has(Feature.LARGE_VALUES));
        agreement.reported(CAT, 8, NEW);
        assertTrue(agreement.has(Feature.LARGE_VALUES));
        assertEquals(new LevelAnnouncement(Feature.OWN_LEVEL, 1, false), agreement.announcement());
    }

    @Test
    void aSingleNodeEnablesAllFeaturesAtOnce() {
        assertTrue(new FeatureAgreement(List.of(), 0, false, Feature.OWN_LEVEL).has(Feature.LARGE_VALUES));
    }

    @Test
    void aProcessWithoutALevelCountsAsTheFirstRelease() {
        agreement.reported(BEE, 7, NEW);
        agreement.onHeartbeat(BEE, 9);
        agreement.reported(CAT, 8, NEW);
        assertFalse(agreement.has(Feature.LARGE_VALUES), "BEE went back to the first release before all were new");
    }

    @Test
    void aHeartbeatWithoutALevelKeepsTheLevelOfTheProcess() {
        agreement.reported(BEE, 7, NEW);
        agreement.onHeartbeat(BEE, 7);
        agreement.reported(CAT, 8, NEW);
        assertTrue(agreement.has(Feature.LARGE_VALUES));
    }

    @Test
    void keepsAnEnabledFeatureAfterARestart() {
        FeatureAgreement restarted = new FeatureAgreement(List.of(BEE, CAT), 1, false, Feature.OWN_LEVEL);
        restarted.onHeartbeat(BEE, 7);
        assertTrue(restarted.has(Feature.LARGE_VALUES));
    }

    @Test
    void learnsFromAPeerThatAFeatureIsEnabled() {
        agreement.reported(BEE, 7, new LevelAnnouncement(1, 1, false));
        assertTrue(agreement.has(Feature.LARGE_VALUES), "CAT was a part of it, or BEE would not say so");
    }

    @Test
    void switchesDatabasesOnOnlyWhenAllMembersSupportThem() {
        agreement.reported(BEE, 7, new LevelAnnouncement(2, 0, false));
        agreement.reported(CAT, 8, NEW);
        assertFalse(agreement.switchDatabasesOn());
        agreement.reported(CAT, 9, new LevelAnnouncement(2, 0, false));
        assertFalse(agreement.hasDatabases(), "nobody has switched them on");
        assertTrue(agreement.switchDatabasesOn());
        assertEquals(new LevelAnnouncement(Feature.OWN_LEVEL, 2, true), agreement.announcement());
    }

    @Test
    void learnsFromAPeerThatDatabasesAreSwitchedOn() {
        agreement.reported(BEE, 7, new LevelAnnouncement(2, 2, true));
        assertTrue(agreement.hasDatabases());
        assertTrue(new FeatureAgreement(List.of(BEE, CAT), 2, true, Feature.OWN_LEVEL).hasDatabases());
    }

    @Test
    void ignoresNonMembers() {
        agreement.reported(new NodeId(9), 7, new LevelAnnouncement(1, 1, false));
        assertFalse(agreement.has(Feature.LARGE_VALUES));
    }

    @Test
    void admitsOnlyNodesThatHaveTheFeaturesInUse() {
        NodeId applicant = new NodeId(9);
        agreement.reported(BEE, 7, new LevelAnnouncement(3, 3, false));
        assertTrue(agreement.admits(applicant), "a released node does not report its level");
        agreement.reported(BEE, 8, new LevelAnnouncement(6, 6, false));
        assertFalse(agreement.admits(applicant));
        agreement.onJoinRequest(applicant, new LevelAnnouncement(5, 0, false));
        assertFalse(agreement.admits(applicant));
        agreement.onJoinRequest(applicant, LevelAnnouncement.OF_APPLICANT);
        assertTrue(agreement.admits(applicant));
    }

    @Test
    void detectsDowngradedMember() {
        agreement.reported(CAT, 7, new LevelAnnouncement(3, 3, false));
        assertFalse(agreement.isOutdated(CAT), "a rolling upgrade");
        agreement.reported(CAT, 8, new LevelAnnouncement(6, 6, false));
        agreement.reported(CAT, 9, new LevelAnnouncement(3, 6, false));
        assertTrue(agreement.isOutdated(CAT));
        agreement.onHeartbeat(CAT, 10);
        assertFalse(agreement.isOutdated(CAT), "another process");
    }
}
