package dsqlsim.run.conclude;

import dsqlsim.ledger.Assumption;
import dsqlsim.ledger.AwsRegion;
import dsqlsim.ledger.Ledger;
import dsqlsim.ledger.RegionLatency;
import java.util.ArrayList;
import java.util.List;

/**
 * The identifier of the simulation model. Figures from two builds are comparable only if their identifiers are equal.
 *
 * <p>The identifier is a hash of the default parameter values and of a digest of reference runs. A changed parameter changes it at once.
 * After a change to the code, {@code ModelIdTest} fails until the digest is updated.
 */
public final class ModelId {
    /** Digest of the reference runs. {@code ModelIdTest} rewrites this line when it runs with {@code -Ddsqlsim.update=true}. */
    static final String REFERENCE_RUNS = "a380cfe5676d0d35";

    private static final String CURRENT = of(REFERENCE_RUNS, parameters());

    private ModelId() {}

    /** Returns the identifier of this build's model: 12 hexadecimal digits. */
    public static String current() {
        return CURRENT;
    }

    /** Returns a phrase for a stored identifier, such as "model 1f2e3d4c5b6a". Files from before identifiers existed have null. */
    public static String describe(String model) {
        return model == null ? "an earlier model without an identifier" : "model " + model;
    }

    static String of(String referenceRuns, List<String> parameters) {
        return digest(referenceRuns + "\n" + String.join("\n", parameters)).substring(0, 12);
    }

    /** Returns the 64-bit FNV-1a hash of a text, as 16 hexadecimal digits. */
    static String digest(String text) {
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * 0x100000001b3L;
        }
        String digits = Long.toHexString(hash);
        return "0".repeat(16 - digits.length()) + digits;
    }

    /** Lists the values that runs read from the parameter files. Descriptions and sources do not affect the identifier. */
    static List<String> parameters() {
        List<String> lines = new ArrayList<>();
        for (Assumption each : Ledger.all()) {
            lines.add(String.join(" ", each.id(), each.awsSingle(), each.awsMulti(), each.ideal()));
        }
        for (RegionLatency each : RegionLatency.all()) {
            lines.add(each.from() + " " + each.to() + " " + each.p50Nanos() + " " + each.p99Nanos());
        }
        for (AwsRegion each : AwsRegion.all()) {
            // Rounded, because JDKs and browsers print doubles differently.
            lines.add(each.name() + " " + Math.round(each.latitude() * 1e4) + " " + Math.round(each.longitude() * 1e4));
        }
        return lines;
    }
}
