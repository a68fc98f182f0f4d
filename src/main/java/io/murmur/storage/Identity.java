package io.murmur.storage;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.features.Feature;
import io.murmur.leaderless.version.ActorId;
import io.murmur.machine.NodeId;
import java.nio.charset.StandardCharsets;

/// The contents of the identity file, which says which node a data directory belongs to
/// (`src/main/java/io/murmur/storage/FORMATS.md`, "Data directory"). The file is outside the database, so that the node
/// notices a database that was lost or rolled back.
///
/// @param incarnation 64 random bits, which are replaced whenever data may have been lost
/// @param cleanChain the chain number (the number of the last write) at a clean stop, or [#UNCLEAN]
/// @param chainFloor the lowest chain number that the database may have. It is raised durably whenever the node
///     reserves more counters for its events
/// @param level the highest feature level whose data the directory may hold
public record Identity(NodeId node, long incarnation, long cleanChain, long chainFloor, int level) {

    /// The value of `cleanChain` while the node runs, and after it did not stop cleanly.
    public static final long UNCLEAN = -1;

    /// The level assumed for format 1, which stores no level. It is the level of release 0.4, the last release that
    /// wrote format 1.
    public static final int LEVEL_OF_FORMAT_1 = 9;

    private static final byte[] MAGIC = {'M', 'U', 'R', 'M', 'U', 'R', 'I', 'D'};
    private static final int FORMAT = 2;
    private static final String THIS_RELEASE = Release.ofThisProgram().name();

    public ActorId actor() {
        return new ActorId(node, incarnation);
    }

    public boolean isClean() {
        return cleanChain != UNCLEAN;
    }

    Identity markedRunning() {
        return new Identity(node, incarnation, UNCLEAN, chainFloor, level);
    }

    Identity markedStoppedAt(long chain) {
        return new Identity(node, incarnation, chain, Math.max(chain, chainFloor), level);
    }

    /// Returns a copy whose chain floor is at least `chain`.
    Identity withChainFloor(long chain) {
        return new Identity(node, incarnation, cleanChain, Math.max(chain, chainFloor), level);
    }

    Identity withLevel(int newLevel) {
        return new Identity(node, incarnation, cleanChain, chainFloor, newLevel);
    }

    byte[] encode() {
        BytesWriter out = new BytesWriter(64).raw(MAGIC);
        // Keep the old format as long as the level allows it, so that the older release can still open the directory.
        if (level == LEVEL_OF_FORMAT_1) {
            out.u16(1);
        } else {
            out.u16(FORMAT).u16(level).bytes(THIS_RELEASE.getBytes(StandardCharsets.UTF_8));
        }
        return out.i64(node.bits())
                .i64(incarnation)
                .i64(cleanChain)
                .i64(chainFloor)
                .toByteArray();
    }

    /// Decodes the contents of an identity file.
    ///
    /// @throws MalformedBytes if the bytes are not an identity
    /// @throws UnknownFormatException if they have an unknown format or a higher feature level
    static Identity decode(byte[] bytes) throws UnknownFormatException {
        BytesReader in = new BytesReader(bytes);
        for (byte expected : MAGIC) {
            if (in.u8() != expected) {
                throw new MalformedBytes("the identity file has an invalid header");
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

    /// Reads and checks the level. The check comes first, because a release with a higher level may change the rest
    /// of the file.
    private static int readLevel(BytesReader in) throws UnknownFormatException {
        int level = in.u16();
        String release = new String(in.bytes(), StandardCharsets.UTF_8);
        if (level > Feature.ownLevel()) {
            throw new UnknownFormatException("the data directory was written by the newer release " + release
                    + " and needs feature level " + level + ", but release " + THIS_RELEASE + " has level "
                    + Feature.ownLevel() + ". Nothing was changed: use release " + release + " or a later one");
        }
        return level;
    }
}
