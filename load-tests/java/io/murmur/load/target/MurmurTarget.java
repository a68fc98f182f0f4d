package io.murmur.load.target;

import io.murmur.load.codec.Codec;
import io.murmur.load.codec.KeySpace;
import io.murmur.load.codec.LooseReads;
import io.murmur.load.codec.RespCodec;
import io.murmur.load.codec.SomeKeys;
import io.murmur.load.meter.ClusterEffort;
import io.murmur.load.meter.Gauges;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// Three Murmur nodes with their default configuration: N=3, W=R=2, durability fsync.
public final class MurmurTarget implements Target {

    /// The startup timeout. It is long enough for several clusters that start at once on two cores.
    private static final int READY_SECONDS = 180;

    private static final int TIMEOUT_MILLIS = 2_000;
    /// The key for readiness checks. No load uses it, because its name has a different format.
    private static final String PROBE = "ready?";

    private final String name;
    private final MurmurFleet fleet;
    private final Function<RespCodec, Codec> codecWrapper;

    /// The leader of each slot, if clients send each key directly to its leader. Otherwise the array is empty.
    private int[] leaders = {};

    private final Map<InetSocketAddress, long[]> keysByLeader = new HashMap<>();

    /// Starts the nodes under the name `murmur`, which stands for the current build.
    public MurmurTarget(MurmurFleet fleet) throws IOException {
        this("murmur", fleet);
    }

    /// Starts all nodes and waits until each has executed a write.
    ///
    /// @param name the name that distinguishes this build from others
    public MurmurTarget(String name, MurmurFleet fleet) throws IOException {
        this(name, fleet, codec -> codec);
    }

    /// Starts all nodes, for clients whose codec is wrapped by `codecWrapper`, for example in
    /// [io.murmur.load.codec.Encrypted].
    public MurmurTarget(String name, MurmurFleet fleet, Function<RespCodec, Codec> codecWrapper) throws IOException {
        this.name = name;
        this.fleet = fleet;
        this.codecWrapper = codecWrapper;
        for (int node = 0; node < fleet.size(); node++) {
            fleet.start(node);
        }
        for (InetSocketAddress address : addresses()) {
            Readiness.await(name, READY_SECONDS, fleet.processes(), () -> canWrite(address));
        }
    }

    private MurmurTarget(String name, MurmurTarget running) {
        this.name = name;
        this.fleet = running.fleet;
        this.codecWrapper = running.codecWrapper;
    }

    /// Returns the same running cluster under another name.
    public MurmurTarget named(String other) {
        return new MurmurTarget(other, this);
    }

    /// Makes each new connection use only the keys that its node leads, as Redis Cluster clients do.
    public MurmurTarget direct(int[] leadersOfSlots) {
        leaders = leadersOfSlots.clone();
        return this;
    }

    private static boolean canWrite(InetSocketAddress address) throws IOException {
        try (RespClient client = new RespClient(address, TIMEOUT_MILLIS)) {
            return "OK".equals(client.call("SET", PROBE, "yes"));
        }
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String description() {
        return "three nodes, N=3, default quorums, durability fsync, connections to all three"
                + (leaders.length == 0 ? "" : ", each key to its leader");
    }

    @Override
    public List<InetSocketAddress> addresses() {
        return IntStream.range(0, fleet.size()).mapToObj(fleet::address).toList();
    }

    @Override
    public Codec codec(InetSocketAddress address, KeySpace space) {
        Codec codec = fillingCodec(address, space);
        return leaders.length == 0
                ? codec
                : new SomeKeys(codec, keysByLeader.computeIfAbsent(address, _ -> keysLedAt(address, space)));
    }

    private long[] keysLedAt(InetSocketAddress address, KeySpace space) {
        int node = addresses().indexOf(address);
        return LongStream.range(0, space.keys())
                .filter(key -> leaders[space.slotOf(key)] == node)
                .toArray();
    }

    @Override
    public Codec fillingCodec(InetSocketAddress address, KeySpace space) {
        return codecWrapper.apply(new RespCodec(space, 0, 0));
    }

    @Override
    public Codec looseCodec(InetSocketAddress address, KeySpace space) {
        return new LooseReads(codec(address, space));
    }

    @Override
    public ClusterEffort effort() throws IOException {
        ClusterEffort all = ClusterEffort.NONE;
        for (int node = 0; node < fleet.size(); node++) {
            Gauges gauges = Gauges.of(fleet.httpServer(node));
            all = all.plus(new ClusterEffort(
                    gauges.sumIfPresent("murmur_storage_syncs_total"),
                    gauges.sumIfPresent("murmur_frames_sent_total"),
                    gauges.sumIfPresent("murmur_frames_sent_bytes_total")));
        }
        return all;
    }

    @Override
    public List<Long> pids() {
        return fleet.processes().stream().map(ServerProcess::pid).toList();
    }

    @Override
    public void close() {
        fleet.close();
    }
}
