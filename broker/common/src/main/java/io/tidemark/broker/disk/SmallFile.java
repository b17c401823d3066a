package io.tidemark.broker.disk;

import io.tidemark.broker.text.UserText;
import java.io.IOException;
import java.nio.file.Path;

/** Reads a file that a config names, such as a keystore. A wrong path may lead to a file that is larger than the heap. */
public final class SmallFile {
    private SmallFile() {}

    /** @throws IOException also if the file has more than {@link UserText#MAX_BYTES} */
    public static byte[] read(Disk disk, Path file) throws IOException {
        if (disk.exists(file) && disk.size(file) > UserText.MAX_BYTES) {
            throw new IOException("it has more than " + UserText.MAX_BYTES + " bytes, which is the limit");
        }
        return disk.readAll(file);
    }
}
