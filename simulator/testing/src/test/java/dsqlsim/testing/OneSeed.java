package dsqlsim.testing;

import java.util.stream.Stream;

/** States {@code repeat: 1} for a test that is not about further seeds, so that no pass is confirmed. */
public final class OneSeed {
    /** The statement as an override, for the Java API and for {@code --set}. */
    public static final String OVERRIDE = "repeat=1";

    private OneSeed() {}

    /** Returns a scenario's text with the key at its end, so that its lines keep their numbers. */
    public static String scenario(String text) {
        return text.stripTrailing() + "\nrepeat: 1\n";
    }

    /** Returns a command's arguments with the override. Use it for a bundled or stored scenario. */
    public static String[] arguments(String... arguments) {
        return Stream.concat(Stream.of(arguments), Stream.of("--set", OVERRIDE)).toArray(String[]::new);
    }
}
