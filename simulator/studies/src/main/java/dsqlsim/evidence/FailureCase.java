package dsqlsim.evidence;

import java.io.Serializable;

/**
 * One run of a failure, with all its inputs. It can be stored, or made by another process.
 *
 * @param <D> what a command keeps of the run; it must survive a conversion to JSON
 */
public interface FailureCase<D> extends Serializable {
    /** Returns a text that identifies the run within its study. Equal keys give equal runs. */
    String key();

    Class<D> detailType();

    /** Makes the run in this process. */
    D simulate();
}
