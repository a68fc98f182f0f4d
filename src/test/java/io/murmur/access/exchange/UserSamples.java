package io.murmur.access.exchange;

import io.murmur.access.rules.RightsEditor;
import io.murmur.access.rules.UserTable;
import io.murmur.access.rules.WholeUser;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/// Provides messages of the user exchange for tests: fixed samples for golden files, and random messages.
public final class UserSamples {

    private static final long CORRELATION = 0x0123_4567_89AB_CDE0L;

    private UserSamples() {}

    /// Returns the fixed samples, keyed by the names of their golden files.
    public static Map<String, Message> golden() {
        UserTable users = UserTable.EMPTY
                .withChange("alice", new WholeUser("on ~app:* &* -@all +@read", 1_700_000_000_000L, new NodeId(0x11)))
                .withChange("bob", new WholeUser(null, 1_700_000_000_001L, new NodeId(-1)));
        Map<String, Message> named = new LinkedHashMap<>();
        named.put("users-compared", new UserMessage.Compare(CORRELATION, -3));
        named.put("users-told", new UserMessage.Tell(CORRELATION, true, users));
        named.put("users-told-nothing", new UserMessage.Tell(CORRELATION, false, UserTable.EMPTY));
        List<String> rules = List.of("on", "#first", "!first", "#second", "~app:*", "&news", "+@read", "-keys");
        UserTable rights =
                users.withChange("carol", RightsEditor.edit("carol", null, rules, 1_700_000_000_002L, Safeguards.ALL));
        named.put("user-rights-told", new UserMessage.TellRights(CORRELATION, true, rights));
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
                    new WholeUser(text, random.nextLong(), new NodeId(random.nextLong())));
        }
        if (random.nextBoolean()) {
            List<String> rules = List.of("on", "#" + random.nextInt(), "~" + random.nextInt(), "-get");
            users = users.withChange("app", RightsEditor.edit("app", null, rules, random.nextInt(), Safeguards.ALL));
        }
        return UserMessage.Table.of(random.nextLong(), random.nextBoolean(), users);
    }
}
