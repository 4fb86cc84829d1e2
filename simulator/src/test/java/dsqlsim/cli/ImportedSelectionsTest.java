package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The references of an expression are only an upper bound of its value. The fixture is a plan of the real Terraform. */
class ImportedSelectionsTest {
    private static final String EXPERIMENT = "aws_fis_experiment_template.";
    private static final String BACKED_UP = "--value=aws_backup_selection.one.resources=";

    private static InfrastructureRun run(String... options) {
        return InfrastructureRun.of(Stream.concat(
                        Stream.of(
                                "terraform",
                                InfrastructureRun.fixture("terraform/selections.json")
                                        .toString(),
                                "--database=aws_rds_cluster.db[\"a\"]"),
                        Stream.of(options))
                .toArray());
    }

    private static InfrastructureRun experiment(String name) {
        return run("--experiment=" + EXPERIMENT + name, BACKED_UP + "none");
    }

    @Test
    @Tag("slow")
    void anIndexOrAConditionIsAskedForAndTheAnswerCounts() {
        for (String name : List.of("variable", "local", "condition", "mixed", "attribute", "output", "argument")) {
            String key = EXPERIMENT + name + ".target.0.resource_arns=";
            assertThat(experiment(name).refusal()).as(name).contains("aws_subnet.db[\"b\"]", "--value " + key);
            InfrastructureRun answered = run(
                    "--experiment=" + EXPERIMENT + name, BACKED_UP + "none", "--value=" + key + "aws_subnet.db[\"b\"]");
            assertThat(answered.text()).contains("isolate: [us-east-1b]");
            assertThat(answered.messages()).doesNotContain("assumed to mean");
        }
    }

    @Test
    void listedResourcesNeedNoAssumption() {
        InfrastructureRun run = experiment("listed");
        assertThat(run.text()).contains("isolate: [us-east-1a, us-east-1b]");
        assertThat(run.messages()).doesNotContain("assumed to mean");
    }

    @Test
    void aWholeCollectionAndTheOwnKeyAreStatedAssumptions() {
        assertThat(experiment("splat").text())
                .contains("isolate: [us-east-1a, us-east-1b, us-east-1c]", "assumed to mean");
        assertThat(experiment("keyed").text()).contains("isolate: [us-east-1b]", "assumed to mean");
    }

    @Test
    void theBackupsAndAlarmsOfAnotherClusterDoNotCount() {
        assertThat(run("--experiment=none").refusal()).contains("--value aws_backup_selection.one.resources=");
        assertThat(run("--experiment=none", BACKED_UP + "aws_rds_cluster.db[\"a\"]")
                        .settings())
                .anyMatch(each -> each.startsWith("backup.retention"));
        InfrastructureRun other = run("--experiment=none", BACKED_UP + "aws_rds_cluster.db[\"b\"]");
        assertThat(other.messages()).contains("(no-backup-plan)");
        assertThat(other.scenario().around().monitors()).hasSize(1);
    }
}
