package io.murmur.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.bootstrap.heartbeat.Contact;
import io.murmur.cluster.bootstrap.heartbeat.DataDirectoryStarts;
import io.murmur.cluster.bootstrap.heartbeat.Heartbeat;
import io.murmur.cluster.bootstrap.heartbeat.HeartbeatVerdict;
import io.murmur.cluster.bootstrap.heartbeat.OwnProgress;
import io.murmur.cluster.bootstrap.heartbeat.PeerProgress;
import io.murmur.cluster.bootstrap.message.Introduction;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// A data directory that was restored from an old copy lacks writes which other members remember.
class OldCopyRestoredTest {

    private static final long INCARNATION = 7;

    /// A heartbeat of a peer that remembers `synced` writes of member a's data directory, made by the process
    /// `boot`.
    private static Heartbeat reminding(String from, long boot, long incarnation, long synced) {
        PeerProgress remembered = new PeerProgress(incarnation, boot, synced);
        return Member.heartbeat(Member.peer(from, 20), new Contact(false, false, Member.BOOT, remembered));
    }

    private static Heartbeat reporting(long boot, long incarnation, DataDirectoryStarts starts, long synced) {
        return new Heartbeat(
                Member.CLUSTER,
                new Introduction("b", Member.idOf("b"), incarnation, boot),
                1,
                Member.serversOf("b"),
                new OwnProgress(starts, synced, true),
                new Contact(false, false, Member.BOOT, PeerProgress.NOTHING));
    }

    /// @param bootsAndChains a boot, the progress of the data directory at its start, the next boot, and so on
    private static DataDirectoryStarts starts(long... bootsAndChains) {
        DataDirectoryStarts starts = DataDirectoryStarts.NONE;
        for (int i = 0; i < bootsAndChains.length; i += 2) {
            starts = starts.append(new DataDirectoryStarts.Start(bootsAndChains[i], bootsAndChains[i + 1]));
        }
        return starts;
    }

    private static PeerProgress rememberedOfB(Member member) {
        member.pass(250);
        return member.sent().stream()
                .filter(sent -> sent.to().equals(Member.idOf("b")))
                .map(sent -> sent.heartbeat().contact().rememberedProgress())
                .toList()
                .getLast();
    }

    @Test
    void stopsWhenAPeerRemembersWritesTheDataDirectoryLacks() {
        Member a = new Member("a", 3);
        a.tell(new MembershipInput.Started(new OwnProgress(starts(18, 90, Member.BOOT, 100), 100, true)));
        a.hear(reminding("b", 18, INCARNATION, 101));
        OldCopyRestored stop = a.notices(OldCopyRestored.class).getFirst();
        assertTrue(stop.message().contains("node b remembers writes up to 101"), stop.message());
    }

    @Test
    void continuesWhenPeersRememberNoMissingWrites() {
        Member a = new Member("a", 3);
        a.tell(new MembershipInput.Started(new OwnProgress(starts(18, 90, Member.BOOT, 100), 100, true)));
        a.hear(reminding("b", 18, INCARNATION, 100));
        a.hear(reminding("b", Member.BOOT, INCARNATION, 5_000));
        a.hear(reminding("b", 18, INCARNATION - 1, 5_000));
        assertEquals(List.of(), a.notices(OldCopyRestored.class));
    }

    @Test
    void refusesAProcessWithARestoredDataDirectory() {
        Member a = Member.started("a", 3);
        a.hear(reporting(20, INCARNATION, starts(20, 100), 500));
        a.pass(2_000);
        a.hear(reporting(21, INCARNATION, starts(20, 100, 21, 499), 499));
        assertFalse(a.sees("b"));
        assertEquals(
                List.of(HeartbeatVerdict.Reason.PUT_BACK_VOLUME),
                a.notices(HeartbeatRefused.class).stream()
                        .map(HeartbeatRefused::reason)
                        .toList());
        assertEquals(new PeerProgress(INCARNATION, 20, 500), rememberedOfB(a), "and keeps telling it why");

        a.hear(reporting(22, INCARNATION + 1, starts(22, 499), 499));
        assertTrue(a.sees("b"));
    }

    @Test
    void remembersTheHighestProgressOfADataDirectory() {
        Member a = Member.started("a", 3);
        a.hear(reporting(20, INCARNATION, starts(20, 100), 500));
        a.hear(reporting(20, INCARNATION, starts(20, 100), 450));
        assertEquals(new PeerProgress(INCARNATION, 20, 500), rememberedOfB(a));
        a.pass(2_000);
        a.hear(reporting(21, INCARNATION, starts(20, 100, 21, 500), 500));
        assertEquals(new PeerProgress(INCARNATION, 21, 500), rememberedOfB(a));
    }

    @Test
    void publishesPeerProgressEveryFiveSeconds() {
        Member a = Member.started("a", 3);
        a.hear(reporting(20, INCARNATION, starts(20, 100), 500));
        a.pass(4_900);
        assertEquals(List.of(), a.notices(PeerProgressTable.class));
        a.pass(200);
        PeerProgressTable kept = a.notices(PeerProgressTable.class).getFirst();
        assertEquals(new PeerProgress(INCARNATION, 20, 500), kept.progressOf(Member.idOf("b")));
        assertEquals(PeerProgress.NOTHING, kept.progressOf(Member.idOf("c")));
        assertEquals(kept, PeerProgressTable.decode(kept.encode()));
        a.pass(10_000);
        assertEquals(List.of(), a.notices(PeerProgressTable.class), "nothing new");
    }

    @Test
    void refusesMalformedPeerProgress() {
        byte[] bytes =
                new PeerProgressTable(new TreeMap<>(Map.of(Member.idOf("b"), new PeerProgress(1, 2, 3)))).encode();
        for (int length = 0; length < bytes.length; length++) {
            byte[] torn = Arrays.copyOf(bytes, length);
            assertThrows(MalformedBytes.class, () -> PeerProgressTable.decode(torn));
        }
        bytes[0] = 2;
        assertThrows(MalformedBytes.class, () -> PeerProgressTable.decode(bytes));
    }

    @Test
    void neverServesReadsFromDataDirectoryThatLostData() {
        Member a = new Member("a", 1);
        a.tell(new MembershipInput.Started(new OwnProgress(DataDirectoryStarts.NONE, 0, false)));
        assertFalse(a.viewOf("a").isServing());
    }
}
