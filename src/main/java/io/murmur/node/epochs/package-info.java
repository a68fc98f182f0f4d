/// What connects the epochs of a cluster with a running node: asking to join, storing and applying each epoch, and what
/// operators see and order with `murmur plan`. The rules are in `cluster.plan` and `consensus.steward`.
@NullMarked
package io.murmur.node.epochs;

import org.jspecify.annotations.NullMarked;
