package io.tidemark.broker;

import io.tidemark.broker.config.ConfigValues;
import io.tidemark.broker.config.InvalidConfigException;
import io.tidemark.broker.config.SecurityConfigs;
import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.disk.SmallFile;
import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.network.HttpDownload;
import io.tidemark.broker.security.sasl.KeySet;
import io.tidemark.broker.security.sasl.KeySets;
import io.tidemark.broker.text.UserText;
import io.tidemark.broker.time.Loop;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The key sets of the listeners that check signed tokens (KIP-768). They are loaded when the node starts, periodically,
 * and when a token has an unknown key. On the node's loop only.
 */
final class TokenKeys implements KeySets {
    private static final NodeLog LOG = NodeLog.of(TokenKeys.class);
    private static final String LANE = "token-keys";

    /** Tokens with unknown keys cause no more than one download in this time. */
    private static final long LEAST_REFRESH_MS = 1_000;

    private final Loop loop;
    private final Disk disk;
    private final List<Source> sources = new ArrayList<>();

    TokenKeys(Loop loop, Disk disk) {
        this.loop = loop;
        this.disk = disk;
    }

    @Override
    public KeySource open(String url, ConfigValues values) {
        Source source = new Source(URI.create(url), values);
        sources.add(source);
        return source;
    }

    /**
     * Loads all key sets that were opened.
     *
     * @param onFailure called with the cause if one cannot be loaded
     */
    void load(Runnable onLoaded, Consumer<Throwable> onFailure) {
        loadNext(0, onLoaded, onFailure);
    }

    private void loadNext(int index, Runnable onLoaded, Consumer<Throwable> onFailure) {
        if (index == sources.size()) {
            onLoaded.run();
            return;
        }
        Source source = sources.get(index);
        source.load(failure -> {
            if (failure == null) {
                source.schedule(source.refreshMs);
                loadNext(index + 1, onLoaded, onFailure);
            } else {
                onFailure.accept(new InvalidConfigException("Config "
                        + SecurityConfigs.SASL_OAUTHBEARER_JWKS_ENDPOINT_URL + " is [" + source.address
                        + "], from where no key set can be loaded: " + failure.getMessage()));
            }
        });
    }

    private String read(URI address) throws IOException {
        return UserText.decode(
                "file".equals(address.getScheme())
                        ? SmallFile.read(disk, Path.of(address))
                        : HttpDownload.get(address));
    }

    private final class Source implements KeySource {
        private final URI address;
        private final long refreshMs;
        private final long firstBackoffMs;
        private final long maxBackoffMs;
        private KeySet keys = KeySet.EMPTY;
        private long backoffMs;
        private boolean isRefreshing;
        private Loop.@Nullable Timer timer;

        Source(URI address, ConfigValues values) {
            this.address = address;
            this.refreshMs = values.longValue(SecurityConfigs.SASL_OAUTHBEARER_JWKS_ENDPOINT_REFRESH_MS);
            this.firstBackoffMs = values.longValue(SecurityConfigs.SASL_OAUTHBEARER_JWKS_ENDPOINT_RETRY_BACKOFF_MS);
            this.maxBackoffMs = values.longValue(SecurityConfigs.SASL_OAUTHBEARER_JWKS_ENDPOINT_RETRY_BACKOFF_MAX_MS);
            this.backoffMs = firstBackoffMs;
        }

        @Override
        public KeySet keys() {
            return keys;
        }

        @Override
        public void refresh() {
            if (!isRefreshing) {
                isRefreshing = true;
                loop.schedule(LEAST_REFRESH_MS, () -> isRefreshing = false);
                repeat();
            }
        }

        private void load(Consumer<@Nullable Throwable> then) {
            loop.runOffLoop(LANE, () -> KeySet.parse(read(address)), (loaded, failure) -> {
                if (loaded != null) {
                    keys = loaded;
                    if (loaded.isEmpty()) {
                        LOG.warn("The key set {} has no usable key", address);
                    }
                    if (!loaded.unreadableKeyIds().isEmpty()) {
                        LOG.warn(
                                "The keys {} of the key set {} are ignored: they are incomplete, or have an unknown type or curve",
                                loaded.unreadableKeyIds(),
                                address);
                    }
                }
                then.accept(failure);
            });
        }

        private void schedule(long delayMs) {
            if (timer != null) {
                timer.cancel();
            }
            timer = loop.schedule(delayMs, this::repeat);
        }

        private void repeat() {
            load(failure -> {
                if (failure == null) {
                    backoffMs = firstBackoffMs;
                    schedule(refreshMs);
                } else {
                    LOG.warn("Cannot load the key set {}: {}", address, failure.getMessage());
                    schedule(backoffMs);
                    backoffMs = Math.min(maxBackoffMs, 2 * backoffMs);
                }
            });
        }
    }
}
