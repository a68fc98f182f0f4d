/// Feature levels for rolling upgrades, during which the nodes of a cluster run different versions.
///
/// Each node reports its level with its heartbeats. The *common level* is the lowest level of all members. A feature
/// that all nodes must use at the same time starts when the common level reaches the feature's level. In a cluster
/// that is older than numbered databases, an operator must also switch those on. The common level never falls, so a
/// feature stays on. A member that was offline learns the common level from any other member.
///
/// An upgraded node reports the level of its data directory, and raises that level only when all members support a
/// higher one. Until then the previous release can still open the directory, and never finds data of the new level in
/// it.
///
/// Start with [FeatureAgreement]. Other packages check for a feature with [CommonFeatures].
@NullMarked
package io.murmur.cluster.features;

import org.jspecify.annotations.NullMarked;
