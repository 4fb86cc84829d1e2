package dsqlsim.evidence;

import com.google.common.hash.Hashing;
import dsqlsim.files.JsonFormat;
import dsqlsim.parallel.RunScheduler;
import dsqlsim.parallel.Workers;
import dsqlsim.parallel.Workers.RemoteTask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;

/**
 * Finds a run in a folder, or makes it here or on a worker. Every run passes through JSON, so that all three ways give the same result.
 * An I/O error is thrown as an {@link UncheckedIOException}.
 *
 * @param folder null if runs are not stored
 * @param workers null for the threads of this process
 * @param scheduler limits the simulations at a time
 */
public record CaseStore(
        @Nullable RunFolder folder, @Nullable Workers workers, RunScheduler scheduler) {
    private static final ObjectMapper JSON = JsonFormat.mapper().build();

    /** The file of a run. It repeats the hash of its case, so that no other JSON passes for it. */
    record StoredCase<D>(String run, D detail) {}

    /** A case for a worker, which answers with the bytes of its file. */
    private record RemoteCase(FailureCase<?> failure) implements RemoteTask<byte[]> {
        @Override
        public byte[] answer() {
            return JSON.writeValueAsBytes(new StoredCase<>(hash(failure), failure.simulate()));
        }
    }

    private static String hash(FailureCase<?> failure) {
        return Hashing.sha256()
                .hashString(failure.key(), StandardCharsets.UTF_8)
                .toString()
                .substring(0, 32);
    }

    /** Returns the run of a case. A damaged file is replaced. */
    public <D> D run(FailureCase<D> failure) {
        String hash = hash(failure);
        JavaType type = JSON.getTypeFactory().constructParametricType(StoredCase.class, failure.detailType());
        try {
            Optional<D> stored = folder == null ? Optional.empty() : stored(hash, type);
            if (stored.isPresent()) {
                return stored.get();
            }
            RemoteCase task = new RemoteCase(failure);
            byte[] answer = scheduler.simulate(() -> workers == null ? task.answer() : workers.answer(task));
            if (folder != null) {
                folder.write(file(hash), answer);
            }
            return JSON.<StoredCase<D>>readValue(answer, type).detail;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private <D> Optional<D> stored(String hash, JavaType type) throws IOException {
        try {
            return Optional.ofNullable(JSON.<StoredCase<D>>readValue(
                            Files.readAllBytes(folder.path().resolve(file(hash))), type))
                    .filter(each -> hash.equals(each.run))
                    .map(StoredCase::detail);
        } catch (NoSuchFileException | JacksonException _) {
            return Optional.empty();
        }
    }

    private String file(String hash) {
        return folder.runsFolder() + "/" + hash + ".json";
    }
}
