package io.tidemark.containers;

import io.tidemark.broker.text.UserText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Whether the containers of a cluster mount its folder on this machine. */
enum FolderSharing {
    ALWAYS,
    NEVER,
    /** If the engine turns out to see the folder. */
    AUTO;

    static final String PROPERTY = "tidemark.containers.share.folder";

    private static final String ROOT = "0:0";

    /** Parses the value of {@link #PROPERTY}. */
    static FolderSharing of(String value) {
        return Arrays.stream(values())
                .filter(sharing -> sharing.name().equalsIgnoreCase(UserText.strip(value)))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "The system property " + PROPERTY + " is [" + value + "]; expected auto, always or never"));
    }

    /**
     * Rules out a folder of Windows, whose path and rules for open files are not those of a container, and an engine that
     * maps its users to ones that cannot enter the folder.
     *
     * @param security the security options of the engine
     */
    FolderSharing restrictTo(Path folder, List<String> security) {
        boolean isPossible =
                folder.getFileSystem().supportedFileAttributeViews().contains("unix")
                        && !security.contains("name=userns");
        if (this == ALWAYS && !isPossible) {
            throw new IllegalArgumentException("The system property " + PROPERTY + " is [always], but containers cannot"
                    + " share a folder on Windows or with userns-remap; remove the property");
        }
        return isPossible ? this : NEVER;
    }

    /**
     * Returns the user and the group that own the data in containers. The user of an image, such as that of
     * {@code apache/kafka}, could not enter the folder. To a rootless engine, the user of this JVM is root.
     */
    static String owner(Path folder, boolean isShared, List<String> security) throws IOException {
        if (!isShared || security.contains("name=rootless")) {
            return ROOT;
        }
        Map<String, Object> attributes = Files.readAttributes(folder, "unix:uid,gid");
        return attributes.get("uid") + ":" + attributes.get("gid");
    }
}
