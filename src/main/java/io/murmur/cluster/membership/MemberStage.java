package io.murmur.cluster.membership;

/// The place of a member's process in its life cycle, which Pekko Cluster carries. Only steps that can wait use it.
public enum MemberStage {

    /// Pekko Cluster has not accepted the process yet, and [MembershipLimits#pekkoWaitMillis] have not passed.
    JOINING,

    /// The members of the Pekko cluster have agreed that the process is up, and it is reachable there.
    UP,

    /// The process is not up in Pekko Cluster, and no step waits for that. This is also the stage of an unknown
    /// process, and of one of an earlier release.
    OUTSIDE,

    /// The process has begun an orderly shutdown. It keeps this stage after it has ended.
    LEAVING
}
