package io.murmur.server.redis.admin;

import io.murmur.cluster.namespace.SizeSummary;

/// Builds the `Sizes` section of `INFO`, which has a line for each namespace and for each database that is in use.
final class SizesSection {

    private SizesSection() {}

    static String lines(SizeSummary sizes) {
        StringBuilder lines = new StringBuilder();
        sizes.namespaces().forEach(total -> lines.append(line("namespace_", total)));
        // The prefix is not `db`, because clients take every such line for one of the `Keyspace` section.
        sizes.databases().forEach(total -> lines.append(line("database_", total)));
        return lines.toString();
    }

    private static String line(String prefix, SizeSummary.Total total) {
        // The keys do not come first, because `redis-cli --stat` searches the whole reply for texts such as `db0:keys`.
        return prefix + total.name() + ":bytes=" + total.usage().bytes() + ",keys="
                + total.usage().keys()
                + ",size_max=" + total.limit().bytesMax() + ",when_full="
                + total.whenFull().settingName()
                + ",evicted=" + total.cluster().evictions() + ",refused="
                + total.cluster().refusals()
                + ",hits=" + total.cluster().hits() + ",misses="
                + total.cluster().misses() + "\r\n";
    }
}
