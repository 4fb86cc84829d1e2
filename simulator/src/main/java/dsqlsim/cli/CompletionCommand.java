package dsqlsim.cli;

import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A script with which a shell completes commands, options and the names of bundled scenarios. */
@Command(
        name = "completion",
        mixinStandardHelpOptions = true,
        description = "Print a bash or zsh completion script for commands, options and bundled scenarios.",
        footer = {
            "",
            "Examples:",
            "  dsqlsim completion > ~/.dsqlsim-completion   run once",
            "  source ~/.dsqlsim-completion                 add to ~/.bashrc",
            "",
            "Exit status: 0 success; 2 usage error.",
        })
public final class CompletionCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        new Output(spec)
                .line(AutoComplete.bash("dsqlsim", spec.root().commandLine()).stripTrailing());
        return 0;
    }
}
