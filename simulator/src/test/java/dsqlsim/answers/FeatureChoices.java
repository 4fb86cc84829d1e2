package dsqlsim.answers;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** The random choices of one generated system. Named choices are its features, whose pairs a campaign covers. */
final class FeatureChoices {
    private final SplittableRandom random;
    private final Map<String, String> fixed;
    private final Map<String, String> features = new TreeMap<>();

    FeatureChoices(long seed, Map<String, String> fixed) {
        this.random = new SplittableRandom(seed);
        this.fixed = fixed;
    }

    String feature(String name, String... values) {
        features.put(name, fixed.getOrDefault(name, any(values)));
        return get(name);
    }

    /** Returns the value of a feature, or an empty string if the system lacks it. */
    String get(String name) {
        return features.getOrDefault(name, "");
    }

    String any(String... values) {
        return values[random.nextInt(values.length)];
    }

    int between(int least, int most) {
        return random.nextInt(least, most + 1);
    }

    /** Returns a further entry of a YAML mapping in one of five cases, and otherwise nothing. */
    String sometimes(String... entries) {
        return random.nextInt(5) == 0 ? ", " + any(entries) : "";
    }

    List<String> pairs() {
        List<String> all = features.entrySet().stream().map(Object::toString).toList();
        List<String> pairs = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            for (int j = 0; j < i; j++) {
                pairs.add(all.get(j) + " " + all.get(i));
            }
        }
        return pairs;
    }
}
