package io.murmur.storage;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.features.Feature;
import io.murmur.leaderless.version.ActorId;
import io.murmur.machine.NodeId;
import java.nio.charset.StandardCharsets;

/// Who a data directory is (`src/docs/formats.md`, "Data directory"). Lives outside of the database, so that a
/// database that was lost or put back to an older state is noticed.
///
/// @param incarnation 64 random bits, new whenever data may have been lost
/// @param cleanChain the chain number at a clean stop; [#UNCLEAN] while the node runs
/// @param chainFloor a chain number the database must have reached: raised, synced, whenever a counter lease is
///     extended
/// @param level see [DirectoryLevel]
public record Identity(NodeId node, long incarnation, long cleanChain, long chainFloor, int level) {

    /// The node runs, or did not stop cleanly.
    public static final long UNCLEAN = -1;

    /// The level of a file in format 1, which has none: that of `520e5395`, the last release with that format.
    public static final int LEVEL_OF_FORMAT_1 = 9;

    private static final byte[] MAGIC = {'M', 'U', 'R', 'M', 'U', 'R', 'I', 'D'};
    private static final int FORMAT = 2;

    public ActorId actor() {
        return new ActorId(node, incarnation);
    }

    public boolean isClean() {
        return cleanChain != UNCLEAN;
    }

    Identity running() {
        return new Identity(node, incarnation, UNCLEAN, chainFloor, level);
    }

    Identity stoppedAt(long chain) {
        return new Identity(node, incarnation, chain, Math.max(chain, chainFloor), level);
    }

    Identity withFloor(long chain) {
        return new Identity(node, incarnation, cleanChain, Math.max(chain, chainFloor), level);
    }

    Identity withLevel(int raised) {
        return new Identity(node, incarnation, cleanChain, chainFloor, raised);
    }

    byte[] encode() {
        BytesWriter out = new BytesWriter(64).raw(MAGIC);
        if (level == LEVEL_OF_FORMAT_1) {
            out.u16(1);
        } else {
            out.u16(FORMAT).u16(level).bytes(ThisRelease.NAME.getBytes(StandardCharsets.UTF_8));
        }
        return out.i64(node.bits())
                .i64(incarnation)
                .i64(cleanChain)
                .i64(chainFloor)
                .toByteArray();
    }

    /// Reads the binary form.
    ///
    /// @throws MalformedBytes when the bytes are not an identity
    /// @throws UnknownFormatException when they are one of another version
    static Identity decode(byte[] bytes) throws UnknownFormatException {
        BytesReader in = new BytesReader(bytes);
        for (byte expected : MAGIC) {
            if (in.u8() != expected) {
                throw new MalformedBytes("the file does not begin like an identity file");
            }
        }
        int format = in.u16();
        if (format != 1 && format != FORMAT) {
            throw new UnknownFormatException("identity file", format, FORMAT);
        }
        int level = format == 1 ? LEVEL_OF_FORMAT_1 : readLevel(in);
        Identity identity = new Identity(new NodeId(in.i64()), in.i64(), in.i64(), in.i64(), level);
        in.expectEnd();
        return identity;
    }

    /// A later release may change the rest of the file when it raises the level.
    private static int readLevel(BytesReader in) throws UnknownFormatException {
        int level = in.u16();
        String release = new String(in.bytes(), StandardCharsets.UTF_8);
        if (level > Feature.ownLevel()) {
            throw new UnknownFormatException("the data directory was written by the newer release " + release
                    + " and needs feature level " + level + ", but release " + ThisRelease.NAME + " has level "
                    + Feature.ownLevel() + ". Nothing was changed: use release " + release + " or a later one");
        }
        return level;
    }
}
