package io.murmur.consensus.group.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.bytes.MalformedBytes;
import io.murmur.resp.Request;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Operations are sent as the commands that released versions send and expect.
final class GroupOperationTest {

    private static void assertIsSentAs(GroupOperation operation, String... words) {
        Request sent = operation.commands().getFirst();
        assertEquals(
                List.of(words),
                IntStream.range(0, sent.size()).mapToObj(sent::text).toList());
        assertEquals(operation, GroupOperation.of(false, List.of(), operation.commands()));
    }

    @Test
    void sendsEachKindAsItsCommand() {
        assertIsSentAs(new GroupOperation.Command(Request.of("GET", "a")), "GET", "a");
        assertIsSentAs(new GroupOperation.Watch(Request.of("watch", "a")), "watch", "a");
        assertIsSentAs(new GroupOperation.ListKeys(-7, 10, 2), "KV.LIST", "-7", "10", "2");
        assertIsSentAs(new GroupOperation.CountKeys(5, 32), "KV.COUNT", "5", "32");
    }

    @Test
    void refusesOperationsThatNoVersionSends() {
        List<Request> two = List.of(Request.of("PING"), Request.of("PING"));
        assertThrows(MalformedBytes.class, () -> GroupOperation.of(false, List.of(), two));
        assertThrows(MalformedBytes.class, () -> GroupOperation.of(false, List.of(), List.of()));
        assertThrows(
                MalformedBytes.class,
                () -> GroupOperation.of(false, List.of(), List.of(Request.of("KV.COUNT", "a", "b"))));
    }
}
