package io.murmur.storage;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;

/// The release of the running program.
final class ThisRelease {

    /// The commit that the program was built from, as `murmur --version` prints it.
    static final String NAME = name();

    private ThisRelease() {}

    private static String name() {
        String commit = "git.commit.id.abbrev";
        Config build = ConfigFactory.parseResources(ThisRelease.class, "/git.properties");
        return build.hasPath(commit) ? build.getString(commit) : "unknown";
    }
}
