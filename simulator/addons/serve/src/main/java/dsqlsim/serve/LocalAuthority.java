package dsqlsim.serve;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import com.google.common.net.InetAddresses;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.Locale;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** A certificate authority for one machine. It signs the server's certificate, so that clients can verify it. */
final class LocalAuthority {
    private static final String NAME = "dsqlsim local CA";
    private static final byte[] ECDSA_WITH_SHA256 = Der.sequence(Der.oid("2a8648ce3d040302"));
    private static final byte[] CRITICAL = Der.hex("0101ff");

    private final Path certificateFile;
    private final Certificate certificate;
    private final PrivateKey key;

    /** Loads the authority of a directory, or creates it there. Its key is stored only if {@code keep} is true. */
    LocalAuthority(Path directory, boolean keep) throws IOException, GeneralSecurityException {
        certificateFile = Files.createDirectories(directory).resolve("ca.pem").toAbsolutePath();
        Path keyFile = directory.resolve("ca-key.pem");
        if (Files.exists(certificateFile) || Files.exists(keyFile)) {
            if (!Files.exists(certificateFile) || !Files.exists(keyFile)) {
                throw new IOException("expected both ca.pem and ca-key.pem in " + directory + ", or neither");
            }
            certificate = parse(Files.readAllBytes(certificateFile));
            byte[] encoded =
                    Base64.getMimeDecoder().decode(Files.readString(keyFile).replaceAll("-----.*-----", ""));
            key = KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(encoded));
            return;
        }
        KeyPair pair = newKeys();
        key = pair.getPrivate();
        certificate = sign(
                NAME,
                pair.getPublic(),
                pair.getPublic(),
                Duration.ofDays(3650),
                extension("551d13", CRITICAL, Der.sequence(Der.hex("0101ff"))), // It is an authority.
                extension("551d0f", CRITICAL, Der.hex("03020106"))); // It signs certificates.
        if (keep) {
            Files.createFile(
                    keyFile, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.writeString(keyFile, pem("PRIVATE KEY", key.getEncoded()));
        }
        Files.writeString(certificateFile, pem("CERTIFICATE", certificate.getEncoded()));
    }

    /** The file that clients must trust. */
    Path certificateFile() {
        return certificateFile;
    }

    /** Creates a server certificate for host names and addresses. */
    SSLContext serverContext(Collection<String> hosts) throws GeneralSecurityException, IOException {
        byte[][] names = hosts.stream()
                .map(host -> InetAddresses.isInetAddress(host)
                        ? Der.value(0x87, InetAddresses.forString(host).getAddress())
                        : Der.value(0x82, host.getBytes(US_ASCII)))
                .toArray(byte[][]::new);
        KeyPair pair = newKeys();
        Certificate server = sign(
                "localhost",
                pair.getPublic(),
                certificate.getPublicKey(),
                Duration.ofDays(365),
                extension("551d11", new byte[0], Der.sequence(names)),
                extension("551d25", new byte[0], Der.sequence(Der.oid("2b06010505070301")))); // For TLS servers.
        char[] password = new char[0];
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("server", pair.getPrivate(), password, new Certificate[] {server, certificate});
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, password);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), new TrustManager[0], null);
        return context;
    }

    private Certificate sign(
            String subject, PublicKey subjectKey, PublicKey issuerKey, Duration validity, byte[] first, byte[] second)
            throws GeneralSecurityException {
        Instant now = Instant.now();
        byte[] extensions = Der.sequence(
                first,
                second,
                extension("551d0e", new byte[0], Der.value(Der.OCTET_STRING, keyId(subjectKey))),
                extension("551d23", new byte[0], Der.sequence(Der.value(0x80, keyId(issuerKey)))));
        byte[] content = Der.sequence(
                Der.value(0xa0, Der.hex("020102")), // Version 3.
                Der.value(
                        Der.INTEGER,
                        new BigInteger(120, new SecureRandom()).setBit(120).toByteArray()),
                ECDSA_WITH_SHA256,
                name(NAME),
                Der.sequence(time(now.minus(Duration.ofDays(1))), time(now.plus(validity))),
                name(subject),
                subjectKey.getEncoded(),
                Der.value(0xa3, extensions));
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(key);
        signature.update(content);
        return parse(
                Der.sequence(content, ECDSA_WITH_SHA256, Der.value(Der.BIT_STRING, new byte[1], signature.sign())));
    }

    private static KeyPair newKeys() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        return generator.generateKeyPair();
    }

    private static byte[] extension(String oid, byte[] critical, byte[] value) {
        return Der.sequence(Der.oid(oid), critical, Der.value(Der.OCTET_STRING, value));
    }

    private static byte[] keyId(PublicKey key) {
        return Arrays.copyOf(Hashing.sha256().hashBytes(key.getEncoded()).asBytes(), 20);
    }

    private static byte[] name(String commonName) {
        return Der.sequence(Der.value(
                Der.SET, Der.sequence(Der.oid("550403"), Der.value(Der.UTF8_STRING, commonName.getBytes(UTF_8)))));
    }

    private static byte[] time(Instant instant) {
        DateTimeFormatter format =
                DateTimeFormatter.ofPattern("yyMMddHHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
        return Der.value(Der.UTC_TIME, format.format(instant).getBytes(US_ASCII));
    }

    private static Certificate parse(byte[] encoded) throws GeneralSecurityException {
        return CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded));
    }

    private static String pem(String type, byte[] encoded) {
        return "-----BEGIN " + type + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(encoded) + "\n-----END " + type
                + "-----\n";
    }
}
