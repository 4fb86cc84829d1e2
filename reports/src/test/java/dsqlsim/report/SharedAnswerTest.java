package dsqlsim.report;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.render.ReportFormat;
import dsqlsim.render.drawing.FontOutlines;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The picture and the note that are pasted where people talk. */
class SharedAnswerTest {
    /** The outage of the page over the fault over white, each by half. */
    private static final int AWAY = 0xf3c9b9;

    private static BufferedImage picture(RunResult result) throws IOException {
        return ImageIO.read(new ByteArrayInputStream(ReportFormat.PICTURE.bytes(result)));
    }

    private static long count(BufferedImage picture, int colour) {
        return IntStream.range(0, picture.getWidth() * picture.getHeight())
                .filter(i -> near(picture.getRGB(i % picture.getWidth(), i / picture.getWidth()), colour))
                .count();
    }

    private static boolean near(int a, int b) {
        return Math.abs((a >> 16 & 255) - (b >> 16 & 255)) < 12
                && Math.abs((a >> 8 & 255) - (b >> 8 & 255)) < 12
                && Math.abs((a & 255) - (b & 255)) < 12;
    }

    @Test
    @Tag("slow")
    void thePictureShowsForHowLongUsersWereAway() throws IOException {
        RunResult result = Sample.regionIsolation();
        BufferedImage isolated = picture(result);
        assertThat(isolated.getWidth()).isEqualTo(2400);
        assertThat(isolated.getHeight()).isEqualTo(1350);
        RunResult spared = result.with(
                result.faults().stream().map(fault -> fault.with(List.of())).toList());
        assertThat(count(isolated, AWAY)).isGreaterThan(count(picture(spared), AWAY) + 1000);
    }

    @Test
    @Tag("long")
    void theSameResultIsTheSameBytes() {
        assertThat(ReportFormat.PICTURE.bytes(Sample.regionIsolation()))
                .isEqualTo(ReportFormat.PICTURE.bytes(Sample.regionIsolation()));
    }

    @Test
    @Tag("long")
    void anyResultHasAPicture() throws IOException {
        assertThat(picture(Sample.empty()).getWidth()).isEqualTo(2400);
        assertThat(picture(HostileSample.result()).getWidth()).isEqualTo(2400);
    }

    @Test
    void theNoteIsFiveLines() throws IOException {
        String note = new String(ReportFormat.NOTE.bytes(Sample.regionIsolation()), StandardCharsets.UTF_8);
        Golden.check("answer.md", note);
        assertThat(note.lines()).hasSize(5);
        String hostile = new String(ReportFormat.NOTE.bytes(HostileSample.result()), StandardCharsets.UTF_8);
        assertThat(hostile.lines()).hasSize(5);
        assertThat(hostile).doesNotContain("<script", "<img");
    }

    @Test
    void linesAreNoWiderThanTheyMayBe() {
        assertThat(FontOutlines.REGULAR.lines("one two three four five six", 20, 100, 2))
                .hasSize(2)
                .allMatch(line -> FontOutlines.REGULAR.width(line, 20) <= 100)
                .last()
                .asString()
                .endsWith("\u2026");
        assertThat(FontOutlines.REGULAR.lines("Donaudampfschifffahrtsgesellschaft", 20, 100, 2))
                .singleElement()
                .asString()
                .endsWith("\u2026");
        assertThat(FontOutlines.BOLD.width("wide", 20)).isGreaterThan(FontOutlines.REGULAR.width("wide", 20));
    }
}
