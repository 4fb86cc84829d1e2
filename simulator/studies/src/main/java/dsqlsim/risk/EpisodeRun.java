package dsqlsim.risk;

import dsqlsim.risk.DesignRisk.FailingSystem;
import java.io.Serializable;

/** The inputs of one run, as {@link FailingSystem#suffer} takes them. */
record EpisodeRun(Episode episode, double watched, long key, boolean atFullLoad) implements Serializable {
    EpisodeOutcome on(FailingSystem system) {
        return atFullLoad ? system.sufferAtFullLoad(episode, watched, key) : system.suffer(episode, watched, key);
    }
}
