package io.tidemark.samples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * The README fits two screens. The test estimates its height without a browser, from the sizes of GitHub's style sheet
 * at a text width of 900 px and a font of 16 px.
 */
class DocsSizeTest {
    private static final int SCREEN_HEIGHT_PX = 1080;
    private static final int WIDTH_PX = 900;
    private static final int MARGIN_PX = 16;
    private static final int HEADING_PX = 44;
    private static final int TEXT_LINE_PX = 24;
    private static final int TEXT_LINE_CHARACTERS = 118;
    private static final int CODE_LINE_PX = 20;
    private static final int CODE_PADDING_PX = 32;
    private static final int CODE_LINE_CHARACTERS = 106;

    private static final Pattern BLOCK = Pattern.compile("(?ms)^```.*?^```$|\\S.*?(?=\n\n|\\z)");
    private static final Pattern PICTURE = Pattern.compile("!\\[.*]\\((.+\\.png)\\)");

    @Test
    void readmeFitsTwoScreens() throws IOException {
        int heightPx = -MARGIN_PX;
        for (String block : blocks()) {
            heightPx += MARGIN_PX + heightPx(block);
        }

        assertThat(heightPx)
                .as("the estimated height of README.md in px; move details to a page in samples/docs")
                .isBetween(SCREEN_HEIGHT_PX, 2 * SCREEN_HEIGHT_PX);
    }

    @Test
    void codeOfTheReadmeNeedsNoScrolling() throws IOException {
        assertThat(blocks().stream().filter(block -> block.startsWith("```")).flatMap(String::lines))
                .isNotEmpty()
                .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(CODE_LINE_CHARACTERS));
    }

    private static List<String> blocks() throws IOException {
        return BLOCK.matcher(
                        Files.readString(DocsTest.ROOT.resolve("README.md")).replace("\r", ""))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    private static int heightPx(String block) throws IOException {
        if (block.startsWith("```")) {
            return CODE_PADDING_PX + CODE_LINE_PX * ((int) block.lines().count() - 2);
        }
        if (block.startsWith("#")) {
            return HEADING_PX;
        }
        Matcher picture = PICTURE.matcher(block);
        if (picture.matches()) {
            // The header of a PNG file has the width at byte 16 and the height at byte 20.
            ByteBuffer png = ByteBuffer.wrap(Files.readAllBytes(DocsTest.ROOT.resolve(picture.group(1))));
            return png.getInt(20) * WIDTH_PX / Math.max(WIDTH_PX, png.getInt(16));
        }
        String visible = block.strip().replaceAll("]\\(\\S+?\\)|[\\[`*]", "");
        return Pattern.compile("\n(?=[-|])")
                .splitAsStream(visible)
                .mapToInt(item -> TEXT_LINE_PX * (1 + item.length() / TEXT_LINE_CHARACTERS))
                .sum();
    }
}
