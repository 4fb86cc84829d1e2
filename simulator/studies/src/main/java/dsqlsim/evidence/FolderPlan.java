package dsqlsim.evidence;

import dsqlsim.run.ModelOrigin;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The inputs of the work in a folder. Each command keeps its own plan file, and converts it to this record, which decides whether a
 * folder holds that work.
 *
 * @param work the kind of work, such as {@code risk study}
 * @param scenario the text of the scenario, or its digest
 * @param inputs the other inputs, by their names in a message
 */
public record FolderPlan(
        String work, ModelOrigin origin, @Nullable String scenario, Map<String, String> inputs) {
    /** The relation of a folder's work to the requested work. */
    public sealed interface FolderState {
        /** The folder holds this work, and can take further runs. */
        record Resumable() implements FolderState {}

        /** Another version or model finished this work. Its results can be read, and no run can be added. */
        record FinishedByAnotherModel() implements FolderState {}

        /** The folder holds other work. {@code reason} follows the name of the folder in a message. */
        record OtherWork(String reason) implements FolderState {}

        /** Returns the reason why the folder can neither be resumed nor read. */
        default Optional<String> refusal() {
            return this instanceof OtherWork other ? Optional.of(other.reason) : Optional.empty();
        }
    }

    /** Creates a plan without further inputs. */
    public FolderPlan(String work, ModelOrigin origin, @Nullable String scenario) {
        this(work, origin, scenario, Map.of());
    }

    /** Returns this plan with a further input. */
    public FolderPlan with(String name, @Nullable Object value) {
        Map<String, String> all = new LinkedHashMap<>(inputs);
        all.put(name, String.valueOf(value));
        return new FolderPlan(work, origin, scenario, all);
    }

    /** Compares a folder's plan with this one. {@code finished} is true if the folder has all results of this plan. */
    public FolderState stateOf(FolderPlan stored, boolean finished) {
        List<String> differences = new ArrayList<>();
        if (!Objects.equals(scenario, stored.scenario)) {
            differences.add("its scenario text differs");
        }
        inputs.forEach((name, asked) -> {
            if (!asked.equals(stored.inputs.get(name))) {
                differences.add("its " + name + " is " + stored.inputs.get(name) + ", not " + asked);
            }
        });
        boolean sameModel = origin.equals(stored.origin);
        if (!sameModel && !finished) {
            differences.add("it is unfinished or unreadable, and from " + stored.origin.differenceFrom(origin)
                    + ". A study cannot mix two models or versions");
        }
        if (!differences.isEmpty()) {
            return new FolderState.OtherWork(
                    "holds a different " + work + ": " + String.join("; ", differences) + ". Use a new folder");
        }
        return sameModel ? new FolderState.Resumable() : new FolderState.FinishedByAnotherModel();
    }
}
