/// Tests of whole nodes that run in the test's process, and of the classes that assemble a node.
@NullMarked
package io.murmur.node;

import org.jspecify.annotations.NullMarked;
