/// HyperLogLog sketches, which estimate the number of distinct elements without storing them.
///
/// A sketch has 16,384 registers of 6 bits. The hash and the estimator are those of Redis, so both systems estimate
/// the same number for the same elements.
///
/// Sources: Flajolet, Fusy, Gandouet, Meunier, "HyperLogLog: the analysis of a near-optimal cardinality estimation
/// algorithm", 2007; Ertl, "New cardinality estimation algorithms for HyperLogLog sketches", 2017, algorithm 6 (the
/// estimator of Redis). Entry class: [io.murmur.encoding.hyperloglog.HyperLogLog].
@NullMarked
package io.murmur.encoding.hyperloglog;

import org.jspecify.annotations.NullMarked;
