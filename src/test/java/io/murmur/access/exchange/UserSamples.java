package io.murmur.access.exchange;

import io.murmur.access.rules.UserRecord;
import io.murmur.access.rules.UserTable;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;

/// Provides messages of the user exchange for tests: fixed samples for golden files, and random messages.
public final class UserSamples {

    private static final long CORRELATION = 0x0123_4567_89AB_CDE0L;

    private UserSamples() {}

    /// Returns the fixed samples, keyed by the names of their golden files.
    public static Map<String, Message> golden() {
        UserTable users = UserTable.EMPTY
                .withChange("alice", new UserRecord("on ~app:* &* -@all +@read", 1_700_000_000_000L, new NodeId(0x11)))
                .withChange("bob", new UserRecord(null, 1_700_000_000_001L, new NodeId(-1)));
        Map<String, Message> named = new LinkedHashMap<>();
        named.put("users-compared", new UserMessage.Compare(CORRELATION, -3));
        named.put("users-told", new UserMessage.Tell(CORRELATION, true, users));
        named.put("users-told-nothing", new UserMessage.Tell(CORRELATION, false, UserTable.EMPTY));
        return named;
    }

    /// Returns a random message of a random type.
    public static Message next(Random random) {
        if (random.nextBoolean()) {
            return new UserMessage.Compare(random.nextLong(), random.nextLong());
        }
        UserTable users = UserTable.EMPTY;
        for (int left = random.nextInt(8); left > 0; left--) {
            String text = random.nextInt(3) == 0 ? null : "on ~" + random.nextInt();
            users = users.withChange(
                    "user" + random.nextInt(100),
                    new UserRecord(text, random.nextLong(), new NodeId(random.nextLong())));
        }
        return new UserMessage.Tell(random.nextLong(), random.nextBoolean(), users);
    }
}
