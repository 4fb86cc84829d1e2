package dsqlsim.cli;

import dsqlsim.cli.Terminal.Progress;
import dsqlsim.compare.DecisionFile;
import dsqlsim.compare.DesignComparison;
import dsqlsim.compare.Fit;
import dsqlsim.ledger.AwsRegion;
import dsqlsim.report.Comparison;
import dsqlsim.report.ComparisonReport;
import dsqlsim.report.FileOutput;
import dsqlsim.report.FileOutput.UnwritableOutputException;
import dsqlsim.risk.LostRegions;
import dsqlsim.run.Options;
import dsqlsim.run.Reproduction;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.yaml.Shape;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The choice of a design for given regions, load and objectives: a comparison that needs no file. */
@Command(
        name = "decide",
        mixinStandardHelpOptions = true,
        description =
                "Says which design loses what when a region is lost, for how long users are away, at which latency and"
                        + " cost, and what of that is a guess. Needs no file; writes the one that it runs if asked to.",
        footer = {
            "",
            "Examples:",
            "  dsqlsim decide --regions us-east-1,us-east-2 --load 500/s --rto 60s --rpo 0s",
            "  dsqlsim decide --load 2000/s --set compare.decision-time=15m    nobody is on call",
            "  dsqlsim decide --load 500/s --share answer                       a picture and a note to paste",
            "  dsqlsim decide --load 500/s --save mine.yaml                    then: dsqlsim risk mine.yaml",
            "",
            "Exit status: 0; 1 no design meets the objectives, 2 bad usage, 70 no design could be run.",
        })
public final class DecideCommand implements Callable<Integer> {
    private static final int MISSED = 1;

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--regions",
            paramLabel = "A,B",
            split = ",",
            description = "Where users are, and copies may be: two or more. Virginia and Ohio if left out.")
    private List<String> regions = List.of("us-east-1", "us-east-2");

    @Option(
            names = "--load",
            paramLabel = "RATE",
            description = "Transactions of all regions together, such as 500/s; 100/s if left out.")
    private String load = "100/s";

    @Option(names = "--rto", paramLabel = "TIME", description = "For how long users may be away, such as 60s.")
    private String rto;

    @Option(names = "--rpo", paramLabel = "TIME", description = "How much may be lost, such as 0s.")
    private String rpo;

    @Option(names = "--save", paramLabel = "F", description = "Writes the scenario, to be changed and compared again.")
    private Path save;

    @Option(names = "--force", description = "With --save: replace a file that holds a different scenario.")
    private boolean force;

    @Mixin
    private ScenarioOptions options;

    @Mixin
    private ComparisonFiles files;

    @Override
    public Integer call() throws InvalidScenario, UnwritableOutputException, InterruptedException {
        DecisionFile file = file();
        Scenario scenario = options.read(DecisionFile.PATH, file.text());
        files.require();
        if (save != null && !force) {
            OutputGuard.requireSavable(spec, save, file.text());
        }
        if (save != null) {
            FileOutput.write(save, file.text().getBytes(StandardCharsets.UTF_8));
        }
        DesignComparison designs = new DesignComparison(
                scenario,
                Fit.all(scenario),
                options.seed(scenario),
                scenario.repeat(),
                false,
                Options.STANDARD.withoutChecks());
        Output out = new Output(spec);
        Comparison comparison = run(designs, scenario, out).reproducedBy(again(scenario));
        if (!options.quiet()) {
            out.line("");
            out.report(ComparisonReport.certainty(comparison), scenario);
        }
        files.write(comparison, LabAddress.link(scenario, options.seed(scenario)), out);
        if (save != null) {
            out.line("wrote " + save);
        }
        return comparison.isOutOfReach() ? MISSED : 0;
    }

    /** Says what the first draw of chance says as soon as that is known; what comes after it is how sure that is. */
    private Comparison run(DesignComparison designs, Scenario scenario, Output out) throws InterruptedException {
        Progress progress = options.progress("decision");
        try {
            Comparison comparison = designs.run(options.threads(), options.watched(progress), first -> {
                progress.close();
                if (!options.quiet()) {
                    out.report(ComparisonReport.headline(LostRegions.costing(first, scenario)));
                }
            });
            return LostRegions.costing(designs.ranged(comparison, options.threads()), scenario);
        } finally {
            progress.close();
        }
    }

    private DecisionFile file() {
        options.require(regions.size() >= 2, "--regions: expected two or more, such as us-east-1,us-east-2");
        for (String each : regions) {
            Optional<String> meant = AwsRegion.meant(each);
            options.require(
                    meant.isEmpty(),
                    "--regions: unknown region '" + each + "'; did you mean '" + meant.orElse("") + "'?");
        }
        duration("--rto", rto);
        duration("--rpo", rpo);
        Optional<Double> rate = Shape.RATE.read().apply(load);
        options.require(rate.isPresent(), "--load: expected " + Shape.RATE.expected() + ", not '" + load + "'");
        return new DecisionFile(regions, rate.orElseThrow(), rto, rpo);
    }

    private void duration(String option, String text) {
        options.require(
                text == null || Shape.DURATION.read().apply(text).isPresent(),
                option + ": expected " + Shape.DURATION.expected() + ", not '" + text + "'");
    }

    private String again(Scenario scenario) {
        StringBuilder line = new StringBuilder("dsqlsim decide --regions " + String.join(",", regions));
        line.append(" --load ").append(Reproduction.quoted(load.replace(" ", "")));
        line.append(rto == null ? "" : " --rto " + Reproduction.quoted(rto));
        line.append(rpo == null ? "" : " --rpo " + Reproduction.quoted(rpo));
        line.append(" --seed ").append(options.seed(scenario));
        scenario.source().overrides().forEach(each -> line.append(" --set ").append(Reproduction.quoted(each)));
        return line.toString();
    }
}
