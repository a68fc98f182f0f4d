package io.murmur.testkit;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/// The password and the certificate authority of a running cluster, in the forms that clients need.
final class Security {

    private final @Nullable String password;
    private final @Nullable Path authorityFile;

    /// @param password the password of the user `default`; null if there is none
    /// @param authorityFile the file to which the server writes the authority's certificate; null without TLS
    Security(@Nullable String password, @Nullable Path authorityFile) {
        this.password = password;
        this.authorityFile = authorityFile;
    }

    /// Returns the options for `murmur test-cluster`. The password goes into a file in `directory`, because arguments
    /// are visible to all users, and their encoding depends on the locale.
    List<String> prepareOptions(Path directory) throws IOException {
        List<String> options = new ArrayList<>();
        if (password != null) {
            options.add("--password-file=" + Files.writeString(directory.resolve("password"), password));
        }
        if (authorityFile != null) {
            options.add("--tls=" + authorityFile);
        }
        return options;
    }

    /// Returns a URL for Murmur's client.
    String murmurUrl(String addresses, String... parameters) {
        List<String> query = new ArrayList<>(List.of(parameters));
        if (authorityFile != null) {
            query.add("tls-ca=" + percentEncode(authorityFile.toString()));
        }
        return url("murmur", addresses) + (query.isEmpty() ? "" : "?" + String.join("&", query));
    }

    String redisUrl(String address) {
        return url("redis", address);
    }

    private String url(String scheme, String addresses) {
        String login = password == null ? "" : "default:" + percentEncode(password) + "@";
        return scheme + (authorityFile == null ? "://" : "s://") + login + addresses;
    }

    private static String percentEncode(String text) {
        // Only forms use a plus sign for a space.
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    Path authorityFile() {
        if (authorityFile == null) {
            throw new IllegalStateException("The cluster does not use TLS. Call tls() where you create it.");
        }
        return authorityFile;
    }

    SSLContext sslContext() {
        try (InputStream pem = Files.newInputStream(authorityFile())) {
            KeyStore trusted = KeyStore.getInstance("PKCS12");
            trusted.load(null, null);
            trusted.setCertificateEntry(
                    "murmur", CertificateFactory.getInstance("X.509").generateCertificate(pem));
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trusted);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (GeneralSecurityException failure) {
            throw new IllegalStateException("This JVM cannot use the certificate in " + authorityFile, failure);
        }
    }
}
