/// `murmur plan`: nodes that join and leave, and other changes of a running cluster.
@NullMarked
package io.murmur.cli.plan;

import org.jspecify.annotations.NullMarked;
