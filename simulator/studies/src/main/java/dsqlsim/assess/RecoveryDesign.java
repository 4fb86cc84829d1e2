package dsqlsim.assess;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.assess.matrix.TimerMargins;
import dsqlsim.ledger.Settings;
import dsqlsim.ledger.StatedBackups;
import dsqlsim.refit.OperatorPolicy;
import dsqlsim.report.AssessmentResult.DesignPart;
import dsqlsim.scenario.RdsInstance;
import dsqlsim.service.MonitorSpec;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.RdsDeployment;
import dsqlsim.workload.ApplicationSpec;
import dsqlsim.workload.ApplicationSpec.SwitchKind;
import dsqlsim.workload.WorkloadSpec;
import java.util.ArrayList;
import java.util.List;

/** Describes the means by which a system recovers: replicas, standby applications, operators and backups. */
final class RecoveryDesign {
    private final SystemFile system;
    private final Settings settings;
    private final String home;
    private final List<DesignPart> parts = new ArrayList<>();

    private RecoveryDesign(SystemFile system) {
        this.system = system;
        settings = system.settings();
        home = system.regions().get(0);
    }

    static List<DesignPart> of(SystemFile system) {
        RecoveryDesign design = new RecoveryDesign(system);
        system.servingRegions().forEach(design::database);
        system.scenario().workloads().forEach(design::application);
        design.operator();
        design.backups();
        return design.parts;
    }

    private void add(String kind, String region, String label, String text) {
        parts.add(new DesignPart(kind, region, label, text, false));
    }

    private void database(String region) {
        RdsDeployment rds = RdsInstance.of(system.scenario());
        String proxy = settings.text("aurora.driver").equals("proxy") ? " Clients connect through RDS Proxy." : "";
        String label = "reads and writes";
        String text = "Each region accepts writes, and replicates them asynchronously.";
        if (system.is(Family.DSQL)) {
            text = system.witness() == null
                    ? "Commits are replicated synchronously across zones. Failover within the region is automatic."
                    : "Each region accepts writes. Replication is synchronous, and failover is automatic.";
        } else if (rds.isRds()) {
            label = rds.designLabel;
            String standby = switch (rds) {
                case SINGLE_AZ -> "It has no standby, so an operator must restore it after the loss of its zone.";
                case CLUSTER -> "Its standbys serve reads, and failover is automatic.";
                default -> "Its standby serves no reads, and failover is automatic.";
            };
            text = "An " + rds.titleOr("") + (rds.isInstance() ? " instance" : "") + " runs in " + home + ". " + standby
                    + proxy;
        } else if (system.is(Family.AURORA) && region.equals(home)) {
            String readers = Figures.counted(Math.round(settings.number("aurora.readers")), "reader");
            label = "writer, " + readers;
            text = "The writer runs in " + home + ", with "
                    + (settings.number("aurora.readers") == 0 ? "no reader" : readers) + " that Aurora can promote."
                    + proxy;
        } else if (system.is(Family.AURORA)) {
            label = settings.on("aurora-global.headless") ? "headless secondary" : "secondary";
            text = "The " + label + " in " + region + " is an asynchronous copy, which an operator must promote.";
        } else if (system.is(Family.SELF_MANAGED)
                && settings.text("self-managed.standby").equals("none")) {
            label = "one server";
            text = "The server has no standby, so an operator must rebuild it from a backup.";
        } else if (system.is(Family.SELF_MANAGED)) {
            String standbys = Figures.counted(Math.round(settings.number("self-managed.standbys")), "standby");
            label = "primary, " + standbys;
            text = "The primary has " + standbys + " outside its zone. Replication is "
                    + (settings.text("self-managed.standby").equals("sync") ? "synchronous" : "asynchronous")
                    + ", and failover is " + settings.text("self-managed.failover") + ".";
        }
        add("database", region, label, text);
    }

    private void application(WorkloadSpec workload) {
        ApplicationSpec application = workload.application();
        String name = "'" + workload.name() + "'";
        if (!workload.hosted() || application.standby() == null) {
            String text = workload.hosted() ? " has no standby in another region." : " is assumed never to fail.";
            add("standby", null, "none", "The application of " + name + text);
            return;
        }
        String capacity = Figures.share(application.capacity());
        String text = name + " has a standby in " + application.standby() + " with " + capacity + " of its capacity.";
        if (application.capacity() < 1 && application.scaleUpNanos() != WorkloadSpec.NONE) {
            text += " It scales up in " + Figures.duration(application.scaleUpNanos() / 1e9) + ".";
        }
        add("standby", application.standby(), capacity + " capacity", text);
        SwitchKind kind = application.switchKind();
        String means = kind == SwitchKind.OPERATOR
                ? "an operator"
                : kind == SwitchKind.DNS ? "DNS failover" : "Global Accelerator";
        add("switch", workload.region(), "by " + means, "The users of " + name + " are moved by " + means + ".");
    }

    private void operator() {
        List<MonitorSpec> monitors = system.scenario().around().monitors();
        for (MonitorSpec each : monitors) {
            String action =
                    each.order() == null ? "It starts no action." : "An operator then orders '" + each.order() + "'.";
            add(
                    "operator",
                    each.region(),
                    "alarm on " + each.watches(),
                    "An alarm in " + each.region() + " watches " + each.watches() + ". " + action);
        }
        if (monitors.isEmpty()) {
            String time = " after " + Figures.duration(OperatorPolicy.outageDecisionNanos(system.scenario()) / 1e9);
            boolean stated = OperatorPolicy.statedNanos(system.scenario(), false)
                            .isPresent()
                    || (system.architecture().selfOperated()
                            && OperatorPolicy.SELF_MANAGED_TIMES.stream().anyMatch(settings::stated));
            add(
                    "operator",
                    home,
                    (stated ? "acts" : "assumed:") + time,
                    "The file states no alarm. An operator is assumed to order each manual step" + time + ".");
        }
    }

    private void backups() {
        boolean own = system.architecture().selfOperated();
        String id = own && (settings.overridden("self-managed.backup-every") || !settings.overridden("backup.every"))
                ? "self-managed.backup-every"
                : "backup.every";
        boolean none = settings.text(id).equals("never");
        boolean continuous = own
                ? !none && !settings.text("self-managed.log-every").equals("never")
                : (system.is(Family.AURORA) || settings.on("backup.point-in-time"))
                        && !StatedBackups.hasEmptyWindow(settings, system.is(Family.DSQL));
        boolean replicated = RdsInstance.replicatesLog(system.scenario());
        String every = none ? "none" : "every " + Figures.duration(TimerMargins.seconds(settings, id));
        String text = (none ? "No backups are scheduled" : "A backup is taken " + every)
                + (settings.overridden(id) ? "" : " (assumed)") + ". Point-in-time recovery is "
                + (continuous ? "on." : "off.");
        boolean planned = replicated || StatedBackups.hasPlan(settings, own);
        boolean remote = own
                && system.regions().size() > 1
                && settings.text("self-managed.backup-place").equals("other-region");
        String place = remote ? system.regions().get(1) : home;
        parts.add(new DesignPart("backups", place, continuous ? "point-in-time recovery" : every, text, !planned));
        String copy = own ? place : settings.text("backup.copy-to");
        if (replicated) {
            add(
                    "backups",
                    copy,
                    "copy in " + copy,
                    "The automated backups and the log are replicated to " + copy + ".");
        } else if (!none && !copy.equals("none") && !copy.equals(home)) {
            add("backups", copy, "copy in " + copy, "A copy of each backup is kept in " + copy + ".");
        }
    }
}
