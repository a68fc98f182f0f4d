package io.murmur.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.heartbeat.Contact;
import io.murmur.cluster.bootstrap.heartbeat.PeerProgress;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests the confirmed start. A started node serves requests and acknowledges writes only after the other members
/// have had a chance to object, and after one of them has confirmed that this is the node's only process.
class StartConfirmationTest {

    private static final long UNREACHABLE_MILLIS = MembershipLimits.DEFAULT.unreachableMillis();

    private static boolean answers(Member member) {
        return member.viewOf("a").isServing();
    }

    @Test
    void servesImmediatelyWhenAllPeersConfirm() {
        Member a = Member.started("a", 3);
        assertFalse(answers(a));
        a.hear(Member.heartbeat("b", 20));
        assertFalse(answers(a));
        a.hear(Member.heartbeat(Member.peer("c", 30), new Contact(false, false, 999, PeerProgress.NOTHING)));
        assertFalse(answers(a), "that may have been said before a was started, or to another process");
        a.sent();
        a.hear(Member.heartbeat("c", 30));
        assertTrue(answers(a));
        assertTrue(a.sent().stream()
                .allMatch(sent -> sent.heartbeat().dataDirectory().isServing()));
    }

    @Test
    void servesAfterTimeoutWhenOnePeerConfirms() {
        Member a = Member.started("a", 3);
        a.hear(Member.heartbeat("b", 20));
        a.pass(UNREACHABLE_MILLIS - 100);
        assertFalse(answers(a), "c may still object");
        a.pass(100);
        assertTrue(answers(a));
    }

    @Test
    void neverServesWithoutConfirmation() {
        Member a = Member.started("a", 3);
        a.pass(600_000);
        assertFalse(answers(a));
        a.hear(Member.heartbeat("b", 20));
        assertTrue(answers(a), "the others had time to object");
        Member withoutSafeguard = new Member("a", 3, Safeguards.without(Safeguard.CONFIRM_START));
        withoutSafeguard.tell(new MembershipInput.Started(Member.DATA_DIRECTORY));
        withoutSafeguard.pass(UNREACHABLE_MILLIS);
        assertTrue(answers(withoutSafeguard));
    }

    /// The other members receive the original's heartbeats, and they report that to any process at the original's
    /// address.
    @Test
    void copyIsNotConfirmedByPeersOfTheOriginal() {
        Member a = Member.started("a", 3);
        for (String name : new String[] {"b", "c"}) {
            a.hear(Member.heartbeat(Member.peer(name, 20), new Contact(false, false, 999, PeerProgress.NOTHING)));
        }
        a.pass(600_000);
        assertFalse(answers(a));
    }

    @Test
    void keepsServingWhenPeersBecomeUnreachable() {
        Member a = Member.started("a", 2);
        a.hear(Member.heartbeat("b", 20));
        a.pass(600_000);
        assertFalse(a.sees("b"));
        assertTrue(answers(a));
    }

    @Test
    void servesAloneIfOperatorAllowsIt() {
        Member a = Member.started("a", 3);
        a.allowToBeAlone();
        a.pass(UNREACHABLE_MILLIS - 100);
        assertFalse(answers(a), "somebody may still object");
        a.pass(100);
        assertTrue(answers(a));
    }

    @Test
    void copyNeedsEveryMemberThatWasNotGivenUp() {
        Member a = new Member("a", 4);
        a.tell(new MembershipInput.Started(Member.DATA_DIRECTORY, true));
        a.hear(Member.heartbeat("b", 20));
        a.pass(600_000);
        a.hear(Member.heartbeat("c", 30));
        assertFalse(answers(a));
        a.tell(new MembershipInput.VacanciesChanged(List.of(Member.idOf("d"))));
        assertTrue(answers(a));
    }

    @Test
    void singleNodeNeedsNoConfirmation() {
        Member copy = new Member("a", 1);
        copy.tell(new MembershipInput.Started(Member.DATA_DIRECTORY, true));
        assertTrue(answers(copy));
        assertTrue(answers(Member.started("a", 1)));
    }

    @Test
    void itsOwnPauseDoesNotCountTowardsTheTimeout() {
        Member a = Member.started("a", 3);
        a.hear(Member.heartbeat("b", 20));
        a.standStill(10_000);
        a.pass(UNREACHABLE_MILLIS - 100);
        assertFalse(answers(a));
        a.pass(200);
        assertTrue(answers(a));
    }

    @Test
    void confirmationRuleMatchesTruthTable() {
        StartConfirmation rule = new StartConfirmation(Safeguards.ALL);
        assertTrue(rule.isConfirmed(true, true, false, false));
        assertFalse(rule.isConfirmed(false, true, false, true));
        assertTrue(rule.isConfirmed(false, true, true, false));
        assertFalse(rule.isConfirmed(false, false, true, false));
        assertTrue(rule.isConfirmed(false, false, true, true));
    }
}
