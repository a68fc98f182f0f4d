package io.murmur.server.http.status;

import java.util.List;

/// The response to the action `rebuild-region` of `/plan`.
///
/// @param epoch the latest epoch. After a rebuild has begun, a node that has reached it has discarded its old data
/// @param discards whether the action discards the leaderless data; false if an earlier one has done so
/// @param mayLoseKeys whether there may be keys among that data
/// @param notes what the operator must do in other regions, or should know
public record RebuildDocument(long epoch, boolean discards, boolean mayLoseKeys, List<String> notes) {

    public static final String ACTION = "rebuild-region";

    /// The mode that changes nothing.
    public static final String CHECK = "check";

    /// The mode that rebuilds a region only if no key is lost by that.
    public static final String IF_EMPTY = "if-empty";

    public static final String ACCEPT_LOSS = "accept-loss";
    public static final List<String> MODES = List.of(CHECK, IF_EMPTY, ACCEPT_LOSS);
}
