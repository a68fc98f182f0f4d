/// Tests of `murmur config`.
package io.murmur.cli.config;
