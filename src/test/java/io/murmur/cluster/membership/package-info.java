/// Tests of membership by inputs and outputs. Each test runs one member and sends it the messages of its peers.
@NullMarked
package io.murmur.cluster.membership;

import org.jspecify.annotations.NullMarked;
