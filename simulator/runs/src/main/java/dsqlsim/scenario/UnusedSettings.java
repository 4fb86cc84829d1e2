package dsqlsim.scenario;

import dsqlsim.ledger.Settings;
import dsqlsim.vocabulary.Warning;
import dsqlsim.vocabulary.WarningKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The settings that a scenario sets, although their mechanism is off. */
public final class UnusedSettings {
    private static final String REPOINT = "self-managed.repoint";

    /** Behind the proxy, that setting still delays a restore. It therefore gets a warning, but does not count as unused. */
    private static final SettingCondition FAILOVER_REPOINTS = new SettingCondition(
            Pattern.compile(REPOINT),
            "!self-managed.repoint, !agents, self-managed.proxy=off",
            "It delays only recoveries by an operator. If no proxy follows the leader, set self-managed.proxy to off",
            false);

    private final Scenario.Source source;
    private final Set<String> sweptPaths;
    private final boolean proxyRepoints;

    /** By the id of each such setting, the first condition that it does not meet. */
    private final Map<String, SettingCondition> unmet = new LinkedHashMap<>();

    public UnusedSettings(Scenario scenario) {
        source = scenario.source();
        sweptPaths =
                scenario.sweep() == null ? Set.of() : scenario.sweep().vary().keySet();
        Settings values = scenario.settings().remembering();
        proxyRepoints = scenario.topology().design().selfOperated() && !FAILOVER_REPOINTS.holds(scenario, values);
        for (Settings.Setting setting : values.all()) {
            String id = setting.assumption().id();
            if (setting.overridden()) {
                SettingCondition.firstUnmet(id, scenario, values).ifPresent(each -> unmet.put(id, each));
            }
        }
    }

    /** Keeps only the settings that none of a file's variants on several architectures uses. Returns this object. */
    public UnusedSettings alsoIn(List<Scenario> variants) {
        for (Scenario variant : variants) {
            Map<String, SettingCondition> other = new UnusedSettings(variant).unmet;
            for (String id : ids()) {
                if (!other.containsKey(id) && variant.settings().overridden(id)) {
                    unmet.remove(id);
                } else if (other.containsKey(id) && unmet.get(id).foreign()) {
                    unmet.put(id, other.get(id));
                }
            }
        }
        return this;
    }

    /** Leaves out the settings of other architectures, which a file for a comparison may hold. Returns this object. */
    public UnusedSettings withoutForeign() {
        ids().stream().filter(id -> unmet.get(id).foreign()).forEach(unmet::remove);
        return this;
    }

    public List<String> ids() {
        return new ArrayList<>(unmet.keySet());
    }

    /** Returns the notice of retired settings, and a located warning for each other setting that the user wrote. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        RetiredSettings.notice(source, sweptPaths).ifPresent(warnings::add);
        warnings.addAll(warnings(id -> true));
        return warnings;
    }

    /** Returns the warnings on the settings that an override wrote. */
    public List<String> warningsOnOverrides() {
        return warnings(this::isOverride);
    }

    private List<String> warnings(Predicate<String> wanted) {
        List<String> warnings = new ArrayList<>();
        unmet.forEach((id, condition) -> location(id)
                .filter(at -> wanted.test(id))
                .ifPresent(at -> warnings.add(id + " has no effect (" + at + "). " + condition.advice())));
        if (proxyRepoints && wanted.test(REPOINT)) {
            location(REPOINT)
                    .ifPresent(at -> warnings.add(REPOINT + " has no effect on an automatic failover (" + at + "). "
                            + FAILOVER_REPOINTS.advice()));
        }
        return warnings;
    }

    /** Returns {@link Scenario#assumed} without the warnings of this class, for a command that simulates several variants. */
    public static List<Warning> otherWarnings(Scenario scenario) {
        List<String> unused = new UnusedSettings(scenario).warnings();
        List<Warning> warnings = new ArrayList<>(scenario.warnings());
        warnings.removeIf(each -> unused.contains(each.text()));
        scenario.doubts().forEach(each -> warnings.add(new Warning(WarningKind.REPEATED_DOUBT, each.text())));
        return warnings;
    }

    private static Pattern key(String id) {
        return Pattern.compile("(?:^|[\\s{,\"']|settings[.])(" + id + ")[\"']?\\s*[:=]");
    }

    private boolean isOverride(String id) {
        return source.overrides().stream()
                .anyMatch(each -> key(id).matcher(each).find());
    }

    /** Returns nothing for a value that an import or a command has set. The text is searched, because every run asks. */
    private Optional<String> location(String id) {
        if (isOverride(id)) {
            return Optional.of("--set");
        }
        Pattern key = key(id);
        String at = null;
        boolean belowSettings = false;
        String[] lines = source.text().toLowerCase(Locale.ROOT).split("\n", -1);
        // A match above 'settings' counts only if none follows. It is then the target of an alias.
        for (int i = 0; i < lines.length; i++) {
            belowSettings |= lines[i].startsWith("settings");
            Matcher found = key.matcher(lines[i].contains(id) ? lines[i].replaceFirst("(^|\\s)#.*", "") : "");
            if (found.find()) {
                at = lines[i].contains(ValueOrigin.IMPORT_NOTE)
                        ? null
                        : SharedText.path(source.path()) + ":" + (i + 1) + ":" + (found.start(1) + 1);
                if (belowSettings) {
                    break;
                }
            }
        }
        return Optional.ofNullable(at);
    }
}
