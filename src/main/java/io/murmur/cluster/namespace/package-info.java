/// The settings of namespaces, and which namespace a key belongs to.
@NullMarked
package io.murmur.cluster.namespace;

import org.jspecify.annotations.NullMarked;
