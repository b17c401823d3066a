package io.tidemark.broker.disk;

import io.tidemark.broker.types.PageResidency;
import java.util.SortedMap;

/**
 * How much of some files is in the page cache.
 *
 * @param files the cached pages of each file, by its name
 * @param areMeasured true if the operating system has counted the pages, and false if a disk has modelled them
 */
public record Residencies(SortedMap<String, PageResidency> files, boolean areMeasured) {}
