package io.murmur.storage;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;

/// Identifies the build of this program. The [Identity] file records which build wrote a data directory.
///
/// @param version the version of the jar, or `unpackaged`
/// @param commit the commit that the jar was built from; empty if unknown
/// @param isChanged whether files had been changed since that commit
public record Release(String version, String commit, boolean isChanged) {

    private static final String COMMIT_PROPERTY = "git.commit.id.abbrev";

    public static Release ofThisProgram() {
        String version = Release.class.getPackage().getImplementationVersion();
        if (version == null) {
            return new Release("unpackaged", "", false);
        }
        Config build = ConfigFactory.parseResources(Release.class, "/git.properties");
        return build.hasPath(COMMIT_PROPERTY)
                ? new Release(
                        version,
                        build.getString(COMMIT_PROPERTY),
                        build.getString("git.dirty").equals("true"))
                : new Release(version, "", false);
    }

    /// Returns the name by which messages and the identity file refer to this release.
    String name() {
        return commit.isEmpty() ? "unknown" : commit;
    }
}
