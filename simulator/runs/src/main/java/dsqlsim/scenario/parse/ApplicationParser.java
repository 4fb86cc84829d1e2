package dsqlsim.scenario.parse;

import dsqlsim.ledger.Ledger;
import dsqlsim.ledger.Settings;
import dsqlsim.ledger.Shapes;
import dsqlsim.random.Distribution;
import dsqlsim.workload.ApplicationSpec;
import dsqlsim.workload.ApplicationSpec.SwitchKind;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.yaml.Cursor;
import dsqlsim.yaml.Shape;
import dsqlsim.yaml.ShapeKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;

/** Reads {@code application} of a workload. */
final class ApplicationParser {
    private static final String NONE = "none";

    private final List<String> regions;
    private final Settings settings;

    ApplicationParser(List<String> regions, Settings settings) {
        this.regions = regions;
        this.settings = settings;
    }

    /** {@code endpointOf} gives the endpoint that a standby in a region prefers, or null if the routing names a home. */
    ApplicationSpec parse(Cursor yaml, String region, UnaryOperator<String> endpointOf) {
        return yaml.byForm(
                "'external', or the standby and its switch",
                each -> {
                    Shape<String> word = Shape.word(List.of("external"));
                    String expected = "'external' for clients that never fail, or {standby: none} for no standby";
                    each.value(new Shape<>(
                            ShapeKind.OTHER, expected, word.read(), word.fallback(), word.schema(), word.words()));
                    return ApplicationSpec.EXTERNAL;
                },
                null,
                each -> each.record(fields -> fields(fields, region, endpointOf)));
    }

    private ApplicationSpec fields(Cursor fields, String region, UnaryOperator<String> endpointOf) {
        for (String id : Ledger.ids()) {
            if (id.startsWith("application.")) {
                fields.adviseOn(List.of(id, id.substring(id.indexOf('.') + 1)), "set " + id + " under 'settings'");
            }
        }
        Cursor standbyField = fields.optional("standby", "The region to which users move, or 'none'. Default: none.");
        Cursor capacityField = fields.optional(
                "capacity", "The share of this workload's requests that the standby serves at once. Default: 100%.");
        Cursor scaleUpField = fields.optional(
                "scale-up", "Time from the first moved request until the standby serves all requests. Default: never.");
        Cursor scaleFirstField =
                fields.optional("scale-first", "With true, the traffic switch waits for the scale-up. Default: false.");
        Cursor switchField = fields.optional("switch", "The mechanism that moves the users. Default: dns.");
        Cursor probeField = fields.optional(
                "probe",
                "The health check tests only the instances (shallow), or also the database (deep). Default: deep.");
        Cursor decisionField = fields.optional(
                "decision-time",
                "For an operator: time from the failed health check to the switch. Default: monitoring.reaction.");
        List<String> choices = new ArrayList<>(regions);
        choices.add(NONE);
        String standby = standbyField.or(NONE, Shapes.anyRegion(choices));
        SwitchKind kind = SwitchKind.valueOf(switchField
                .or("dns", Shape.word(List.of("dns", "accelerator", "operator")))
                .toUpperCase(Locale.ROOT));
        ApplicationSpec spec = new ApplicationSpec(
                false,
                standby.equals(NONE) ? null : standby,
                capacityField.or(1.0, Shape.SHARE),
                scaleUpField.or(WorkloadSpec.NONE, Shape.DURATION.orKeyword("never", WorkloadSpec.NONE)),
                kind,
                probeField.or("deep", Shape.word(List.of("deep", "shallow"))).equals("deep"),
                decisionField.or(
                        kind == SwitchKind.OPERATOR ? settings.distribution("monitoring.reaction") : Distribution.ZERO,
                        Shapes.DISTRIBUTION),
                standby.equals(NONE) ? null : endpointOf.apply(standby),
                scaleFirstField.or(false, Shape.SWITCH));
        if (standbyField.refused()) {
            return spec;
        }
        if (standby.equals(region)) {
            standbyField.reject("expected a region other than the workload's own, " + region);
        }
        for (Cursor each : List.of(capacityField, scaleUpField, scaleFirstField, switchField, probeField)) {
            if (each.present() && !standbyField.present()) {
                each.reject("applies only with a 'standby' region");
            }
        }
        if (spec.scaleFirst()
                && spec.capacity() < 1
                && spec.scaleUpNanos() == WorkloadSpec.NONE
                && !scaleUpField.refused()) {
            scaleFirstField.reject("needs a 'scale-up' time");
        }
        if (decisionField.present() && kind != SwitchKind.OPERATOR && !switchField.refused()) {
            decisionField.reject("applies only with 'switch: operator'");
        }
        return spec;
    }
}
