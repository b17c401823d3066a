package io.tidemark.dropin.hooks;

import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/** Installs the drop-in before the JUnit Platform loads a test class. */
public final class PlatformHook implements LauncherSessionListener {
    @Override
    public void launcherSessionOpened(LauncherSession session) {
        Installation.ofFixtures();
        Installation.ofJupiter();
        Installation.ofJUnit4();
    }
}
