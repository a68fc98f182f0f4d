package io.murmur.access;

import io.murmur.bytes.MalformedBytes;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/// Creates and checks salted password hashes, in the text form `pbkdf2:rounds:salt:hash`. The input of PBKDF2 is the
/// SHA-256 that Redis stores, so that a `#hash` from Redis can be imported. Thread-safe.
///
/// A check takes milliseconds. After a successful check, the password's HMAC under a random key of this process is
/// cached. The same password is then recognized in microseconds, so that all clients can reconnect at once.
final class Passwords {

    private static final Pattern SALTED = Pattern.compile("pbkdf2:[1-9][0-9]{0,5}:[0-9a-f]{32}:[0-9a-f]{64}");
    private static final Pattern SHA_256 = Pattern.compile("[0-9a-f]{64}");
    private static final String ROUNDS = "20000";
    private static final int SALT_BYTES = 16;
    private static final int HASH_BITS = 256;
    private static final String HMAC = "HmacSHA256";

    private final SecureRandom random = new SecureRandom();
    private final SecretKeySpec processKey = new SecretKeySpec(randomBytes(32), HMAC);
    /// The salt that is used for users that do not exist, so that rejecting them takes as long as a real check.
    private final String dummyPrefix = newPrefix();
    /// The cache: for each salted hash, the HMAC of the password that has matched it.
    private final Map<String, byte[]> verifiedPasswords = new ConcurrentHashMap<>();

    private byte[] randomBytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }

    /// Returns the start of a hash with a random salt.
    String newPrefix() {
        return prefixWith(HexFormat.of().formatHex(randomBytes(SALT_BYTES)));
    }

    private static String prefixWith(String salt) {
        return "pbkdf2:" + ROUNDS + ":" + salt + ":";
    }

    /// Returns whether `text` is a password hash in the format of Redis or Murmur.
    static boolean isHash(String text) {
        return SHA_256.matcher(text).matches() || SALTED.matcher(text).matches();
    }

    /// @throws MalformedBytes if `hash` is not a password hash in the format of Redis or Murmur
    static void check(String hash) {
        if (!isHash(hash)) {
            throw new MalformedBytes("Error in ACL SETUSER modifier '#...': a password hash is what ACL LIST"
                    + " shows, or exactly 64 lowercase hexadecimal characters");
        }
    }

    /// Returns the salt and rounds for a user's new passwords. They are those of its other passwords, so that one
    /// computation checks a password against all of them.
    ///
    /// @param seed names the cluster and the user. The first salt is derived from it, so that nodes that add or
    ///     remove the same password concurrently use the same hash
    static String prefixFor(List<String> existing, String seed) {
        return existing.isEmpty()
                ? prefixWith(sha256(seed.getBytes(StandardCharsets.UTF_8)).substring(0, 2 * SALT_BYTES))
                : prefixOf(existing.getFirst());
    }

    /// Rewrites a rule of `ACL SETUSER` so that it has a salted hash in place of a password. Returns other rules
    /// unchanged. A removal becomes several rules if the user has the password with several salts.
    ///
    /// @param existing the salted hashes that the user already has
    /// @param prefix the salt and rounds for a new password
    static List<String> replacePasswordWithHash(String rule, List<String> existing, String prefix) {
        String argument = rule.isEmpty() ? "" : rule.substring(1);
        // `>` adds and `<` removes a password. `#` adds and `!` removes a hash.
        return switch (rule.isEmpty() ? ' ' : rule.charAt(0)) {
            case '>' -> List.of("#" + hash(sha256(argument.getBytes(StandardCharsets.UTF_8)), prefix));
            case '<' -> removals(sha256(argument.getBytes(StandardCharsets.UTF_8)), existing);
            case '#' -> {
                check(argument);
                yield List.of(SHA_256.matcher(argument).matches() ? "#" + hash(argument, prefix) : rule);
            }
            case '!' -> SHA_256.matcher(argument).matches() ? removals(argument, existing) : List.of(rule);
            default -> List.of(rule);
        };
    }

    private static List<String> removals(String sha256, List<String> existing) {
        List<String> rules = existing.stream()
                .map(Passwords::prefixOf)
                .distinct()
                .map(prefix -> hash(sha256, prefix))
                .filter(existing::contains)
                .map(match -> "!" + match)
                .toList();
        if (rules.isEmpty()) {
            throw new MalformedBytes("The password you are trying to remove from the user does not exist");
        }
        return rules;
    }

    /// Returns the SHA-256 of a password in hexadecimal, as Redis prints it.
    static String sha256(byte[] password) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(password);
            return HexFormat.of().formatHex(hash);
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("this Java has no SHA-256", missing);
        }
    }

    private static String prefixOf(String salted) {
        return salted.substring(0, salted.lastIndexOf(':') + 1);
    }

    private static String hash(String sha256, String prefix) {
        String[] parts = prefix.split(":", -1);
        PBEKeySpec spec = new PBEKeySpec(
                sha256.toCharArray(), HexFormat.of().parseHex(parts[2]), Integer.parseInt(parts[1]), HASH_BITS);
        try {
            byte[] hash = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                    .generateSecret(spec)
                    .getEncoded();
            return prefix + HexFormat.of().formatHex(hash);
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("this Java has no PBKDF2", missing);
        }
    }

    /// Returns the hash in `salted` that matches the password with this SHA-256, or null. Takes milliseconds, even
    /// if `salted` is empty.
    @Nullable
    String findMatch(List<String> salted, String sha256) {
        String computed = hash(sha256, salted.isEmpty() ? dummyPrefix : prefixOf(salted.getFirst()));
        String match = null;
        for (String candidate : salted) {
            String prefix = prefixOf(candidate);
            // Hash again only if the salt or the rounds differ. The loop never ends early, so its time does not
            // reveal which hash matched.
            computed = computed.startsWith(prefix) ? computed : hash(sha256, prefix);
            if (MessageDigest.isEqual(
                    computed.getBytes(StandardCharsets.US_ASCII), candidate.getBytes(StandardCharsets.US_ASCII))) {
                match = candidate;
            }
        }
        if (match != null) {
            verifiedPasswords.put(match, hmac(sha256));
        }
        return match;
    }

    /// Returns whether the cache shows that the password with this SHA-256 matches one of these hashes.
    boolean isCachedMatch(List<String> salted, String sha256) {
        byte[] hmac = hmac(sha256);
        boolean matches = false;
        for (String candidate : salted) {
            byte[] cachedHmac = verifiedPasswords.get(candidate);
            matches |= cachedHmac != null && MessageDigest.isEqual(cachedHmac, hmac);
        }
        return matches;
    }

    private byte[] hmac(String sha256) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(processKey);
            return mac.doFinal(sha256.getBytes(StandardCharsets.US_ASCII));
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("this Java has no " + HMAC, missing);
        }
    }

    /// Removes the cached passwords of all hashes that are not in `salted`.
    void retainCached(Collection<String> salted) {
        verifiedPasswords.keySet().retainAll(salted);
    }
}
