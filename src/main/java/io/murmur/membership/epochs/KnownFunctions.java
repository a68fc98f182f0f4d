package io.murmur.membership.epochs;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.script.Catalog;

/// The function libraries of this node's latest epoch, in decoded form. Thread-safe.
public final class KnownFunctions {

    private volatile Catalog.Versioned current = Catalog.Versioned.NONE;

    public KnownFunctions(FormedCluster epoch) {
        applyEpoch(epoch);
    }

    public Catalog.Versioned get() {
        return current;
    }

    /// Takes the libraries of an epoch. Must be called before the groups of that epoch are opened, because a new group
    /// accepts any version.
    public void applyEpoch(FormedCluster epoch) {
        current = new Catalog.Versioned(catalogOf(epoch), epoch.functionsVersion());
    }

    Catalog catalogOf(FormedCluster epoch) {
        Catalog.Versioned known = current;
        return known.version() == epoch.functionsVersion()
                ? known.catalog()
                : Catalog.decode(epoch.functions().content());
    }
}
