/// Implements `murmur transactions`, which lists and resolves blocked two-phase transactions.
@NullMarked
package io.murmur.cli.transactions;

import org.jspecify.annotations.NullMarked;
