package io.murmur.storage;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;

/// The release of the running program.
final class ThisRelease {

    /// The commit that the program was built from, as `murmur --version` prints it.
    static final String NAME = readName();

    private ThisRelease() {}

    private static String readName() {
        String commitKey = "git.commit.id.abbrev";
        Config buildProperties = ConfigFactory.parseResources(ThisRelease.class, "/git.properties");
        return buildProperties.hasPath(commitKey) ? buildProperties.getString(commitKey) : "unknown";
    }
}
