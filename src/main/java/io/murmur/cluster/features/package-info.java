/// Feature levels for rolling upgrades, while the nodes of a cluster run different versions.
///
/// Each node reports its level with its heartbeats. The *common level* is the lowest of all members. A feature that all
/// nodes must use at the same time starts when the common level reaches it; numbered databases also wait for an
/// operator in a cluster that existed before them. The common level never falls, so features do not end. A member that
/// was away learns it from any other.
///
/// An upgraded node reports the level of its data directory, which it raises when all members support a higher one.
/// So the previous release can still open the directory until then, and never finds data of the new level in it.
///
/// Entry classes: [FeatureAgreement], and [CommonFeatures] to ask for a feature.
@NullMarked
package io.murmur.cluster.features;

import org.jspecify.annotations.NullMarked;
