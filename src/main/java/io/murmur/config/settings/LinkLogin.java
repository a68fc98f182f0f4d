package io.murmur.config.settings;

import io.murmur.config.ConfigReader;
import io.murmur.transport.tls.TlsFiles;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The settings of `murmur.links`.
///
/// @param regions the links that `murmur plan apply` makes: the URL of each name
/// @param user the user at linked clusters; null for their default user
/// @param files the files for `rediss://`. They include this node's certificate, in case the other side asks for one
public record LinkLogin(
        Map<String, String> regions,
        @Nullable String user,
        @Nullable String password,
        TlsFiles files) {

    private static final String REGIONS = "regions";

    /// Reads the settings. The result must not be used if problems were recorded.
    static LinkLogin read(ConfigReader links, TlsFiles nodeFiles, Path baseDirectory) {
        String allowed =
                "a list such as [\"west=rediss://west.example.com:7378\"], with different names, and without passwords";
        Map<String, String> regions = new TreeMap<>();
        for (String region : links.texts(REGIONS, allowed)) {
            String[] parts = region.split("=", 2);
            if (parts.length != 2
                    || !LinkAddress.isName(parts[0])
                    || LinkAddress.parse(parts[1]) == null
                    || regions.put(parts[0], parts[1]) != null) {
                links.reject(REGIONS, allowed);
                break;
            }
        }
        String user = links.valueOf("user") == null ? null : links.text("user", "the name of a user");
        String password =
                links.valueOf("password") == null ? null : links.text("password", "the password of murmur.links.user");
        if (user != null && password == null) {
            links.reject("password", "the password of murmur.links.user");
        }
        Path authorities = TlsReader.readPath(links, "authorities", baseDirectory);
        return new LinkLogin(
                Collections.unmodifiableMap(regions),
                user,
                password,
                new TlsFiles(
                        nodeFiles.certificate(),
                        nodeFiles.key(),
                        authorities == null ? nodeFiles.authorities() : authorities,
                        nodeFiles.password()));
    }

    /// Hides the password.
    @Override
    public String toString() {
        return regions + " as " + Objects.requireNonNullElse(user, "default");
    }
}
