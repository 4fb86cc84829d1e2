package dsqlsim.assess.internal;

import dsqlsim.architecture.Architecture;
import dsqlsim.architecture.Architecture.Family;
import dsqlsim.compare.Fit;
import dsqlsim.failure.internal.ArchitectureChange;
import dsqlsim.failure.internal.OperatorPolicy;
import dsqlsim.kernel.Durations;
import dsqlsim.ledger.Ledger;
import dsqlsim.yaml.internal.YamlList;
import dsqlsim.yaml.internal.YamlMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Rewrites a file for another architecture. Load and clients stay as they are, as in {@code compare}. */
final class Refit {
    /** Sections that can name roles, regions or faults which the other architecture lacks. */
    private static final List<String> OPTIONAL_SECTIONS = List.of("expect", "sweep", "clocks", "risk");

    /** The parameters of one fact in a managed service, and in a self-managed database. */
    private static final List<List<String>> SAME_FACTS = List.of(
            List.of("backup.data-size", "self-managed.data-size"),
            List.of("backup.every", "self-managed.backup-every"));

    private Refit() {}

    /** Returns the system on another architecture in the same regions; empty if it does not fit. */
    static Optional<SystemFile> to(SystemFile system, Architecture architecture) {
        return Fit.of(system.scenario(), architecture).fits()
                ? to(system, architecture, system.regions())
                : Optional.empty();
    }

    /** Returns the system on an architecture in the given regions. Faults that cannot be expressed there are left out. */
    static Optional<SystemFile> to(SystemFile system, Architecture architecture, List<String> regions) {
        Optional<SystemFile> whole = system.edited(file -> move(file, system, architecture, regions));
        if (whole.isPresent()) {
            return whole;
        }
        Optional<SystemFile> fitted = system.edited(file -> {
            move(file, system, architecture, regions);
            OPTIONAL_SECTIONS.forEach(file::remove);
            file.remove("faults");
        });
        for (YamlMap fault : SystemFile.maps(system.file(), "faults")) {
            Optional<SystemFile> with = fitted.flatMap(
                    each -> each.edited(file -> file.list("faults").add(fault)));
            if (with.isPresent()) {
                fitted = with;
            }
        }
        return fitted;
    }

    /** Returns a sentence that names the sections and faults of a file that a changed copy has lost, if there are any. */
    static Optional<String> omissions(SystemFile before, SystemFile after) {
        YamlMap kept = after.file();
        List<String> lost = new ArrayList<>();
        for (String key : before.file().keys()) {
            if (!key.equals("faults") && !kept.has(key)) {
                lost.add("'" + key + "'");
            }
        }
        int faults =
                before.scenario().faults().size() - after.scenario().faults().size();
        if (faults > 0) {
            lost.add(faults + " of its faults");
        }
        return lost.isEmpty()
                ? Optional.empty()
                : Optional.of("Left out of the file, because it does not fit "
                        + after.architecture().name() + ": " + String.join(", ", lost) + ".");
    }

    /** Only a global database can follow these orders. Elsewhere they would be rejected, and leave the objectives unverified. */
    private static void removeRegionalFailovers(YamlMap file) {
        if (SystemFile.maps(file, "operations").stream().anyMatch(Refit::isRegionalOrder)) {
            file.remove("operations"); // The other steps of a runbook may wait for such an order.
        }
        for (String key : List.of("faults", "monitoring")) {
            if (file.get(key) instanceof YamlList list) {
                list.elements()
                        .removeIf(each -> each instanceof YamlMap entry
                                && (isRegionalOrder(entry)
                                        || entry.get("action") instanceof YamlMap action && isRegionalOrder(action)));
                if (list.elements().isEmpty()) {
                    file.remove(key);
                }
            }
        }
    }

    /** Only DSQL splits shards and partitions. */
    private static void removeResizes(YamlMap file) {
        if (file.get("operations") instanceof YamlList list) {
            list.elements()
                    .removeIf(
                            each -> each instanceof YamlMap entry && (entry.has("split") || entry.has("add-replica")));
            if (list.elements().isEmpty()) {
                file.remove("operations");
            }
        }
    }

    private static boolean isRegionalOrder(YamlMap entry) {
        return Stream.of("failover", "switchover", "promote-reader", "add-instance")
                .anyMatch(entry::has);
    }

    private static void move(YamlMap file, SystemFile system, Architecture architecture, List<String> regions) {
        YamlMap topology = SystemFile.section(file, "topology").put("architecture", architecture.name());
        if (!architecture.span().needsWitness(regions.size())) {
            topology.remove("witness");
        }
        if (!regions.equals(system.regions()) || !topology.has("regions")) {
            topology.put("regions", regions);
        }
        if (architecture.family() != Family.AURORA || !architecture.span().several()) {
            String before = file.toString();
            removeRegionalFailovers(file);
            if (!file.toString().equals(before)) {
                // The removed orders showed how long the operator takes.
                OperatorPolicy.statedNanos(system.scenario(), false)
                        .ifPresent(each -> file.map("settings")
                                .put(OperatorPolicy.DECISION_TIME, Durations.format((double) each)));
            }
        }
        if (architecture.family() != Family.DSQL) {
            removeResizes(file);
        }
        if (ArchitectureChange.losesPointInTime(system.scenario(), architecture)) {
            file.map("settings").put("backup.point-in-time", "on");
        }

        ArchitectureChange change = ArchitectureChange.of(system.scenario(), architecture);
        if (change.adapted() != null) {
            change.writeRouting(file);
        }
        // Single-region DSQL lists further regions only for clients and backup copies.
        boolean onlyHome = architecture.family() == Family.DSQL
                && !architecture.span().several()
                && regions.size() > 1
                && system.settings().text("backup.copy-to").equals("none")
                && system.scenario().workloads().stream().noneMatch(each -> each.runsOutside(regions.get(0)));
        if (onlyHome) {
            topology.put("regions", regions.subList(0, 1));
            List.of("monitoring", "operations", "cache", "network").forEach(file::remove);
        }
    }

    /** Returns a moved system with the data size and the backups that the original states, under the names of its own architecture. */
    static Optional<SystemFile> withFactsOf(SystemFile original, SystemFile moved) {
        boolean toOwn = moved.architecture().selfOperated();
        if (toOwn == original.architecture().selfOperated()) {
            return Optional.of(moved);
        }
        return moved.edited(file -> {
            for (List<String> names : SAME_FACTS) {
                String from = names.get(toOwn ? 0 : 1);
                String to = names.get(toOwn ? 1 : 0);
                if (original.settings().overridden(from)
                        && !original.settings().overridden(to)
                        && Ledger.problem(to, original.settings().text(from)).isEmpty()) {
                    file.map("settings").put(to, original.settings().text(from));
                }
            }
            // The two defaults of the data size differ widely, and an option must restore the same data.
            if (!original.settings().overridden("self-managed.data-size")
                    && original.settings().text("backup.data-size").equals("auto")) {
                file.map("settings")
                        .put(
                                toOwn ? "self-managed.data-size" : "backup.data-size",
                                toOwn
                                        ? Ledger.find("self-managed.data-size")
                                                .orElseThrow()
                                                .low()
                                        : original.settings().text("self-managed.data-size"));
            }
            if (toOwn && (original.is(Family.AURORA) || original.settings().on("backup.point-in-time"))) {
                file.map("settings").put("self-managed.log-every", "1m");
            }
        });
    }
}
