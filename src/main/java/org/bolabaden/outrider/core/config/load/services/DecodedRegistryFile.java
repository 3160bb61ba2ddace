package org.bolabaden.outrider.core.config.load.services;

import java.util.List;
import org.bolabaden.outrider.core.config.yaml.DecodedValuesByKey;

/**
 * One file of the registry, decoded but not yet put together with the others.
 *
 * @param keys the file's top-level keys
 * @param services the {@code http:} and then the {@code tcp:} services
 */
public record DecodedRegistryFile(DecodedValuesByKey keys, List<DecodedServiceEntry> services) {}
