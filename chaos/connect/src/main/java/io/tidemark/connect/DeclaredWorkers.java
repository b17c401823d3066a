package io.tidemark.connect;

import io.tidemark.ClusterServices;
import io.tidemark.spi.InjectionPoint;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Member;
import java.lang.reflect.Parameter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Turns {@link KafkaConnect} into running workers. */
final class DeclaredWorkers {
    private DeclaredWorkers() {}

    static ConnectHandle findOrStart(InjectionPoint point, ClusterServices services) {
        Optional<Connect> declared = settingsOf(point);
        // Tests that run in parallel must not each start the workers that they share.
        synchronized (services) {
            return services.all().stream()
                    .filter(ConnectHandle.class::isInstance)
                    .map(ConnectHandle.class::cast)
                    .filter(running -> declared.map(running::hasSettings).orElse(true))
                    .reduce((earlier, later) -> later)
                    .orElseGet(() -> services.start(declared.orElseGet(() -> Connect.distributed(1))));
        }
    }

    static Optional<Connect> settingsOf(InjectionPoint point) {
        for (AnnotatedElement place = point.annotations(); place != null; place = around(place)) {
            List<KafkaConnect> found = new InjectionPoint(point.type(), point.rawType(), place, point.description())
                    .annotationsOfType(KafkaConnect.class);
            if (!found.isEmpty()) {
                return Optional.of(settingsOf(found.getLast(), point));
            }
        }
        return Optional.empty();
    }

    private static Connect settingsOf(KafkaConnect declared, InjectionPoint point) {
        if (declared.standalone() && declared.workers() != 1) {
            throw new IllegalArgumentException("@KafkaConnect for " + point + " has [" + declared.workers()
                    + "] standalone workers; expected one, or distributed workers");
        }
        Connect settings = declared.standalone() ? Connect.standalone() : Connect.distributed(declared.workers());
        for (String folder : declared.pluginPath()) {
            settings = settings.pluginPath(Path.of(folder));
        }
        for (String config : declared.config()) {
            int equals = config.indexOf('=');
            if (equals < 1) {
                throw new IllegalArgumentException(
                        "@KafkaConnect for " + point + " has the config [" + config + "]; expected name=value");
            }
            settings = settings.config(
                    config.substring(0, equals).strip(),
                    config.substring(equals + 1).strip());
        }
        return settings.plugins(declared.plugins());
    }

    private static @Nullable AnnotatedElement around(AnnotatedElement place) {
        if (place instanceof Parameter parameter) {
            return parameter.getDeclaringExecutable();
        }
        if (place instanceof Member member) {
            return member.getDeclaringClass();
        }
        return place instanceof Class<?> type ? type.getEnclosingClass() : null;
    }
}
