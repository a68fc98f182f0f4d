package io.murmur.load.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.resp.CommandTable;
import io.murmur.server.redis.RedisServerSettings;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.ServerFixture;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RecordingProxyTest {

    private static final CommandTable COMMANDS = CommandTable.parse("""
        PING | -1 | - | 0 0 0 | connection | served | Answers. | -
        CLUSTER | -2 | - | 0 0 0 | cluster | served | Tells. | -
        GET | 2 | - | 1 1 1 | string | served | Reads. | -
        """);

    @Test
    void recordsCommandsBeforeFirstDataAccess() throws IOException {
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), ServerFixture.memory());
                RecordingProxy proxy = new RecordingProxy(fixture.port(), COMMANDS);
                RawClient client = new RawClient(proxy.port())) {
            client.send(RawClient.command(List.of("ping", "")) + RawClient.command(List.of("CLUSTER", "SLOTS")));
            assertEquals("\"\"", client.read());
            assertEquals("[[0, 16383, [", client.read().substring(0, 13));
            assertEquals("nil", client.ask("GET", "k"));
            assertEquals("PONG", client.ask("PING"));
            assertEquals(
                    List.of("> ping ''", "> CLUSTER SLOTS", "< \"\"", "< [[0, *, [\"127.0.0.1\", *, \"00000000000000*"),
                    proxy.conversations().getFirst().lines());
        }
    }

    @Test
    void dropsConversationThatAnotherOneContains() {
        Conversation shorter = new Conversation(COMMANDS);
        shorter.addCommand("[\"PING\"]");
        Conversation longer = new Conversation(COMMANDS);
        longer.addCommand("[\"PING\"]");
        longer.addCommand("[\"CLUSTER\", \"INFO\"]");
        assertEquals(List.of(longer), Conversation.different(List.of(shorter, longer, new Conversation(COMMANDS))));
        assertEquals(List.of(longer), Conversation.different(List.of(longer, shorter)));
    }
}
