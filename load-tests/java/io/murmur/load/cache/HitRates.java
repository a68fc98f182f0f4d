package io.murmur.load.cache;

import io.murmur.load.drill.Findings;
import io.murmur.load.large.Zipf;
import io.murmur.load.target.RespClient;
import io.murmur.server.http.status.Sizes;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// Compares the hit rate of one cache with that of Redis. The client reads skewed keys, and sets each one that it
/// misses. It sends its batches to the nodes in turn.
///
/// Redis gets each batch at the same time as Murmur. At its own full speed it would do worse, because its LRU clock
/// counts only seconds.
final class HitRates {

    private static final int VALUE_BYTES = 500;
    private static final String VALUE = "v".repeat(VALUE_BYTES);

    /// The number of the first key. It gives all names the same length.
    private static final long FIRST_KEY = 1_000_000_000;

    /// The cache has room for one in this number of keys.
    private static final int KEYS_PER_PLACE = 10;

    private static final int WARM_UP_READS_PER_PLACE = 6;
    private static final int READS_PER_PLACE = 6;
    private static final int BATCH_READS = 50;
    private static final int ADJUSTMENTS = 60;
    private static final double POINTS_MAX = 3;

    /// The share by which the numbers of keys may differ in a fair comparison.
    private static final double KEYS_TOLERANCE = 0.03;

    private final CacheCluster cluster;
    private final String namespace;
    private final int places;
    private final Zipf zipf;
    private final Tally murmur = new Tally();
    private final Tally redis = new Tally();

    private static final class Tally {
        long reads;
        long hits;
        long samples;
        long sampledKeys;

        void sample(long keys) {
            samples++;
            sampledKeys += keys;
        }

        double percent() {
            return 100.0 * hits / reads;
        }

        double meanKeys() {
            return (double) sampledKeys / samples;
        }
    }

    /// @param places the number of keys that fit into the cache
    HitRates(CacheCluster cluster, CacheProtocol protocol, int places) {
        this.cluster = cluster;
        this.namespace = namespaceOf(protocol);
        this.places = places;
        this.zipf = new Zipf(KEYS_PER_PLACE * places);
    }

    private static String namespaceOf(CacheProtocol protocol) {
        return "hits-" + protocol;
    }

    /// Returns the settings of the namespace that this comparison uses.
    static String settings(CacheProtocol protocol, int places) {
        int keyBytes = (namespaceOf(protocol) + ":" + FIRST_KEY).length() + VALUE_BYTES;
        return protocol.settings(namespaceOf(protocol), (long) places * keyBytes);
    }

    void compare(RedisCache reference, Findings findings) throws IOException {
        List<RespClient> nodes = new ArrayList<>();
        try {
            for (InetSocketAddress address : cluster.addresses(CacheCluster.FOUNDERS)) {
                nodes.add(new RespClient(address, CacheCluster.TIMEOUT_MILLIS));
            }
            run(WARM_UP_READS_PER_PLACE * places, nodes, new Tally(), reference, new Tally());
            run(READS_PER_PLACE * places, nodes, murmur, reference, redis);
        } finally {
            for (RespClient node : nodes) {
                node.close();
            }
        }
        judge(cluster.count(0, namespace).keys(), findings);
    }

    private void run(int reads, List<RespClient> nodes, Tally ofMurmur, RedisCache reference, Tally ofRedis)
            throws IOException {
        int batches = reads / BATCH_READS;
        for (int batch = 0; batch < batches; batch++) {
            List<String> keys = Stream.generate(() -> namespace + ":" + (FIRST_KEY + zipf.nextKey()))
                    .limit(BATCH_READS)
                    .toList();
            readThrough(nodes.get(batch % nodes.size()), keys, ofMurmur);
            readThrough(reference.client(), keys, ofRedis);
            if (batch % Math.ceilDiv(batches, ADJUSTMENTS) == 0) {
                Sizes.Size size = CacheCluster.sizeOf(namespace, cluster.sizes(0));
                ofMurmur.sample(size.keys());
                ofRedis.sample(reference.keys());
                reference.holdKeys(size.evictions() > 0 ? size.keys() : places);
            }
        }
    }

    private static void readThrough(RespClient client, List<String> keys, Tally tally) throws IOException {
        client.sendAll(keys.stream().map(key -> List.of("GET", key)).toList());
        List<List<String>> writes = new ArrayList<>();
        for (String key : keys) {
            if (client.receive() == null) {
                writes.add(List.of("SET", key, VALUE));
            }
        }
        tally.reads += keys.size();
        tally.hits += keys.size() - writes.size();
        client.sendAll(writes);
        for (int i = 0; i < writes.size(); i++) {
            client.expectNext("OK", "SET");
        }
    }

    private void judge(long scannedKeys, Findings findings) {
        String line = String.format(
                Locale.ROOT,
                "%s: hit rate %.1f%% with %.0f keys (%d by a scan at the end); Redis %.1f%% with %.0f keys; %+.1f"
                        + " points",
                namespace,
                murmur.percent(),
                murmur.meanKeys(),
                scannedKeys,
                redis.percent(),
                redis.meanKeys(),
                murmur.percent() - redis.percent());
        findings.say(line);
        if (murmur.percent() < redis.percent() - POINTS_MAX) {
            findings.fault(namespace + ": the hit rate is more than " + POINTS_MAX + " points below that of Redis");
        }
        if (Math.abs(murmur.meanKeys() - redis.meanKeys()) > KEYS_TOLERANCE * places
                || Math.abs(scannedKeys - redis.meanKeys()) > ChurnSamples.TOLERANCE * places) {
            findings.fault(namespace + ": the stores did not hold the same number of keys");
        }
    }
}
