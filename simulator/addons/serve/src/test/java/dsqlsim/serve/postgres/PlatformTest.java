package dsqlsim.serve.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PlatformTest {
    @Test
    void eachPlatformGetsOnlyBuildsThatRunOnIt() {
        assertThat(PostgresBinaries.builds("Linux", "amd64")).containsExactly("linux-x86_64");
        assertThat(PostgresBinaries.builds("Linux", "aarch64")).containsExactly("linux-arm_64");
        assertThat(PostgresBinaries.builds("Linux", "riscv64")).containsExactly("linux-riscv64");
        assertThat(PostgresBinaries.builds("Mac OS X", "x86_64")).contains("darwin-arm_64", "darwin-x86_64");
        assertThat(PostgresBinaries.builds("FreeBSD", "amd64")).isEmpty();
    }
}
