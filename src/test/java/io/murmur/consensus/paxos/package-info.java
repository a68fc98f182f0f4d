/// Tests of the registers of `paxos` namespaces.
@NullMarked
package io.murmur.consensus.paxos;

import org.jspecify.annotations.NullMarked;
