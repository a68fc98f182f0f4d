package io.murmur.load.target;

import io.murmur.load.codec.Codec;
import io.murmur.load.codec.KeySpace;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// Three Murmur nodes with plain ports and default settings, whose default namespace is `raft` with one leader.
public final class RaftTarget implements Target {

    private final MurmurFleet fleet;
    private final List<Integer> plainPorts;
    private final MurmurTarget nodes;

    /// Starts the nodes with their data under `folder`.
    ///
    /// @param program the start script
    public RaftTarget(String name, Path program, Path folder) throws IOException {
        this(name, program, folder, Map.of(), "");
    }

    /// Starts the nodes with more environment variables and settings.
    public RaftTarget(String name, Path program, Path folder, Map<String, String> environment, String settings)
            throws IOException {
        fleet = new MurmurFleet(
                program.toAbsolutePath(),
                folder,
                environment,
                "murmur.namespaces.default.protocol = raft\n" + settings);
        plainPorts = Ports.free(fleet.size());
        for (int node = 0; node < fleet.size(); node++) {
            fleet.configure(node, "murmur.ports.single = " + plainPorts.get(node) + "\n");
        }
        nodes = new MurmurTarget(name, fleet);
    }

    @Override
    public String name() {
        return nodes.name();
    }

    @Override
    public String description() {
        return "three nodes with default settings, one raft leader, every write synced by 2 of 3";
    }

    @Override
    public List<InetSocketAddress> addresses() {
        return nodes.addresses();
    }

    /// Returns the address of the leader's plain port.
    @Override
    public InetSocketAddress primary() throws IOException {
        return plainAddress(leader());
    }

    public InetSocketAddress plainAddress(int node) {
        return Ports.loopback(plainPorts.get(node));
    }

    public int leader() throws IOException {
        return Leader.of(fleet);
    }

    /// Returns one of the other nodes.
    public int follower() throws IOException {
        return (leader() + 1) % fleet.size();
    }

    public MurmurFleet fleet() {
        return fleet;
    }

    @Override
    public Codec codec(InetSocketAddress address, KeySpace space) {
        return nodes.codec(address, space);
    }

    @Override
    public List<Long> pids() {
        return nodes.pids();
    }

    @Override
    public void close() {
        nodes.close();
    }
}
