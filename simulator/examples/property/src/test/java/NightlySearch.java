import dsqlsim.kit.Dsqlsim;
import org.junit.jupiter.api.Test;

class NightlySearch {
    @Test
    void meetsItsObjectives() {
        Dsqlsim.scenario("mine.yaml")
                .estimated()
                .explore(Integer.getInteger("tries", 50), Long.getLong("seed", 1), "-slow-link", "-lossy-link")
                .meetsObjectives();
    }
}
