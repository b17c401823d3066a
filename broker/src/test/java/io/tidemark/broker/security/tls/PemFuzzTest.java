package io.tidemark.broker.security.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.rules.FuzzInputs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A text as PEM, and bytes as the DER of a key or a certificate, are read or refused as {@link Stores} expects. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
public class PemFuzzTest {
    private static final List<String> BLOCKS = List.of("ENCRYPTED PRIVATE KEY", "PRIVATE KEY", "CERTIFICATE");

    /** The first byte is the type of the block that the rest is the content of; with other values, it is the text. */
    public static void fuzzerTestOneInput(byte[] input) throws IOException {
        String text = new String(input, StandardCharsets.ISO_8859_1);
        if (input.length > 0 && input[0] >= 0 && input[0] < BLOCKS.size()) {
            text = "-----BEGIN " + BLOCKS.get(input[0]) + "-----\n"
                    + Base64.getMimeEncoder().encodeToString(Arrays.copyOfRange(input, 1, input.length))
                    + "\n-----END " + BLOCKS.get(input[0]) + "-----\n";
        }
        String whole = text + PemTest.text("default") + PemTest.text("certificate");
        try {
            Pem.keyStore(whole, whole, "secret");
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            assertThat(e.getMessage()).as("the message of %s", e).isNotBlank();
        }
    }

    private static List<byte[]> examples() throws IOException {
        List<byte[]> examples = new ArrayList<>();
        for (String name : List.of("default", "pkcs12-3des", "plain", "certificate")) {
            List<String> lines = PemTest.text(name).lines().toList();
            byte[] der = Base64.getDecoder().decode(String.join("", lines.subList(1, lines.size() - 1)));
            byte[] example = new byte[1 + der.length];
            example[0] = (byte)
                    BLOCKS.indexOf(lines.get(0).replace("-----BEGIN ", "").replace("-----", ""));
            System.arraycopy(der, 0, example, 1, der.length);
            examples.add(example);
            examples.add(PemTest.text(name).getBytes(StandardCharsets.US_ASCII));
        }
        return examples;
    }

    @Test
    void passesItsExamplesAndFindings() throws Exception {
        FuzzInputs.replay(PemFuzzTest.class, PemFuzzTest::fuzzerTestOneInput, examples());
    }
}
