package dsqlsim.study;

import dsqlsim.report.SweepResult;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

/** The batches of a study that are done. One is there whole or not at all, and whoever writes it writes the same bytes. */
public interface StudyStore {
    boolean has(int batch);

    /** The Parquet file of a batch that is there. */
    byte[] read(int batch) throws IOException;

    /** Keeps a batch; several threads may do so at once. */
    void write(int batch, byte[] file) throws IOException;

    /** Returns the JSON of a point's confirmation, if it is stored. */
    default Optional<String> confirmation(int point) throws IOException {
        return Optional.empty();
    }

    /** Stores the JSON of a point's confirmation, if the store outlasts the program. */
    default void writeConfirmation(int point, String json) throws IOException {}

    /** Returns the points of the result that was last written beside the batches; none without such a result. */
    default List<SweepResult.Point> reportedPoints() throws IOException {
        return List.of();
    }

    /** A store that ends with the program. */
    static StudyStore inMemory() {
        Map<Integer, byte[]> files = new ConcurrentSkipListMap<>();
        return new StudyStore() {
            @Override
            public boolean has(int batch) {
                return files.containsKey(batch);
            }

            @Override
            public byte[] read(int batch) {
                return files.get(batch);
            }

            @Override
            public void write(int batch, byte[] file) {
                files.put(batch, file);
            }
        };
    }
}
