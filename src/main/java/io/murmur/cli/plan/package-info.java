/// Implements `murmur plan`, which adds and removes nodes and makes other changes to a running cluster.
@NullMarked
package io.murmur.cli.plan;

import org.jspecify.annotations.NullMarked;
