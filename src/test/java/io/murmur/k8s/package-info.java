/// Checks the Kubernetes manifests as kustomize and Helm render them, without a cluster.
///
/// Start with [ManifestTest]. [Manifests] rejects the errors that strict validation finds: unknown and missing
/// fields, wrong types and duplicate keys. [SemanticChecks] checks properties that a schema cannot express. The tests
/// are skipped if kubectl with kustomize 5 is not installed.
///
/// [ChartTest] renders the Helm chart with the real Helm, and [ChartUpgradeTest] does so against a [FakeApiServer].
/// [ChartDriftTest] compares the chart with the kustomize files. These tests are skipped if Helm is not installed.
@NullMarked
package io.murmur.k8s;

import org.jspecify.annotations.NullMarked;
