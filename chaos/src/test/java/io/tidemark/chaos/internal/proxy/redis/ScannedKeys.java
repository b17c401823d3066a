package io.tidemark.chaos.internal.proxy.redis;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** All that one scan of a Redis database has found. */
public final class ScannedKeys implements RedisReader.Receiver {
    public final List<List<String>> rows = new ArrayList<>();
    public final List<String> gaps = new ArrayList<>();

    public static ScannedKeys by(RedisReader reader) throws IOException {
        ScannedKeys keys = new ScannedKeys();
        try {
            reader.scan("", keys);
        } catch (RedisReader.UnlistedException e) {
            keys.gaps.add(e.getMessage());
        }
        return keys;
    }

    @Override
    public boolean wants(String key) {
        return true;
    }

    @Override
    public void onRow(RedisReader.Key key, List<String> row) {
        rows.add(row);
    }

    @Override
    public void onUnreadable(String key, String reason) {
        gaps.add(key + ": " + reason);
    }

    @Override
    public boolean hasEnough() {
        return false;
    }
}
