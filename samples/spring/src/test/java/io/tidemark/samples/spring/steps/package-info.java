/** The steps of the features that Cucumber runs. */
package io.tidemark.samples.spring.steps;
