/// Goes through all states of small models. Here are those of designs that no single package carries out.
@NullMarked
package io.murmur.model;

import org.jspecify.annotations.NullMarked;
