package io.murmur.membership.rejoin;

import io.murmur.actor.membership.StartsFile;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Links;
import io.murmur.storage.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// This node's part in `murmur rebuild-region`: it discards its leaderless data when it learns of the rebuild, and
/// restarts for that. Thread-safe.
public final class RegionRenewal {

    private static final Logger LOG = LoggerFactory.getLogger(RegionRenewal.class);

    private final DataDirectory data;
    private final Runnable restart;
    private boolean hasBegun;

    public RegionRenewal(DataDirectory data, Runnable restart) {
        this.data = data;
        this.restart = restart;
    }

    /// Begins the renewal if the stored epoch has a rebuild that the data directory has not followed.
    ///
    /// @param mayBeOldCopy whether no member has confirmed that this data directory is current
    /// @return whether the node restarts. This process must then neither apply the epoch nor report it, because the
    ///     other members take that as proof that the old data is gone
    public synchronized boolean beginIfDue(FormedCluster epoch, boolean mayBeOldCopy) throws IOException {
        Links links = epoch.links();
        long rebuild = links.origin().id().low();
        if (hasBegun || !links.isRebuilt() || data.followedRebuild() == rebuild) {
            return hasBegun;
        } else if (!Files.exists(data.file(StartsFile.NAME).path())) {
            data.skipRebuild(rebuild);
            return false;
        }
        // Once the region serves, an empty replica must not. Nor may an old copy vote in consensus, and the others
        // cannot detect one after it has changed its incarnation.
        data.discardLeaderlessData(rebuild, !links.isCopying() || mayBeOldCopy);
        hasBegun = true;
        LOG.warn("An operator has run murmur rebuild-region, so this node restarts without its leaderless data");
        restart.run();
        return true;
    }
}
