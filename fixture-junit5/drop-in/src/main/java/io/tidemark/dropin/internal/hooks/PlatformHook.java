package io.tidemark.dropin.internal.hooks;

import io.tidemark.dropin.internal.fixtures.Summary;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/** Installs the drop-in before the JUnit Platform loads a test class, and tells when a session ends. */
public final class PlatformHook implements LauncherSessionListener {
    @Override
    public void launcherSessionOpened(LauncherSession session) {
        Installation.ofPlatform();
        Summary.beginRun();
    }

    @Override
    public void launcherSessionClosed(LauncherSession session) {
        Summary.endRun();
    }
}
