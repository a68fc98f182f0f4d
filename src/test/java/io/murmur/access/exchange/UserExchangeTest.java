package io.murmur.access.exchange;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.access.rules.UserTable;
import io.murmur.access.rules.WholeUser;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/// Tests which requests a node sends before it accepts clients, and which users it sends to other nodes.
/// `UserSimulationTest` covers failures.
final class UserExchangeTest {

    private static final NodeId ANT = new NodeId(1);
    private static final NodeId BEE = new NodeId(2);
    private static final UserTable ALICE = user("alice");

    private final List<Message> said = new ArrayList<>();
    private final Outputs<Void> outputs = new Outputs<>() {
        @Override
        public void send(NodeId to, Message message, int waitsMillis) {
            said.add(message);
        }

        @Override
        public void publish(Message event) {
            said.add(event);
        }
    };
    private final UserExchange exchange =
            new UserExchange(() -> List.of(ANT, BEE), _ -> true, new SplittableRandom(1), Safeguards.ALL);

    private static UserTable user(String name) {
        return UserTable.EMPTY.withChange(name, new WholeUser("on", 1, BEE));
    }

    private List<Message> after(UserInput input) {
        said.clear();
        exchange.on(input, new Now(0, 0), outputs);
        return List.copyOf(said);
    }

    private static UserInput told(NodeId from, boolean isAll, UserTable users, UserTable own) {
        return new UserInput.Received(from, new UserMessage.Tell(7, isAll, users), own);
    }

    @Test
    void opensAfterAllReachableMembersReply() {
        assertEquals(
                2,
                after(new UserInput.Opening(UserTable.EMPTY, List.of(ANT, BEE))).size());
        assertEquals(List.of(), after(told(ANT, false, UserTable.EMPTY, UserTable.EMPTY)));
        assertEquals(1, after(new UserInput.Ticked(UserTable.EMPTY)).size(), "asks again who has not answered");
        assertEquals(
                List.of(new UserNotice.Learnt(ALICE), new UserNotice.Compared()),
                after(told(BEE, true, ALICE, UserTable.EMPTY)));
    }

    @Test
    void opensImmediatelyIfNoMemberIsReachable() {
        assertEquals(List.of(new UserNotice.Compared()), after(new UserInput.Opening(ALICE, List.of())));
    }

    @Test
    void sendsOnlyWhatTheOtherNodeLacks() {
        UserTable bob = user("bob");
        assertEquals(
                List.of(new UserNotice.Learnt(ALICE.merge(bob)), new UserMessage.Tell(7, false, bob)),
                after(told(ANT, true, ALICE, bob)));
        assertEquals(
                List.of(new UserMessage.Tell(8, false, UserTable.EMPTY)),
                after(new UserInput.Received(ANT, new UserMessage.Compare(8, UserExchange.hashOf(ALICE)), ALICE)));
    }

    @Test
    void changeWaitsForTheReplyToItsOwnComparison() {
        long earlier =
                ((UserMessage) after(new UserInput.Ticked(UserTable.EMPTY)).getLast()).correlation();
        long own = ((UserMessage) after(new UserInput.Changed(1, ALICE)).getLast()).correlation();
        assertEquals(List.of(), after(saysEqual(earlier)));
        assertEquals(List.of(new UserNotice.Settled(1, true)), after(saysEqual(own)));
    }

    private static UserInput saysEqual(long correlation) {
        return new UserInput.Received(ANT, new UserMessage.Tell(correlation, false, UserTable.EMPTY), ALICE);
    }
}
