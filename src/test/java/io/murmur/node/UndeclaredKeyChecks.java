package io.murmur.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.server.redis.fixture.RawClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Checks scripts that build the names of leaderless keys, on three nodes. `default` and `small` are namespaces with
/// `conditions = best-effort`.
record UndeclaredKeyChecks(OperatedNodes nodes) {

    private static final int JOBS_PER_CLIENT = 30;

    void checkAll() throws Exception {
        usesManyKeysAndLargeCollections();
        finishesAlthoughNamesChange();
        keepsTheOrderOfAPipeline();
        refusesForeignKeys();
    }

    private String eval(int node, String script) throws IOException {
        return nodes.ask(node, "EVAL", script, "1", "{u}");
    }

    private void usesManyKeysAndLargeCollections() throws IOException {
        eval(1, "for i = 1, 200 do redis.call('set', '{u}' .. i, i) redis.call('sadd', '{u}all', i) end");
        assertEquals("\"7\"", nodes.ask(3, "GET", "{u}7"));
        assertEquals(
                "20100",
                eval(
                        2,
                        "local n = 0 for _, i in ipairs(redis.call('smembers', '{u}all')) do n = n + redis.call('get',"
                                + " '{u}' .. i) end return n"));
    }

    /// Each name depends on a counter that the other clients change, on the time, and on a random number.
    private void finishesAlthoughNamesChange() throws IOException {
        String add = "local id = redis.call('incr', '{u}id') redis.call('incr', '{u}job' .. id)"
                + " redis.call('set', '{u}' .. redis.call('time')[2] .. '-' .. math.random(1000000), 1) return 1";
        List<RawClient> clients = new ArrayList<>();
        try {
            for (int i = 0; i < 6; i++) {
                clients.add(nodes.connect(1 + i % 3));
                clients.getLast()
                        .send(RawClient.command(List.of("EVAL", add, "1", "{u}"))
                                .repeat(JOBS_PER_CLIENT));
            }
            for (int i = 0; i < clients.size() * JOBS_PER_CLIENT; i++) {
                assertEquals("1", clients.get(i % clients.size()).read());
            }
        } finally {
            for (RawClient client : clients) {
                client.close();
            }
        }
        assertEquals("\"180\"", nodes.ask(2, "GET", "{u}id"));
        assertEquals(
                "180",
                eval(3, "local n = 0 for i = 1, 181 do n = n + redis.call('exists', '{u}job' .. i) end return n"));
    }

    private void keepsTheOrderOfAPipeline() throws IOException {
        try (RawClient client = nodes.connect(2)) {
            for (int i = 0; i < 20; i++) {
                client.send(RawClient.command(List.of("SET", "{u}n", Integer.toString(10 * i)))
                        + RawClient.command(List.of("EVAL", "return redis.call('incr', '{u}n')", "1", "{u}"))
                        + RawClient.command(List.of("GET", "{u}n")));
            }
            for (int i = 0; i < 20; i++) {
                String next = Integer.toString(10 * i + 1);
                assertEquals(
                        List.of("OK", next, '"' + next + '"'), List.of(client.read(), client.read(), client.read()));
            }
        }
    }

    private void refusesForeignKeys() throws IOException {
        for (String key : List.of("{v}", "small:{u}")) {
            String reply = eval(1, "redis.call('set', '{u}undone', 1) redis.pcall('get', '" + key + "')");
            assertTrue(reply.startsWith("-CROSSSLOT the key '" + key + "'"), reply);
        }
        assertEquals("0", nodes.ask(2, "EXISTS", "{u}undone"));
    }
}
