package io.tidemark.broker.network;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.util.AttributeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A jar of Netty. A project that brings only some of them gets the others from Tidemark, in another version.
 *
 * @param version that of the manifest; unknown on the module path and in a merged jar
 */
record NettyJar(String artifact, @Nullable String version) {
    private static final Pattern VERSION = Pattern.compile("4\\.([12])\\.(\\d{1,4})\\.Final");

    /** Fails for a mix that cannot link. Its errors would otherwise end single connections, and the start would time out. */
    static void requireAllFit() {
        NettyJar common = of("netty-common", AttributeMap.class);
        of("netty-buffer", ByteBuf.class).requireRunsOn(common);
        of("netty-transport", Channel.class).requireRunsOn(common);
    }

    private static NettyJar of(String artifact, Class<?> member) {
        return new NettyJar(artifact, member.getPackage().getImplementationVersion());
    }

    void requireRunsOn(NettyJar common) {
        if (common.generation() > 0 && generation() > common.generation()) {
            throw new IllegalStateException(this + " cannot run on " + common
                    + ". Give all jars of Netty one version. With Maven, add this to dependencyManagement: "
                    + "<dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>"
                    + common.version + "</version><type>pom</type><scope>import</scope></dependency>. With Gradle, add "
                    + "testImplementation(enforcedPlatform(\"io.netty:netty-bom:" + common.version + "\"))");
        }
    }

    /** In 4.1.90 and in 4.2, netty-common got classes that the other jars need. Returns 0 for an unknown version. */
    private int generation() {
        Matcher parts = VERSION.matcher(String.valueOf(version));
        if (!parts.matches()) {
            return 0;
        }
        if (parts.group(1).equals("2")) {
            return 3;
        }
        return Integer.parseInt(parts.group(2)) < 90 ? 1 : 2;
    }

    @Override
    public String toString() {
        return artifact + "-" + version + ".jar";
    }
}
