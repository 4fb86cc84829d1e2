package dsqlsim.fault;

import dsqlsim.architecture.Maintenance;
import dsqlsim.fault.Targets.FaultScope;
import dsqlsim.yaml.Cursor;
import dsqlsim.yaml.Shape;
import java.util.List;
import java.util.Optional;

/** An in-place upgrade of the database engine to a new major or minor version. */
public record Upgrade(boolean major) implements MaintenanceAction {
    private static final Shape<String> VERSION = Shape.word(List.of("major", "minor"));

    static final FaultKind KIND = FaultKind.of(
                    "upgrade",
                    "An operator upgrades Aurora in place. The upgrade ends by itself; 'for' sets its duration.",
                    "upgrade: {version: major}",
                    Upgrade::parse)
            .aurora(
                    "All instances drop their connections and are offline until the upgrade ends.",
                    "A major upgrade takes all regions offline. A minor upgrade takes the secondary regions offline, and then the primary.");

    static Action parse(Cursor yaml, FaultScope scope) {
        return yaml.byForm(
                "major, minor or a mapping with 'version'",
                each -> of(each.value(VERSION)),
                null,
                each -> each.record(fields -> of(fields.optional("version", "Kind of the new version. Default: major.")
                        .or("major", VERSION))));
    }

    private static Action of(String version) {
        return new Upgrade(version.equals("major"));
    }

    @Override
    public Optional<String> start(Maintenance maintenance, long workNanos, Maintenance.Listener listener) {
        return maintenance.upgrade(major, workNanos, listener);
    }

    @Override
    public String describe() {
        return (major ? "major" : "minor") + " version, in place";
    }
}
