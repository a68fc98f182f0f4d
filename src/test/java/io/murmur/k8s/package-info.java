/// Checks the Kubernetes manifests as kustomize renders them, without a cluster.
///
/// Start with [ManifestTest]. [Manifests] rejects the errors that strict validation finds: unknown and missing
/// fields, wrong types and duplicate keys. [SemanticChecks] checks properties that a schema cannot express. The tests
/// are skipped if kubectl with kustomize 5 is not installed.
@NullMarked
package io.murmur.k8s;

import org.jspecify.annotations.NullMarked;
