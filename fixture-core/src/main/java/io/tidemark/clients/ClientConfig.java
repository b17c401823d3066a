package io.tidemark.clients;

import io.tidemark.broker.types.ApiStatus;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Configures an injected client with Kafka's settings. They override the fixture's defaults. Can also be used as a
 * meta-annotation.
 *
 * <pre>{@code
 * @Test
 * void reads(@ClientConfig({"group.id=billing", "max.poll.records=10"}) Consumer<String, String> consumer) {}
 * }</pre>
 *
 * <p>For its keys and for its values, an injected client gets the first of these serializers that exists:
 *
 * <ol>
 *   <li>The class that this annotation names, for example with {@code value.serializer=com.acme.OrderSerializer}.
 *   <li>Kafka's own serializer, for types such as {@code String} and {@code Long}.
 *   <li>A serializer of Confluent or Apicurio, if the cluster has a schema registry.
 *   <li>With {@code tidemark-fixture-spring}, the serializer of a {@code ProducerFactory} or the deserializer of a
 *       {@code ConsumerFactory} in the application context.
 * </ol>
 *
 * <p>If a Spring application has only a deserializer, such as {@code OrderDeserializer}, Tidemark uses the
 * {@code OrderSerializer} beside it, and the other way round. So a test can write what the application only reads.
 * Spring's JSON serializers and deserializers keep the application's mapper, and read the type that the test declares.
 * Of several factories, Tidemark takes the one whose bean is declared for that type. If that does not decide it, the
 * injection fails and lists the candidates.
 */
@Target({ElementType.PARAMETER, ElementType.FIELD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@ApiStatus.Stable
public @interface ClientConfig {
    /** The settings, each as {@code name=value}. */
    String[] value();
}
