package io.murmur.server.redis.comparison;

import io.murmur.server.redis.comparison.RedisDifferences.Entry;
import java.util.List;

/// Writes the page of the manual that shows the list of differences.
final class DifferencesPage {

    private static final String HEAD = """
        # Differences from Redis

        Commands work as in Redis 7.4, and later additions as in Redis 8.8, except as listed here. A
        [test](../internals/testing.md#the-generated-comparison) checks this list, apart from the rows with †.

        For several nodes or groups, and other protocols, see
        [blocking commands](../develop/data-types.md#blocking-commands),
        [transactions](../develop/transactions.md#differences-from-one-redis),
        [client-side caching](../develop/client-side-caching.md#differences-from-redis),
        [Sentinel](../develop/sentinel.md#differences-from-redis-sentinel),
        [`paxos` namespaces](../concepts/protocols.md#paxos-commands),
        [leaderless namespaces](../develop/data-types.md), [functions](../develop/scripts.md#functions),
        [`MONITOR`](monitor.md) and
        [limits](limits.md). Commands that manage a Redis server are
        [not served](commands.md#commands-that-are-not-served), and neither is `SCRIPT DEBUG`.

        This page is generated from `src/test/resources/io/murmur/server/redis/comparison/differences.txt`. Change that
        file, then run `mvn test -Dtest=GeneratedComparisonTest#manualShowsTheList -Dmurmur.docs.write=true`.
        """;

    /// The page of commands already lists this section's commands, with the reasons.
    private static final String OMITTED_SECTION = "Commands that are not served";

    private DifferencesPage() {}

    static String of(List<Entry> entries) {
        StringBuilder page = new StringBuilder(HEAD);
        String section = "";
        for (Entry entry : entries) {
            if (entry.section().equals(OMITTED_SECTION)) {
                continue;
            }
            if (!entry.section().equals(section)) {
                section = entry.section();
                page.append("\n## ").append(section).append("\n\n| difference | reason |\n|---|---|\n");
            }
            String mark = entry.rules().isEmpty() ? " †" : "";
            page.append("| " + entry.difference() + mark + " | " + entry.reason() + " |\n");
        }
        return page.toString();
    }
}
