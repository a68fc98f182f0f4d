package io.murmur.cluster.linked;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// A reason why no data, or not all data, crosses a link. Immutable.
///
/// @param node the node at fault, or null if the fault is not that of one node. A node of the other region is named
///     `link/node`
/// @param text the explanation for operators
public record LinkFault(
        Direction direction, Cause cause, @Nullable String node, String text) {

    /// Which connections fail, as seen from this region.
    public enum Direction {
        OUTGOING,
        INCOMING,
        BOTH
    }

    /// The kind of a fault. Heartbeats carry its name.
    public enum Cause {
        /// A connection cannot be opened, or carries nothing.
        NETWORK,
        /// The user, its password or its rules are wrong.
        LOGIN,
        TLS,
        /// The regions' links, namespaces or members do not fit together.
        SETTINGS,
        /// A region has lost writes that it had sent or confirmed.
        WENT_BACK,
        /// The other region is connected to another copy of this one.
        SECOND_COPY,
        /// Two of the regions are not linked with each other.
        MISSING_LINK
    }

    /// Ends the text of a missing link if it is this region's.
    public static final String MISSING_HERE = ", and this region is not";

    /// Returns a fault that concerns the regions as a whole.
    static LinkFault ofRegions(Cause cause, String text) {
        return new LinkFault(Direction.BOTH, cause, null, text);
    }

    /// Returns the word for a direction or a cause in JSON and in the labels of metrics.
    public static String wordOf(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
