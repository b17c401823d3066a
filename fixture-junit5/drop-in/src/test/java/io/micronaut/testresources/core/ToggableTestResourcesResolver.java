package io.micronaut.testresources.core;

/** By this name, the drop-in knows a version of Test Resources that can turn a resolver off. */
interface ToggableTestResourcesResolver {}
