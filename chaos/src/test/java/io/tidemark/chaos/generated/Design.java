package io.tidemark.chaos.generated;

import io.tidemark.requests.ClientFault;
import java.util.Set;

/**
 * A correct and a wrong form of one application, and the test that judges both.
 *
 * @param faults the kinds that reach the mistake of the wrong form, and the harmless differences of both
 * @param variant the wrong form with other names, 100,000 old rows or a tenth of the speed
 */
record Design(long seed, Application correct, Application wrong, Application variant, Set<ClientFault> faults) {}
